// Keeps one program running on a host that answers looks, and starts it anew when it is lost.

import type {Writable} from 'node:stream';
import {programText} from '../assets.ts';
import type {Argv, ReadCommand} from '../core/argv.ts';
import {type HpchaError, toHpchaError} from '../core/error.ts';
import {t} from '../text/phrases.ts';
import {readTimeout, withEnvironment} from './command.ts';
import {abortError, lastOutput, lostError, timeoutError} from './errors.ts';
import {type Link, outputLimitBytes, type RawOutput} from './link.ts';
import {BoundedBytes, cleanBytes} from './output.ts';
import {sudoRefusal} from './root-rights.ts';

// What the program on a host answers by itself, without starting the command that was asked for: the same bytes, a tenth of the cost.

const answersOfItsOwn = programText('agent/answers.pl');

const script = programText('agent/loop.pl').replace('# answers.pl', () => answersOfItsOwn);

const boot = programText('agent/boot.pl');

export const agentProgram: Buffer = Buffer.from(script, 'utf8');

export function agentArgv(): Argv {
  return withEnvironment(['perl', '-e', boot, '--', String(agentProgram.length), String(outputLimitBytes)]);
}

/** One look as the program reads it. */
function agentRequest(id: number, argv: Argv, timeoutMs: number): Buffer {
  const words = argv.map((word) => Buffer.from(word, 'utf8'));
  const head = [id, Math.ceil(timeoutMs / 1000), ...words.map((word) => word.length)].join(' ');
  return Buffer.concat([Buffer.from(`${head}\n`), ...words]);
}

/** Ends a look's command at once. */
function agentKill(id: number): Buffer {
  return Buffer.from(`${id} k\n`);
}

// One look that was sent to a host: what came of it so far, and whether its command still runs there.

/** What became of one look: bytes, or why there are none. `no-perl`: the host cannot run the program that answers looks. */
export type AskedResult =
  | {readonly kind: 'raw'; readonly raw: RawOutput}
  | {readonly kind: 'error'; readonly error: HpchaError}
  | {readonly kind: 'no-perl'};

/** A look with the words that its host is to run (sudo's included). */
export type CommandArgs = {readonly command: ReadCommand; readonly argv: Argv};

export class PendingRead {
  readonly command: ReadCommand;
  readonly argv: Argv;
  readonly stdout = new BoundedBytes();
  readonly stderr = new BoundedBytes();
  /** When it was sent; 0 while it waits for the program to start. */
  sentAt = 0;
  #timer: NodeJS.Timeout | undefined;
  #isSettled = false;
  #isGone = false;
  readonly #result = Promise.withResolvers<AskedResult>();
  readonly #gone = Promise.withResolvers<void>();

  constructor({command, argv}: CommandArgs) {
    this.command = command;
    this.argv = argv;
  }

  /** Resolves as soon as it has its result, whatever the others do. */
  get result(): Promise<AskedResult> {
    return this.#result.promise;
  }

  /** Resolves when nothing of it runs on the host any more, which may be long after it was given up. */
  get gone(): Promise<void> {
    return this.#gone.promise;
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  get isGone(): boolean {
    return this.#isGone;
  }

  /** Only one deadline at a time: first for the start, then for the answer. */
  limit(ms: number, onTimeout: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(onTimeout, ms);
  }

  settle(result: AskedResult): void {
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
    this.leave();
  }

  leave(): void {
    this.#isGone = true;
    this.#gone.resolve();
  }
}

// Reads what the program on a host sends back: one stream of frames for all looks that are under way.

export type AgentFrame =
  | {readonly kind: 'stdout' | 'stderr'; readonly id: number; readonly bytes: Buffer}
  | {readonly kind: 'exit'; readonly id: number; readonly code: number}
  | {readonly kind: 'deadline'; readonly id: number};

/** Cuts the stream into frames, whatever the pieces it arrives in. */
export class FrameReader {
  #rest: Buffer = Buffer.alloc(0);
  #broken = false;

  /** Something that is no frame arrived (a login script's greeting, another program): nothing after it is believed. */
  get broken(): boolean {
    return this.#broken;
  }

