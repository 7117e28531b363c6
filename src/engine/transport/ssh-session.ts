// Keeps one SSH connection to a host. It connects on demand, and reconnects with backoff.

import type {Client} from 'ssh2';
import {HpchaError, isHpchaError, isNoResponse, toHpchaError} from '../../base/core/error.ts';
import {concat, type Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {waitFor} from './deadlines.ts';
import {inSeconds, lostError, messageOf} from './errors.ts';
import {destroyConnection} from './ssh-connect.ts';
import type {ConnectProgress} from './ssh-errors.ts';
import {connectTimeout} from './ssh-errors.ts';
import type {SshSettings} from './ssh-settings.ts';

/** `status` must finish within 6 s even if a host is powered off, so no caller waits longer than this for a login. */
const maxLoginWaitMs = 4000;

/** The delay after each consecutive failure. Until it has passed, callers get the previous error. */
const backoffMs: readonly number[] = [500, 1000, 2000, 3000, 5000];
/** A rejected login or host key does not fix itself, and sshd (PerSourcePenalties) and fail2ban count the attempts. */
const refusedBackoffMs: readonly number[] = [5000, 15_000, 30_000, 60_000];

const disconnectTimeoutMs = 300;

/** An open connection. `onLost` registers a listener that is called once, and returns a function that removes it. */
export type LiveSsh = {
  readonly client: Client;
  onLost(listener: (error: HpchaError) => void): () => void;
};

/** Makes one connection attempt, and records its stage in `progress`. */
export type Connect = (progress: ConnectProgress, signal: AbortSignal) => Promise<Client>;

type Connecting = {
  readonly kind: 'connecting';
  readonly since: number;
  readonly progress: ConnectProgress;
  readonly live: Promise<LiveSsh>;
};

type State =
  | {readonly kind: 'idle'}
  | Connecting
  | {readonly kind: 'up'; readonly live: LiveSsh}
  | {readonly kind: 'failed'; readonly until: number; readonly error: HpchaError}
  | {readonly kind: 'closed'};

export class SshSession {
  readonly settings: SshSettings;
  readonly #connect: Connect;
  readonly #closing = new AbortController();
  #state: State = {kind: 'idle'};
  #failures = 0;

  constructor(settings: SshSettings, connect: Connect) {
    this.settings = settings;
    this.#connect = connect;
  }

  /** Returns the open connection. Concurrent callers share one attempt, which continues if a caller gives up. */
  async live(signal: AbortSignal): Promise<LiveSsh> {
    const state = this.#state;
    if (state.kind === 'up') return state.live;
    if (state.kind === 'closed') throw this.#closedError();
    if (state.kind === 'failed' && performance.now() < state.until) throw this.#repeated(state.error, state.until);
    const attempt = state.kind === 'connecting' ? state : this.#start();
    const left = Math.max(0, this.#loginWaitMs() - (performance.now() - attempt.since));
    const onTimeout = (): HpchaError => connectTimeout(this.settings, attempt.progress.stage, this.#loginWaitMs());
    return waitFor({signal, timeoutMs: left, where: this.settings.host, onTimeout}, attempt.live);
  }

  async close(): Promise<void> {
    const state = this.#state;
    this.#state = {kind: 'closed'};
    this.#closing.abort();
    if (state.kind === 'up') await disconnect(state.live.client);
  }

  #loginWaitMs(): number {
    return Math.min(this.settings.connectTimeoutMs, maxLoginWaitMs);
  }

  #start(): Connecting {
    const progress: ConnectProgress = {stage: 'tcp'};
    const live = this.#connect(progress, this.#closing.signal).then(
      (client) => this.#up(client),
      (error: unknown) => this.#failed(toHpchaError(error, this.settings.host)),
    );
    // All callers may have given up. The failure is kept in the state for the next one.
    live.catch(() => undefined);
    const state = {kind: 'connecting', since: performance.now(), progress, live} as const;
    this.#state = state;
    return state;
  }

  #up(client: Client): LiveSsh {
    if (this.#state.kind === 'closed') {
      client.end();
      throw this.#closedError();
    }
    const listeners = new Set<(error: HpchaError) => void>();
    const lose = (why: Text): void => {
      if (this.#state.kind === 'up' && this.#state.live === live) this.#state = {kind: 'idle'};
      const waiting = [...listeners];
      listeners.clear();
      for (const report of waiting) report(lostError(this.settings.host, why));
    };
    const live: LiveSsh = {
      client,
      onLost: (listener) => {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    };
    client.removeAllListeners('error').removeAllListeners('close');
    client.on('error', (error) => lose(describeLoss(error)));
    client.on('close', () => lose(t('closed by the remote host')));
    this.#state = {kind: 'up', live};
    this.#failures = 0;
    return live;
  }

  #failed(error: HpchaError): never {
    const steps =
      error.code === 'auth' || error.code === 'host-key' || error.code === 'config' ? refusedBackoffMs : backoffMs;
    const wait = steps[Math.min(this.#failures, steps.length - 1)] ?? 0;
    this.#failures += 1;
    if (this.#state.kind !== 'closed') this.#state = {kind: 'failed', until: performance.now() + wait, error};
    throw error;
  }

  #repeated(error: HpchaError, until: number): HpchaError {
    // A command that prints this error does not retry, so only the long wait after a rejected login is mentioned.
    if (isNoResponse(error.code)) return error;
    const retry = t('an open console retries in {seconds} s', {
      seconds: inSeconds(Math.max(100, until - performance.now())),
    });
    const hint = error.hint === undefined ? retry : concat`${error.hint} (${retry})`;
    return new HpchaError({code: error.code, where: error.where, what: error.what, hint, cause: error.cause});
  }

  #closedError(): HpchaError {
    return new HpchaError({
      code: 'cancelled',
      where: this.settings.host,
      what: t('the connection was closed by hpcha-tui'),
    });
  }
}

/** Disconnects. The socket is destroyed if the peer does not respond, so that the process can exit. */
function disconnect(client: Client): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      destroyConnection(client);
      resolve();
    }, disconnectTimeoutMs);
    client.once('close', () => {
      clearTimeout(timer);
      resolve();
    });
    client.end();
  });
}

function describeLoss(error: Error): Text {
  if (isHpchaError(error)) return error.what;
  return error.message === 'Keepalive timeout' ? t('the host stopped responding') : messageOf(error);
}
