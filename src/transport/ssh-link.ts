// Commands and streams over one shared ssh connection.

import type {Duplex} from 'node:stream';
import type {ClientChannel} from 'ssh2';
import {HpchaError} from '../core/error.ts';
import {ChannelRun} from './channel-run.ts';
import {bounded} from './deadline.ts';
import {abortError, lostError, messageOf, seconds, timeoutError} from './errors.ts';
import {describeTarget, type ExecRequest, type Link, type RawOutput, type StreamTarget} from './link.ts';
import type {LiveSsh, SshSession} from './ssh-session.ts';

// Keeps the number of commands that run at once over one connection below sshd's MaxSessions (10 by default), first come first served.

/** Two below sshd_config(5) MaxSessions 10: an administrator's own multiplexed session keeps room. */
export const maxChannels = 8;

export class ChannelSlots {
  readonly #where: string;
  readonly #waiting: (() => void)[] = [];
  #free: number;

  constructor(where: string, slots: number = maxChannels) {
    this.#where = where;
    this.#free = slots;
  }

  /** Resolves to the function that gives the slot back (calling it twice does nothing). Rejects with `timeout` or `cancelled`. */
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
      what: `${maxChannels} commands are running on this host already; none ended within ${seconds(ms)}`,
    });
  }
}

/** A stream to a local service of the host must open within this. */
const openStreamMs = 4000;
/** RFC 4254 §5.1. */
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
    const onTimeout = (): HpchaError => timeoutError(this.host, `opening ${describeTarget(target)}`, openStreamMs);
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
      what: `sshd does not forward to ${name}`,
      hint: 'allow it: AllowTcpForwarding local and AllowStreamLocalForwarding local in sshd_config',
    });
  }
  if (error.reason === undefined) return lostError(host, messageOf(error));
  return new HpchaError({code: 'missing', where: host, what: `nothing listens on ${name}`});
}
