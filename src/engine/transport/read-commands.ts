// Runs read commands on one host: through the probe agent if possible, and otherwise on one SSH channel each.

import type {Argv} from '../../base/core/argv.ts';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {t} from '../../base/text/phrases.ts';
import {ReadAgent} from './agent.ts';
import {BatchedReads} from './batched-reads.ts';
import {
  abbreviateCommand,
  acceptedOutput,
  channelGraceMs,
  checkArgv,
  withDeadline,
  withEnvironment,
} from './command.ts';
import type {Output, ReadResult} from './host.ts';
import type {Link} from './link.ts';
import type {PendingRead, ReadOutcome} from './pending-read.ts';
import type {RootAccess} from './root-rights.ts';
import {sudoRefusal} from './root-rights.ts';

export class Reads {
  readonly #link: Link;
  readonly #rights: RootAccess;
  /** The commands that timed out but are still running on the host, and since when. */
  readonly #hanging = new Map<string, {readonly since: number}>();
  #hasPerl = true;
  readonly #agent: ReadAgent;
  readonly #batches: BatchedReads;
  /**
   * If sudo requires a password, one agent runs as root for all privileged commands, to avoid a password check for
   * each.
   */
  readonly #rootBatches: BatchedReads;
  #rootAgent: 'untried' | 'works' | 'refused' = 'untried';

