// Merges read commands that are requested at the same time into one batch, without duplicates.

import {HpchaError} from '../../base/core/error.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {t} from '../../base/text/phrases.ts';
import {abortError} from './errors.ts';
import type {ReadOutcome} from './pending-read.ts';

/** Sends commands to the host, and returns one promise per command. */
type StartBatch = (
  commands: readonly ReadCommand[],
  signal: AbortSignal,
) => {readonly results: readonly Promise<ReadOutcome>[]};

type Batch = {
  /** Keyed by argv, so that a command requested by two callers is sent once. */
  readonly commands: Map<string, ReadCommand>;
  readonly stop: AbortController;
  callers: number;
  readonly started: Promise<ReadonlyMap<string, Promise<ReadOutcome>>>;
};

/** Sends the commands requested in one turn of the event loop together. Each result is delivered when it is ready. */
export class BatchedReads {
  readonly #host: string;
  readonly #start: StartBatch;
  #open: Batch | undefined;

  constructor(host: string, start: StartBatch) {
    this.#host = host;
    this.#start = start;
  }

  /**
   * Returns one promise per command. An aborted caller stops waiting, and the batch is cancelled when no caller is
   * left.
   */
  submit(commands: readonly ReadCommand[], signal: AbortSignal): readonly Promise<ReadOutcome>[] {
    if (commands.length === 0) return [];
    if (signal.aborted)
      return commands.map(async (): Promise<ReadOutcome> => ({kind: 'error', error: abortError(signal, this.#host)}));
    this.#open ??= this.#openBatch();
    const pendingBatch = this.#open;
    for (const command of commands)
      pendingBatch.commands.set(
        batchKeyOf(command),
        withLongerTimeout(command, pendingBatch.commands.get(batchKeyOf(command))),
      );
    pendingBatch.callers += 1;
    const left = this.#watchAbort(pendingBatch, signal);
    const outcomes = commands.map((command) =>
      pendingBatch.started.then((started) => started.get(batchKeyOf(command)) ?? this.#notSent(command)),
    );
    void Promise.allSettled(outcomes).then(() => left.done());
    return outcomes.map((outcome) => Promise.race([outcome, left.promise]));
  }

  #openBatch(): Batch {
    const commands = new Map<string, ReadCommand>();
    const stop = new AbortController();
    const started = new Promise<void>((resolve) => setImmediate(resolve)).then(() => {
      if (this.#open === pendingBatch) this.#open = undefined;
      const {results} = this.#start([...commands.values()], stop.signal);
      return new Map(
        [...commands.keys()].flatMap((key, index) => {
          const result = results[index];
          return result === undefined ? [] : [[key, result] as const];
        }),
      );
    });
    const pendingBatch: Batch = {commands, stop, callers: 0, started};
    return pendingBatch;
  }

  #watchAbort(pendingBatch: Batch, signal: AbortSignal): {readonly promise: Promise<ReadOutcome>; done(): void} {
    const {promise, resolve} = Promise.withResolvers<ReadOutcome>();
    const leave = (): void => {
      pendingBatch.callers -= 1;
      resolve({kind: 'error', error: abortError(signal, this.#host)});
      if (pendingBatch.callers > 0) return;
      // A later caller in the same turn must not join a cancelled batch.
      if (this.#open === pendingBatch) this.#open = undefined;
      pendingBatch.stop.abort(signal.reason);
    };
    const done = (): void => {
      signal.removeEventListener('abort', leave);
      if (!signal.aborted) pendingBatch.callers -= 1;
    };
    signal.addEventListener('abort', leave, {once: true});
    return {promise, done};
  }

  async #notSent(command: ReadCommand): Promise<ReadOutcome> {
    return {
      kind: 'error',
      error: new HpchaError({
        code: 'bug',
        where: this.#host,
        what: t('{command} was not sent', {command: command.name}),
      }),
    };
  }
}

function batchKeyOf(command: ReadCommand): string {
  return `${command.privileged ? 'root' : ''}\0${command.argv.join('\0')}`;
}

/** If two callers request the same command, the longer timeout applies. */
function withLongerTimeout(command: ReadCommand, other: ReadCommand | undefined): ReadCommand {
  return other === undefined || other.timeoutMs < command.timeoutMs ? command : other;
}