  read(chunk: Buffer): readonly AgentFrame[] {
    this.#rest = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    const frames: AgentFrame[] = [];
    for (let frame = this.#next(); frame !== undefined; frame = this.#next()) frames.push(frame);
    return frames;
  }

  #next(): AgentFrame | undefined {
    const end = this.#rest.indexOf(10);
    if (this.#broken || (end < 0 && this.#rest.length < 64)) return undefined;
    const header = /^(\d{1,12}) ([oext]) (\d{1,8})$/.exec(end < 0 ? '' : this.#rest.toString('latin1', 0, end));
    if (header === null) {
      this.#broken = true;
      return undefined;
    }
    const [, id = '', letter = '', number = ''] = header;
    if (letter === 'x' || letter === 't') {
      this.#rest = this.#rest.subarray(end + 1);
      return letter === 'x' ? {kind: 'exit', id: Number(id), code: Number(number)} : {kind: 'deadline', id: Number(id)};
    }
    const until = end + 1 + Number(number);
    if (this.#rest.length < until) return undefined;
    const bytes = this.#rest.subarray(end + 1, until);
    this.#rest = this.#rest.subarray(until);
    return {kind: letter === 'o' ? 'stdout' : 'stderr', id: Number(id), bytes};
  }
}

/** The longest timer that there is; a program that lives longer is started anew. */
const lifeMs = 2 ** 31 - 1;
/** The host reports a passed deadline in whole seconds; beyond that we report it ourselves. */
const graceMs = 150;
/** Login and a free channel must be had within the look's own time and this. */
const startMs = 4500;
/** A program that has stopped answering is left alone this long, in case that it is only slow, and then hung up. */
const patienceMs = 5000;

/** The words that start the program, and what its stdin has to begin with. */
export type Opening = {readonly argv: Argv; readonly stdin: string};
export type Open = (argv: Argv, signal: AbortSignal) => Promise<Opening>;

/** All looks of one connection go through here. */
export class ReadAgent {
  readonly #link: Link;
  readonly #open: Open | undefined;
  #running: RunningAgent | undefined;

  /** `open`: the program runs as somebody else than the login user. */
  constructor(link: Link, open?: Open) {
    this.#link = link;
    this.#open = open;
  }

  /** Sends the looks. Aborting the signal ends their commands on the host too. */
  ask(reads: readonly CommandArgs[], signal: AbortSignal): readonly PendingRead[] {
    if (this.#running === undefined || !this.#running.isUsable)
      this.#running = new RunningAgent(this.#link, this.#open);
    return this.#running.ask(reads, signal);
  }
}

class RunningAgent {
  readonly #link: Link;
  readonly #asked = new Map<number, PendingRead>();
  readonly #frames = new FrameReader();
  readonly #stop = new AbortController();
  #stdin: Writable | undefined;
  #nextId = 1;
  #lastFrameAt = 0;
  #isUsable = true;

  constructor(link: Link, open?: Open) {
    this.#link = link;
    void this.#run(open);
  }

  get isUsable(): boolean {
    return this.#isUsable;
  }

  ask(reads: readonly CommandArgs[], signal: AbortSignal): readonly PendingRead[] {
    const asked = reads.map((inspection) => new PendingRead(inspection));
    const ids = asked.map((each) => {
      const id = this.#nextId++;
      this.#asked.set(id, each);
      each.limit(each.command.timeoutMs + startMs, () => this.#neverStarted(id, each));
      return id;
    });
    const cancel = (): void => {
      for (const id of ids) this.#cancel(id, signal);
    };
    signal.addEventListener('abort', cancel, {once: true});
    void Promise.all(asked.map(({result}) => result)).then(() => signal.removeEventListener('abort', cancel));
    this.#send(ids);
    if (signal.aborted) cancel();
    return asked;
  }

  async #run(open?: Open): Promise<void> {
    try {
      const {argv, stdin: first} = (await open?.(agentArgv(), this.#stop.signal)) ?? {argv: agentArgv(), stdin: ''};
      const raw = await this.#link.exec(
        {
          argv,
          holdStdin: true,
          timeoutMs: lifeMs,
          onStart: (stdin) => this.#started(stdin, first),
          onStdout: (chunk) => this.#take(chunk),
        },
        this.#stop.signal,
      );
      this.#ended(this.#howItEnded(raw));
    } catch (error) {
      this.#ended({kind: 'error', error: toHpchaError(error, this.#link.host)});
    }
  }

  #started(stdin: Writable, first: string): void {
    // What cannot be written is answered by the channel's end.
    stdin.on('error', () => undefined);
    this.#stdin = stdin;
    if (first !== '') stdin.write(first);
    stdin.write(agentProgram);
    this.#send([...this.#asked.keys()]);
  }

  #send(ids: readonly number[]): void {
    if (this.#stdin === undefined) return;
    const requests = ids.flatMap((id) => {
      const asked = this.#asked.get(id);
      if (asked === undefined || asked.isSettled || asked.sentAt > 0) return [];
      asked.sentAt = performance.now();
      asked.limit(asked.command.timeoutMs + graceMs, () => this.#overdue(asked));
      return [agentRequest(id, asked.argv, asked.command.timeoutMs)];
    });
    if (requests.length > 0) this.#stdin.write(Buffer.concat(requests));
  }

  #neverStarted(id: number, asked: PendingRead): void {
    const ms = asked.command.timeoutMs + startMs;
    asked.settle({kind: 'error', error: timeoutError(this.#link.host, t('waiting for a free SSH channel'), ms)});
    asked.leave();
    this.#asked.delete(id);
    this.#giveUp();
  }

  #cancel(id: number, signal: AbortSignal): void {
    const asked = this.#asked.get(id);
    if (asked === undefined || asked.isSettled) return;
    asked.settle({kind: 'error', error: abortError(signal, this.#link.host)});
    if (asked.sentAt > 0) {
      this.#stdin?.write(agentKill(id));
      return;
    }
    asked.leave();
    this.#asked.delete(id);
  }

  /** Our own clock says that it is over. A program that has said nothing at all since is itself stuck: the next look gets another. */
  #overdue(asked: PendingRead): void {
    asked.settle({kind: 'error', error: readTimeout(asked.command, this.#link.host)});
    if (this.#lastFrameAt < asked.sentAt) this.#giveUp();
  }

  #giveUp(): void {
    if (!this.#isUsable) return;
    this.#isUsable = false;
    setTimeout(() => this.#stop.abort(), patienceMs).unref();
  }

  #take(chunk: Buffer): void {
    for (const frame of this.#frames.read(chunk)) this.#apply(frame);
    if (!this.#frames.broken) return;
    const what = t('the probe agent sent unreadable output; check that no login script prints to stdout');
    this.#ended({kind: 'error', error: lostError(this.#link.host, what)});
    this.#stop.abort();
  }

  #apply(frame: AgentFrame): void {
    this.#lastFrameAt = performance.now();
    const asked = this.#asked.get(frame.id);
    if (asked === undefined) return;
    if (frame.kind === 'stdout') asked.stdout.add(frame.bytes);
    if (frame.kind === 'stderr') asked.stderr.add(frame.bytes);
    if (frame.kind === 'deadline') asked.settle({kind: 'error', error: readTimeout(asked.command, this.#link.host)});
    if (frame.kind === 'exit') {
      asked.exit(frame.code);
      this.#asked.delete(frame.id);
    }
  }

  #howItEnded(raw: RawOutput): AskedResult {
    // A restricted account may ask its own list of questions, one by one, and run no program as root.
    if (raw.exitCode === 127 || sudoRefusal(raw)?.kind === 'denied') return {kind: 'no-perl'};
    const output = lastOutput(cleanBytes(raw.stderr));
    const what = t('the probe agent exited (code {how})', {
      how: `${raw.exitCode}${output === '' ? '' : `: ${output}`}`,
    });
    return {kind: 'error', error: lostError(this.#link.host, what)};
  }

  #ended(result: AskedResult): void {
    this.#isUsable = false;
    for (const asked of this.#asked.values()) {
      asked.settle(result);
      asked.leave();
    }
    this.#asked.clear();
  }
}