  constructor(link: Link, rights: RootAccess) {
    this.#link = link;
    this.#rights = rights;
    this.#agent = new ReadAgent(link);
    this.#batches = new BatchedReads(link.host, (commands, signal) =>
      this.#start(this.#agent, commands, (command) => this.#argvOf(command), signal),
    );
    const rootAgent = new ReadAgent(link, (argv, signal) => rights.prepareLaunch(argv, signal));
    this.#rootBatches = new BatchedReads(link.host, (commands, signal) =>
      this.#start(rootAgent, commands, ({argv}) => argv, signal),
    );
  }

  async one(command: ReadCommand, signal: AbortSignal): Promise<Output> {
    const [result] = await this.all([command], signal);
    if (result === undefined)
      throw new HpchaError({code: 'bug', where: this.#link.host, what: 'a read command has no result'});
    if (result.kind === 'error') throw result.error;
    return result.output;
  }

  async all(commands: readonly ReadCommand[], signal: AbortSignal): Promise<readonly ReadResult[]> {
    const results = new Map<number, ReadResult>();
    const batch: number[] = [];
    const unbatched: number[] = [];
    commands.forEach((command, index) => {
      const hangError = this.#hangError(command);
      if (hangError !== undefined) results.set(index, {kind: 'error', command, error: hangError});
      else if (this.#canBatch(command)) batch.push(index);
      else unbatched.push(index);
    });
    const settle = (index: number, command: ReadCommand, work: Promise<Output>): Promise<void> =>
      work.then(
        (output) => void results.set(index, {kind: 'output', command, output}),
        (error: unknown) =>
          void results.set(index, {kind: 'error', command, error: toHpchaError(error, this.#link.host)}),
      );
    const pick = (index: number): {index: number; command: ReadCommand}[] => {
      const command = commands[index];
      return command === undefined ? [] : [{index, command}];
    };
    const batched = batch.flatMap(pick);
    for (const {command} of batched) checkArgv(command.argv, this.#link.host);
    const outcomes = this.#batches.submit(
      batched.map(({command}) => command),
      signal,
    );
    await Promise.all([
      ...batched.map(({index, command}, position) =>
        settle(index, command, this.#fromBatch(command, outcomes[position], signal)),
      ),
      ...unbatched.flatMap(pick).map(({index, command}) => settle(index, command, this.#withPassword(command, signal))),
    ]);
    return [...results].sort(([a], [b]) => a - b).map(([, result]) => result);
  }

  #canBatch(command: ReadCommand): boolean {
    if (!this.#hasPerl || !this.#link.batchesReads) return false;
    if (!command.privileged || this.#rights.kind === 'direct') return true;
    return this.#rootAgent !== 'works' && !this.#rights.needsPassword(command.argv);
  }

  #hangError(command: ReadCommand): HpchaError | undefined {
    const entry = this.#hanging.get(keyOf(command));
    if (entry === undefined) return undefined;
    const age = Math.round((performance.now() - entry.since) / 1000);
    return new HpchaError({
      code: 'timeout',
      where: this.#link.host,
      what: t('{name} has been hanging for {seconds} s and will not be run again until it exits', {
        name: abbreviateCommand(command.argv),
        seconds: age,
      }),
      hint: t(
        'a command that cannot be killed is usually blocked on a hung mount or disk; check ps for processes in state D',
      ),
    });
  }

  #start(
    agent: ReadAgent,
    commands: readonly ReadCommand[],
    argvOf: (command: ReadCommand) => Argv,
    signal: AbortSignal,
  ): {readonly results: readonly Promise<ReadOutcome>[]} {
    const pending = agent.submit(
      commands.map((command) => ({command, argv: argvOf(command)})),
      signal,
    );
    for (const each of pending) void each.result.then(() => this.#noteHanging(each));
    return {results: pending.map(({result}) => result)};
  }

  #argvOf(command: ReadCommand): Argv {
    return command.privileged ? this.#rights.asRoot(command.argv) : command.argv;
  }

  /** A command that timed out is not run again until it exits, so that polling does not pile up hung processes. */
  #noteHanging(pending: PendingRead): void {
    if (pending.hasExited) return;
    const key = keyOf(pending.command);
    const entry = {since: performance.now()};
    this.#hanging.set(key, entry);
    void pending.exited.then(() => {
      if (this.#hanging.get(key) === entry) this.#hanging.delete(key);
    });
  }

  async #fromBatch(
    command: ReadCommand,
    outcome: Promise<ReadOutcome> | undefined,
    signal: AbortSignal,
  ): Promise<Output> {
    const result = await outcome;
    if (result === undefined)
      throw new HpchaError({code: 'bug', where: this.#link.host, what: 'a read command has no result'});
    if (result.kind === 'error') throw result.error;
    if (result.kind === 'no-perl') {
      this.#hasPerl = false;
      return this.onOwnChannel(command, signal);
    }
    const refusal = command.privileged && this.#rights.kind === 'sudo' ? sudoRefusal(result.raw) : undefined;
    if (refusal?.kind === 'denied') throw this.#rights.denied(command.argv, refusal.output);
    if (refusal?.kind === 'password') return this.#withPassword(command, signal);
    return acceptedOutput(command, result.raw, this.#link.host);
  }

  /**
   * Uses the root agent. Falls back to a separate channel if that is not allowed or the command needs no privileges.
   */
  async #withPassword(command: ReadCommand, signal: AbortSignal): Promise<Output> {
    const canUseRootAgent =
      command.privileged && this.#rights.kind === 'sudo' && this.#link.batchesReads && this.#hasPerl;
    if (!canUseRootAgent || this.#rootAgent === 'refused') return this.onOwnChannel(command, signal);
    checkArgv(command.argv, this.#link.host);
    // The time for typing the password does not count against the command's timeout.
    await this.#rights.ready(signal);
    const [outcome] = this.#rootBatches.submit([command], signal);
    const result = await outcome;
    if (result === undefined || result.kind === 'no-perl') {
      this.#rootAgent = 'refused';
      return this.onOwnChannel(command, signal);
    }
    if (result.kind === 'error') throw result.error;
    this.#rootAgent = 'works';
    return acceptedOutput(command, result.raw, this.#link.host);
  }

  /** Runs the command on its own channel. Any sudo password goes to stdin. */
  async onOwnChannel(command: ReadCommand, signal: AbortSignal, onStdout?: (chunk: Buffer) => void): Promise<Output> {
    checkArgv(command.argv, this.#link.host);
    const wrap = (argv: Argv): Argv => withEnvironment(withDeadline(argv, command.timeoutMs));
    const timeoutMs = command.timeoutMs + channelGraceMs;
    const request = {argv: command.argv, as: 'listed', timeoutMs, ...(onStdout && {onStdout})} as const;
    const raw = command.privileged
      ? await this.#rights.run(request, signal, wrap)
      : await this.#link.exec({...request, argv: wrap(command.argv)}, signal);
    return acceptedOutput(command, raw, this.#link.host);
  }
}

function keyOf(command: ReadCommand): string {
  return command.argv.join('\0');
}
