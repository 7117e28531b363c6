// Runs commands and opens streams over one shared SSH connection.

import type {Duplex} from 'node:stream';
import type {Client, ClientChannel} from 'ssh2';
import {HpchaError, isHpchaError, toHpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {ChannelRun} from './channel-run.ts';
import {abortError, bounded, inSeconds, lostError, messageOf, seconds, timeoutError, waitFor} from './errors.ts';
import {describeTarget, type ExecRequest, type Link, type RawOutput, type StreamTarget} from './link.ts';
import {type ConnectProgress, connectTimeout} from './ssh-connect.ts';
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
    const left = inSeconds(Math.max(100, until - performance.now()));
    const hint =
      error.hint === undefined
        ? t('retrying in {seconds} s', {seconds: left})
        : t('{hint} (retrying in {seconds} s)', {hint: error.hint, seconds: left});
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
      client.destroy();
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

/** Two below sshd's default MaxSessions of 10, which leaves room for an administrator's multiplexed session. */
export const maxChannels = 8;

export class ChannelSlots {
  readonly #where: string;
  readonly #waiting: (() => void)[] = [];
  #free: number;

  constructor(where: string, slots: number = maxChannels) {
    this.#where = where;
    this.#free = slots;
  }

  /** Resolves to an idempotent function that releases the slot. Rejects with `timeout` or `cancelled`. */
  async take(timeoutMs: number, signal: AbortSignal): Promise<() => void> {
    await bounded<void>({signal, timeoutMs, where: this.#where, onTimeout: () => this.#tooBusy(timeoutMs)}, (resolve) =>
      this.#queue(resolve),
    );
    let held = true;
    return () => {
      if (!held) return;
      held = false;
      this.#release();
    };
  }

  #queue(resolve: () => void): () => void {
    if (this.#free > 0) {
      this.#free -= 1;
      resolve();
      return () => undefined;
    }
    this.#waiting.push(resolve);
    return () => {
      const index = this.#waiting.indexOf(resolve);
      if (index >= 0) this.#waiting.splice(index, 1);
    };
  }

  #release(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#free += 1;
    else next();
  }

  #tooBusy(ms: number): HpchaError {
    return new HpchaError({
      code: 'timeout',
      where: this.#where,
      what: t('{count} commands are already running on this host, and none finished within {time}', {
        count: maxChannels,
        time: seconds(ms),
      }),
    });
  }
}

/** The timeout for opening a stream to a service on the host. */
const openStreamMs = 4000;
/** A channel open failure code (RFC 4254 §5.1). */
const administrativelyProhibited = 1;

export class SshLink implements Link {
  readonly kind = 'ssh';
  readonly host: string;
  readonly address: string;
  readonly user: string;
  readonly #session: SshSession;
  readonly #slots: ChannelSlots;

  constructor(session: SshSession, slots: ChannelSlots = new ChannelSlots(session.settings.host)) {
    this.#session = session;
    this.host = session.settings.host;
    this.address = session.settings.address;
    this.user = session.settings.user;
    this.#slots = slots;
  }

  async exec(request: ExecRequest, signal: AbortSignal): Promise<RawOutput> {
    const live = await this.#session.live(signal);
    const release = await this.#slots.take(request.timeoutMs, signal);
    if (signal.aborted) {
      release();
      throw abortError(signal, this.host);
    }
    const onTimeout = (): HpchaError => timeoutError(this.host, request.argv[0], request.timeoutMs);
    return bounded<RawOutput>({signal, timeoutMs: request.timeoutMs, where: this.host, onTimeout}, (resolve, reject) =>
      new ChannelRun(this.host, live, request, release).start(resolve, reject),
    );
  }

  async openStream(target: StreamTarget, signal: AbortSignal): Promise<Duplex> {
    const live = await this.#session.live(signal);
    const onTimeout = (): HpchaError =>
      timeoutError(this.host, t('opening {name}', {name: describeTarget(target)}), openStreamMs);
    return bounded<Duplex>({signal, timeoutMs: openStreamMs, where: this.host, onTimeout}, (resolve, reject) => {
      let abandoned = false;
      const stopListening = live.onLost(reject);
      const fail = (error: HpchaError): void => {
        stopListening();
        reject(error);
      };
      try {
        forward(live, target, (error, channel) => {
          stopListening();
          if (error !== undefined) fail(forwardFailure(this.host, target, error));
          else if (abandoned) channel.destroy();
          else resolve(channel);
        });
      } catch (error) {
        fail(lostError(this.host, messageOf(error)));
      }
      return () => {
        abandoned = true;
        stopListening();
      };
    });
  }

  async close(): Promise<void> {
    await this.#session.close();
  }
}

function forward(
  live: LiveSsh,
  target: StreamTarget,
  done: (error: Error | undefined, channel: ClientChannel) => void,
): void {
  if (target.kind === 'unix') live.client.openssh_forwardOutStreamLocal(target.path, done);
  else live.client.forwardOut('127.0.0.1', 0, '127.0.0.1', target.port, done);
}

function forwardFailure(host: string, target: StreamTarget, error: Error & {reason?: unknown}): HpchaError {
  const name = describeTarget(target);
  if (error.reason === administrativelyProhibited) {
    return new HpchaError({
      code: 'auth',
      where: host,
      what: t('sshd refuses to forward to {where}', {where: name}),
      hint: t('set AllowTcpForwarding local and AllowStreamLocalForwarding local in sshd_config'),
    });
  }
  if (error.reason === undefined) return lostError(host, messageOf(error));
  return new HpchaError({code: 'missing', where: host, what: t('nothing is listening on {name}', {name})});
}
