// One read command sent to the probe agent: its output so far, its result, and whether it still runs on the host.

import type {Argv} from '../../base/core/argv.ts';
import type {HpchaError} from '../../base/core/error.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {RawOutput} from './link.ts';
import {BoundedBytes} from './stream-buffers.ts';

/** The result of one read: its output or an error. `no-perl` means that the host cannot run the agent. */
export type ReadOutcome =
  | {readonly kind: 'raw'; readonly raw: RawOutput}
  | {readonly kind: 'error'; readonly error: HpchaError}
  | {readonly kind: 'no-perl'};

/** A read command with the argv that the host will run, including any sudo prefix. */
export type CommandArgs = {readonly command: ReadCommand; readonly argv: Argv};

export class PendingRead {
  readonly command: ReadCommand;
  readonly argv: Argv;
  readonly stdout = new BoundedBytes();
  readonly stderr = new BoundedBytes();
  /** When the request was sent. It is 0 while the agent is still starting. */
  sentAt = 0;
  #timer: NodeJS.Timeout | undefined;
  #isSettled = false;
  #hasExited = false;
  readonly #result = Promise.withResolvers<ReadOutcome>();
  readonly #exited = Promise.withResolvers<void>();

  constructor({command, argv}: CommandArgs) {
    this.command = command;
    this.argv = argv;
  }

  /** Resolves as soon as this read has a result, independently of other reads. */
  get result(): Promise<ReadOutcome> {
    return this.#result.promise;
  }

  /** Resolves when the command no longer runs on the host. That may be long after it timed out. */
  get exited(): Promise<void> {
    return this.#exited.promise;
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** Replaces the current deadline. The first one is for the agent's start, and the second for the response. */
  setDeadline(ms: number, onTimeout: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(onTimeout, ms);
  }

  settle(result: ReadOutcome): void {
    clearTimeout(this.#timer);
    this.#isSettled = true;
    this.#result.resolve(result);
  }

  exit(exitCode: number): void {
    const truncated = this.stdout.truncated || this.stderr.truncated;
    const tookMs = performance.now() - this.sentAt;
    this.settle({
      kind: 'raw',
      raw: {exitCode, stdout: this.stdout.bytes(), stderr: this.stderr.bytes(), tookMs, truncated},
    });
    this.markExited();
  }

  markExited(): void {
    this.#hasExited = true;
    this.#exited.resolve();
  }
}
