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
  looks: readonly ReadCommand[],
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
  ask(looks: readonly ReadCommand[], signal: AbortSignal): readonly Promise<AskedResult>[] {
    if (looks.length === 0) return [];
    if (signal.aborted)
      return looks.map(async (): Promise<AskedResult> => ({kind: 'error', error: abortError(signal, this.#host)}));
    this.#open ??= this.#gather();
    const gathering = this.#open;
    for (const look of looks)
      gathering.looks.set(batchKeyOf(look), longer(look, gathering.looks.get(batchKeyOf(look))));
    gathering.askers += 1;
    const left = this.#leaving(gathering, signal);
    const answers = looks.map((look) =>
      gathering.started.then((started) => started.get(batchKeyOf(look)) ?? this.#unasked(look)),
    );
    void Promise.allSettled(answers).then(() => left.done());
    return answers.map((answer) => Promise.race([answer, left.promise]));
  }

  #gather(): Gathering {
    const looks = new Map<string, ReadCommand>();
    const stop = new AbortController();
    const started = new Promise<void>((resolve) => setImmediate(resolve)).then(() => {
      if (this.#open === gathering) this.#open = undefined;
      const {results} = this.#start([...looks.values()], stop.signal);
      return new Map(
        [...looks.keys()].flatMap((key, index) => {
          const result = results[index];
          return result === undefined ? [] : [[key, result] as const];
        }),
      );
    });
    const gathering: Gathering = {looks, stop, askers: 0, started};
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

  async #unasked(look: ReadCommand): Promise<AskedResult> {
    return {
      kind: 'error',
      error: new HpchaError({code: 'bug', where: this.#host, what: t('{command} was not sent', {command: look.name})}),
    };
  }
}

function batchKeyOf(look: ReadCommand): string {
  return `${look.privileged ? 'root' : ''}\0${look.argv.join('\0')}`;
}

/** Two askers of the same question: the more patient one decides how long it may take. */
function longer(look: ReadCommand, other: ReadCommand | undefined): ReadCommand {
  return other === undefined || other.timeoutMs < look.timeoutMs ? look : other;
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
    this.#gathered = new BatchedReads(link.host, (looks, signal) =>
      this.#start(this.#agent, looks, (look) => this.#words(look), signal),
    );
    const rootAgent = new ReadAgent(link, (argv, signal) => rights.opening(argv, signal));
    this.#asRoot = new BatchedReads(link.host, (looks, signal) =>
      this.#start(rootAgent, looks, ({argv}) => argv, signal),
    );
  }

  async one(look: ReadCommand, signal: AbortSignal): Promise<Output> {
    const [result] = await this.all([look], signal);
    if (result === undefined)
      throw new HpchaError({code: 'bug', where: this.#link.host, what: 'a look without a result'});
    if (result.kind === 'error') throw result.error;
    return result.output;
  }

  async all(looks: readonly ReadCommand[], signal: AbortSignal): Promise<readonly ReadResult[]> {
    const results = new Map<number, ReadResult>();
    const batch: number[] = [];
    const alone: number[] = [];
    looks.forEach((look, index) => {
      const stuck = this.#stuck(look);
      if (stuck !== undefined) results.set(index, {kind: 'error', look, error: stuck});
      else if (this.#canBatch(look)) batch.push(index);
      else alone.push(index);
    });
    const settle = (index: number, look: ReadCommand, work: Promise<Output>): Promise<void> =>
      work.then(
        (output) => void results.set(index, {kind: 'output', look, output}),
        (error: unknown) => void results.set(index, {kind: 'error', look, error: toHpchaError(error, this.#link.host)}),
      );
    const pick = (index: number): {index: number; look: ReadCommand}[] => {
      const look = looks[index];
      return look === undefined ? [] : [{index, look}];
    };
    const batched = batch.flatMap(pick);
    for (const {look} of batched) checkArgv(look.argv, this.#link.host);
    const answers = this.#gathered.ask(
      batched.map(({look}) => look),
      signal,
    );
    await Promise.all([
      ...batched.map(({index, look}, position) =>
        settle(index, look, this.#fromBatch(look, answers[position], signal)),
      ),
      ...alone.flatMap(pick).map(({index, look}) => settle(index, look, this.#withPassword(look, signal))),
    ]);
    return [...results].sort(([a], [b]) => a - b).map(([, result]) => result);
  }

  #canBatch(look: ReadCommand): boolean {
    if (!this.#hasPerl || this.#link.kind === 'local') return false;
    if (!look.privileged || this.#rights.kind === 'direct') return true;
    return this.#rootAgent !== 'works' && !this.#rights.needsPassword(look.argv);
  }

  #stuck(look: ReadCommand): HpchaError | undefined {
    const mark = this.#hanging.get(keyOf(look));
    if (mark === undefined) return undefined;
    const age = Math.round((performance.now() - mark.since) / 1000);
    return new HpchaError({
      code: 'timeout',
      where: this.#link.host,
      what: t('{name} has been hanging for {seconds} s; it is not asked again until it ends', {
        name: look.argv.join(' ').slice(0, 200),
        seconds: age,
      }),
      hint: t('a command that cannot even be killed usually waits for a dead mount or disk: look for state D in ps'),
    });
  }

  #start(
    agent: ReadAgent,
    looks: readonly ReadCommand[],
    words: (look: ReadCommand) => Argv,
    signal: AbortSignal,
  ): {readonly results: readonly Promise<AskedResult>[]} {
    const asked = agent.ask(
      looks.map((look) => ({look, argv: words(look)})),
      signal,
    );
    for (const each of asked) void each.result.then(() => this.#noteHanging(each));
    return {results: asked.map(({result}) => result)};
  }

  #words(look: ReadCommand): Argv {
    return look.privileged ? this.#rights.words(look.argv) : look.argv;
  }

  /** What was given up and still runs on the host is not asked again until it ends, so that a poller does not pile up hopeless commands. */
  #noteHanging(asked: PendingRead): void {
    if (asked.isGone) return;
    const key = keyOf(asked.look);
    const mark = {since: performance.now()};
    this.#hanging.set(key, mark);
    void asked.gone.then(() => {
      if (this.#hanging.get(key) === mark) this.#hanging.delete(key);
    });
  }

  async #fromBatch(look: ReadCommand, answer: Promise<AskedResult> | undefined, signal: AbortSignal): Promise<Output> {
    const result = await answer;
    if (result === undefined)
      throw new HpchaError({code: 'bug', where: this.#link.host, what: 'a look without a result'});
    if (result.kind === 'error') throw result.error;
    if (result.kind === 'no-perl') {
      this.#hasPerl = false;
      return this.#alone(look, signal);
    }
    const refusal = look.privileged && this.#rights.kind === 'sudo' ? sudoRefusal(result.raw) : undefined;
    if (refusal?.kind === 'denied') throw this.#rights.denied(look.argv, refusal.said);
    if (refusal?.kind === 'password') return this.#withPassword(look, signal);
    return answerOf(look, result.raw, this.#link.host);
  }

  /** By the program that runs as root; one by one where that may not be, and for what needs no rights at all. */
  async #withPassword(look: ReadCommand, signal: AbortSignal): Promise<Output> {
    const may = look.privileged && this.#rights.kind === 'sudo' && this.#link.kind === 'ssh' && this.#hasPerl;
    if (!may || this.#rootAgent === 'refused') return this.#alone(look, signal);
    checkArgv(look.argv, this.#link.host);
    // Typing it is none of the look's own time.
    await this.#rights.ready(signal);
    const [answer] = this.#asRoot.ask([look], signal);
    const result = await answer;
    if (result === undefined || result.kind === 'no-perl') {
      this.#rootAgent = 'refused';
      return this.#alone(look, signal);
    }
    if (result.kind === 'error') throw result.error;
    this.#rootAgent = 'works';
    return answerOf(look, result.raw, this.#link.host);
  }

  /** On a channel of its own; sudo's password goes in by stdin. */
  async #alone(look: ReadCommand, signal: AbortSignal): Promise<Output> {
    checkArgv(look.argv, this.#link.host);
    const wrap = (argv: Argv): Argv => withEnvironment(withDeadline(argv, look.timeoutMs));
    const request = {argv: look.argv, as: 'listed', timeoutMs: look.timeoutMs + channelGraceMs} as const;
    const raw = look.privileged
      ? await this.#rights.run(request, signal, wrap)
      : await this.#link.exec({...request, argv: wrap(look.argv)}, signal);
    return answerOf(look, raw, this.#link.host);
  }
}

function keyOf(look: ReadCommand): string {
  return look.argv.join('\0');
}
