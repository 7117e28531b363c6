// Runs one command on one SSH channel: opens the channel, writes stdin, collects both streams and reports the exit.

import {constants} from 'node:os';
import type {ClientChannel} from 'ssh2';
import {quoteArgv} from '../../base/core/argv.ts';
import {t} from '../../base/text/phrases.ts';
import {lostError, messageOf} from './errors.ts';
import type {ExecRequest, RawOutput} from './link.ts';
import type {LiveSsh} from './ssh-session.ts';
import {BoundedBytes} from './stream-buffers.ts';

/** Channel open failure codes (RFC 4254 §5.1). */
const connectFailed = 2;
const resourceShortage = 4;

/** Whether sshd refused to open a session channel: `open failed` (MaxSessions) or a resource shortage. */
function isRefusedChannel(error: Error & {reason?: unknown}): boolean {
  return error.reason === connectFailed || error.reason === resourceShortage;
}

type Outcome = {
  readonly resolve: (output: RawOutput) => void;
  readonly reject: (error: unknown) => void;
  /** Releases the channel slot and removes the listeners. */
  readonly end: () => void;
  readonly fail: (error: Error) => void;
};

/** One command on one channel. */
export class ChannelRun {
  readonly #host: string;
  readonly #live: LiveSsh;
  readonly #request: ExecRequest;
  readonly #release: () => void;
  readonly #stdout = new BoundedBytes();
  readonly #stderr = new BoundedBytes();
  #startedAt = performance.now();
  #channel: ClientChannel | undefined;
  #retry: NodeJS.Timeout | undefined;
  #abandoned = false;

  constructor(host: string, live: LiveSsh, request: ExecRequest, release: () => void) {
    this.#host = host;
    this.#live = live;
    this.#request = request;
    this.#release = release;
  }

  start(resolve: (output: RawOutput) => void, reject: (error: unknown) => void): () => void {
    const stopListening = this.#live.onLost((error) => {
      clearTimeout(this.#retry);
      this.#release();
      reject(error);
    });
    const end = (): void => {
      stopListening();
      this.#release();
    };
    const fail = (error: Error): void => {
      end();
      reject(lostError(this.#host, messageOf(error)));
    };
    this.#open(0, {resolve, reject, end, fail});
    return () => {
      this.#abandoned = true;
      if (this.#retry !== undefined) end();
      clearTimeout(this.#retry);
      if (this.#channel !== undefined) this.#hangUp(this.#channel);
    };
  }

  /**
   * Opens the channel, and retries if sshd refuses it. sshd counts a session until it has reaped the process, which is
   * shortly after we see the channel close, and MaxSessions may be set lower than the default. A refused channel has
   * started nothing, so retrying is safe.
   */
  #open(tries: number, outcome: Outcome): void {
    this.#retry = undefined;
    try {
      this.#live.client.exec(quoteArgv(this.#request.argv), (error, channel) => {
        if (error === undefined) {
          this.#opened(channel, outcome);
        } else if (isRefusedChannel(error) && !this.#abandoned) {
          this.#retry = setTimeout(() => this.#open(tries + 1, outcome), Math.min(400, 20 * 2 ** tries));
        } else {
          outcome.fail(error);
        }
      });
    } catch (error) {
      outcome.fail(error instanceof Error ? error : new Error(String(error)));
    }
  }

  #opened(channel: ClientChannel, outcome: Outcome): void {
    this.#channel = channel;
    this.#startedAt = performance.now();
    channel.once('close', outcome.end);
    if (this.#abandoned) this.#hangUp(channel);
    else this.#attach(channel, outcome.resolve, outcome.reject);
  }

  /** The slot is released only when the channel has really closed, because sshd counts it until then. */
  #hangUp(channel: ClientChannel): void {
    channel.resume();
    channel.stderr.resume();
    channel.signal('TERM');
    channel.destroy();
  }

  #attach(channel: ClientChannel, resolve: (output: RawOutput) => void, reject: (error: unknown) => void): void {
    const request = this.#request;
    let code: number | null | undefined;
    let exitSignal: string | undefined;
    channel.on('data', (chunk: Buffer) => {
      if (request.onStdout === undefined) this.#stdout.add(chunk);
      else request.onStdout(chunk);
      request.onChunk?.('stdout', chunk);
    });
    channel.stderr.on('data', (chunk: Buffer) => {
      this.#stderr.add(chunk);
      request.onChunk?.('stderr', chunk);
    });
    channel.on('error', (error: Error) => reject(lostError(this.#host, messageOf(error))));
    channel.on('exit', (status: number | null, signal?: string) => {
      code = status;
      exitSignal = signal;
    });
    channel.on('close', () => {
      if (code === undefined)
        reject(lostError(this.#host, t('{name} terminated without an exit code', {name: request.argv[0]})));
      else resolve(this.#output(exitNumber(code, exitSignal)));
    });
    request.onFlow?.({pause: () => channel.pause(), resume: () => channel.resume()});
    request.onStart?.(channel);
    if (request.stdin !== undefined) channel.write(request.stdin);
    if (request.holdStdin !== true) channel.end();
  }

  #output(exitCode: number): RawOutput {
    return {
      exitCode,
      stdout: this.#stdout.bytes(),
      stderr: this.#stderr.bytes(),
      tookMs: performance.now() - this.#startedAt,
      truncated: this.#stdout.truncated || this.#stderr.truncated,
    };
  }
}

/** Follows the shell convention: a process killed by a signal has exit code 128 + the signal number. */
export function exitNumber(code: number | null, signal: string | undefined): number {
  if (code !== null) return code;
  const signals: Readonly<Record<string, number>> = constants.signals;
  return 128 + (signals[signal ?? ''] ?? 0);
}
