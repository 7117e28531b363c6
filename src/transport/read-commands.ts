// Asks looks of one host: through the program that answers them where that is possible, one by one where sudo wants a password.

import type {Argv, ReadCommand} from '../core/argv.ts';
import {HpchaError, toHpchaError} from '../core/error.ts';
import {t} from '../text/phrases.ts';
import {type AskedResult, type PendingRead, ReadAgent} from './agent.ts';
import {answerOf, channelGraceMs, checkArgv, withDeadline, withEnvironment} from './command.ts';
import {abortError} from './errors.ts';
import type {Output, ReadResult} from './host.ts';
import type {Link} from './link.ts';
import {type RootRights, sudoRefusal} from './root-rights.ts';

// Puts looks that are asked at the same moment into one batch: a channel costs a host more than most of the commands in it.

/** Sends looks to the host; one promise a look. */
type StartBatch = (
  commands: readonly ReadCommand[],
  signal: AbortSignal,
) => {readonly results: readonly Promise<AskedResult>[]};

type Gathering = {
  /** By their words: the same question of two askers is sent once. */
  readonly looks: Map<string, ReadCommand>;
  readonly stop: AbortController;
  askers: number;
  readonly started: Promise<ReadonlyMap<string, Promise<AskedResult>>>;
};

/** What is asked within one turn of the event loop goes out together; every look is answered by itself, whenever it is done. */
export class BatchedReads {
  readonly #host: string;
  readonly #start: StartBatch;
  #open: Gathering | undefined;

  constructor(host: string, start: StartBatch) {
    this.#host = host;
    this.#start = start;
  }

  /** One promise a look, in their order. An aborted asker stops waiting; the batch is stopped when nobody waits any more. */
  ask(commands: readonly ReadCommand[], signal: AbortSignal): readonly Promise<AskedResult>[] {
    if (commands.length === 0) return [];
    if (signal.aborted)
      return commands.map(async (): Promise<AskedResult> => ({kind: 'error', error: abortError(signal, this.#host)}));
    this.#open ??= this.#gather();
    const gathering = this.#open;
    for (const command of commands)
      gathering.looks.set(batchKeyOf(command), longer(command, gathering.looks.get(batchKeyOf(command))));
    gathering.askers += 1;
    const left = this.#leaving(gathering, signal);
    const answers = commands.map((command) =>
      gathering.started.then((started) => started.get(batchKeyOf(command)) ?? this.#unasked(command)),
    );
    void Promise.allSettled(answers).then(() => left.done());
    return answers.map((answer) => Promise.race([answer, left.promise]));
  }

  #gather(): Gathering {
    const commands = new Map<string, ReadCommand>();
    const stop = new AbortController();
    const started = new Promise<void>((resolve) => setImmediate(resolve)).then(() => {
      if (this.#open === gathering) this.#open = undefined;
      const {results} = this.#start([...commands.values()], stop.signal);
      return new Map(
        [...commands.keys()].flatMap((key, index) => {
          const result = results[index];
          return result === undefined ? [] : [[key, result] as const];
        }),
      );
    });
    const gathering: Gathering = {looks: commands, stop, askers: 0, started};
    return gathering;
  }

  #leaving(gathering: Gathering, signal: AbortSignal): {readonly promise: Promise<AskedResult>; done(): void} {
    const {promise, resolve} = Promise.withResolvers<AskedResult>();
    const leave = (): void => {
      gathering.askers -= 1;
      resolve({kind: 'error', error: abortError(signal, this.#host)});
      if (gathering.askers > 0) return;
      // Whoever asks later in this turn must not join what is stopped.
      if (this.#open === gathering) this.#open = undefined;
      gathering.stop.abort(signal.reason);
    };
    const done = (): void => {
      signal.removeEventListener('abort', leave);
      if (!signal.aborted) gathering.askers -= 1;
    };
    signal.addEventListener('abort', leave, {once: true});
    return {promise, done};
  }

  async #unasked(command: ReadCommand): Promise<AskedResult> {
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

/** Two askers of the same question: the more patient one decides how long it may take. */
function longer(command: ReadCommand, other: ReadCommand | undefined): ReadCommand {
  return other === undefined || other.timeoutMs < command.timeoutMs ? command : other;
}

export class Reads {
  readonly #link: Link;
  readonly #rights: RootRights;
  /** Commands that were given up and still run on the host, with when they were started. */
  readonly #hanging = new Map<string, {readonly since: number}>();
  #hasPerl = true;
  readonly #agent: ReadAgent;
  readonly #gathered: BatchedReads;
  /** Where sudo wants a password: one program for all looks that need root, instead of a password check for each. */
  readonly #asRoot: BatchedReads;
  #rootAgent: 'untried' | 'works' | 'refused' = 'untried';

  constructor(link: Link, rights: RootRights) {
    this.#link = link;
    this.#rights = rights;
    this.#agent = new ReadAgent(link);
    this.#gathered = new BatchedReads(link.host, (commands, signal) =>
      this.#start(this.#agent, commands, (command) => this.#words(command), signal),
    );
    const rootAgent = new ReadAgent(link, (argv, signal) => rights.opening(argv, signal));
    this.#asRoot = new BatchedReads(link.host, (commands, signal) =>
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
    const alone: number[] = [];
    commands.forEach((command, index) => {
      const stuck = this.#stuck(command);
      if (stuck !== undefined) results.set(index, {kind: 'error', command, error: stuck});
      else if (this.#canBatch(command)) batch.push(index);
      else alone.push(index);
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
    const answers = this.#gathered.ask(
      batched.map(({command}) => command),
      signal,
    );
    await Promise.all([
      ...batched.map(({index, command}, position) =>
        settle(index, command, this.#fromBatch(command, answers[position], signal)),
      ),
      ...alone.flatMap(pick).map(({index, command}) => settle(index, command, this.#withPassword(command, signal))),
    ]);
    return [...results].sort(([a], [b]) => a - b).map(([, result]) => result);
  }

  #canBatch(command: ReadCommand): boolean {
    if (!this.#hasPerl || this.#link.kind === 'local') return false;
    if (!command.privileged || this.#rights.kind === 'direct') return true;
    return this.#rootAgent !== 'works' && !this.#rights.needsPassword(command.argv);
  }

  #stuck(command: ReadCommand): HpchaError | undefined {
    const mark = this.#hanging.get(keyOf(command));
    if (mark === undefined) return undefined;
    const age = Math.round((performance.now() - mark.since) / 1000);
    return new HpchaError({
      code: 'timeout',
      where: this.#link.host,
      what: t('{name} has been hanging for {seconds} s and will not be run again until it exits', {
        name: command.argv.join(' ').slice(0, 200),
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
    words: (command: ReadCommand) => Argv,
    signal: AbortSignal,
  ): {readonly results: readonly Promise<AskedResult>[]} {
    const asked = agent.ask(
      commands.map((command) => ({command, argv: words(command)})),
      signal,
    );
    for (const each of asked) void each.result.then(() => this.#noteHanging(each));
    return {results: asked.map(({result}) => result)};
  }

  #words(command: ReadCommand): Argv {
    return command.privileged ? this.#rights.words(command.argv) : command.argv;
  }

  /** What was given up and still runs on the host is not asked again until it ends, so that a poller does not pile up hopeless commands. */
  #noteHanging(asked: PendingRead): void {
    if (asked.isGone) return;
    const key = keyOf(asked.command);
    const mark = {since: performance.now()};
    this.#hanging.set(key, mark);
    void asked.gone.then(() => {
      if (this.#hanging.get(key) === mark) this.#hanging.delete(key);
    });
  }

  async #fromBatch(
    command: ReadCommand,
    answer: Promise<AskedResult> | undefined,
    signal: AbortSignal,
  ): Promise<Output> {
    const result = await answer;
    if (result === undefined)
      throw new HpchaError({code: 'bug', where: this.#link.host, what: 'a read command has no result'});
    if (result.kind === 'error') throw result.error;
    if (result.kind === 'no-perl') {
      this.#hasPerl = false;
      return this.#alone(command, signal);
    }
    const refusal = command.privileged && this.#rights.kind === 'sudo' ? sudoRefusal(result.raw) : undefined;
    if (refusal?.kind === 'denied') throw this.#rights.denied(command.argv, refusal.output);
    if (refusal?.kind === 'password') return this.#withPassword(command, signal);
    return answerOf(command, result.raw, this.#link.host);
  }

  /** By the program that runs as root; one by one where that may not be, and for what needs no rights at all. */
  async #withPassword(command: ReadCommand, signal: AbortSignal): Promise<Output> {
    const may = command.privileged && this.#rights.kind === 'sudo' && this.#link.kind === 'ssh' && this.#hasPerl;
    if (!may || this.#rootAgent === 'refused') return this.#alone(command, signal);
    checkArgv(command.argv, this.#link.host);
    // Typing it is none of the look's own time.
    await this.#rights.ready(signal);
    const [answer] = this.#asRoot.ask([command], signal);
    const result = await answer;
    if (result === undefined || result.kind === 'no-perl') {
      this.#rootAgent = 'refused';
      return this.#alone(command, signal);
    }
    if (result.kind === 'error') throw result.error;
    this.#rootAgent = 'works';
    return answerOf(command, result.raw, this.#link.host);
  }

  /** On a channel of its own; sudo's password goes in by stdin. */
  async #alone(command: ReadCommand, signal: AbortSignal): Promise<Output> {
    checkArgv(command.argv, this.#link.host);
    const wrap = (argv: Argv): Argv => withEnvironment(withDeadline(argv, command.timeoutMs));
    const request = {argv: command.argv, as: 'listed', timeoutMs: command.timeoutMs + channelGraceMs} as const;
    const raw = command.privileged
      ? await this.#rights.run(request, signal, wrap)
      : await this.#link.exec({...request, argv: wrap(command.argv)}, signal);
    return answerOf(command, raw, this.#link.host);
  }
}

function keyOf(command: ReadCommand): string {
  return command.argv.join('\0');
}
