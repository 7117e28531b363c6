// Keeps the probe agent (programs/agent) running on a host, and restarts it when it is lost. The agent runs all read
// commands of a connection over one SSH channel.

import type {Writable} from 'node:stream';
import type {Argv} from '../../base/core/argv.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';
import type {AgentFrame} from './agent-protocol.ts';
import {agentArgv, agentKill, agentProgram, agentRequest, FrameReader} from './agent-protocol.ts';
import {readTimeout} from './command.ts';
import {abortError, lastOutput, lostError, timeoutError} from './errors.ts';
import type {Link, RawOutput} from './link.ts';
import {cleanBytes} from './output.ts';
import type {CommandArgs, ReadOutcome} from './pending-read.ts';
import {PendingRead} from './pending-read.ts';
import {sudoRefusal} from './root-rights.ts';

/** The longest possible timer. An agent that lives longer is restarted. */
const maxAgentLifetimeMs = 2 ** 31 - 1;
/** The agent reports deadlines in whole seconds, so we also time out locally, this long after the deadline. */
const deadlineGraceMs = 150;
/** The time for the login and a free channel, in addition to the command's own timeout. */
const agentStartTimeoutMs = 4500;
/** An unresponsive agent is given this long to deliver late results before its channel is closed. */
const unresponsiveAgentGraceMs = 5000;

/** The argv that starts the agent, and the text that must precede the program on its stdin. */
export type AgentLaunch = {readonly argv: Argv; readonly stdin: string};
export type PrepareAgentLaunch = (argv: Argv, signal: AbortSignal) => Promise<AgentLaunch>;

/** Runs the read commands of one connection. */
export class ReadAgent {
  readonly #link: Link;
  readonly #open: PrepareAgentLaunch | undefined;
  #running: RunningAgent | undefined;

  /** Pass `open` to run the agent as another user than the login user. */
  constructor(link: Link, open?: PrepareAgentLaunch) {
    this.#link = link;
    this.#open = open;
  }

  /** Sends the commands. Aborting the signal also kills them on the host. */
  submit(reads: readonly CommandArgs[], signal: AbortSignal): readonly PendingRead[] {
    if (this.#running === undefined || !this.#running.isUsable)
      this.#running = new RunningAgent(this.#link, this.#open);
    return this.#running.submit(reads, signal);
  }
}

class RunningAgent {
  readonly #link: Link;
  readonly #pending = new Map<number, PendingRead>();
  readonly #frames = new FrameReader();
  readonly #stop = new AbortController();
  #stdin: Writable | undefined;
  #nextId = 1;
  #lastFrameAt = 0;
  #isUsable = true;

  constructor(link: Link, open?: PrepareAgentLaunch) {
    this.#link = link;
    void this.#run(open);
  }

  get isUsable(): boolean {
    return this.#isUsable;
  }

  submit(reads: readonly CommandArgs[], signal: AbortSignal): readonly PendingRead[] {
    const pending = reads.map((read) => new PendingRead(read));
    const ids = pending.map((each) => {
      const id = this.#nextId++;
      this.#pending.set(id, each);
      each.setDeadline(each.command.timeoutMs + agentStartTimeoutMs, () => this.#neverStarted(id, each));
      return id;
    });
    const cancel = (): void => {
      for (const id of ids) this.#cancel(id, signal);
    };
    signal.addEventListener('abort', cancel, {once: true});
    void Promise.all(pending.map(({result}) => result)).then(() => signal.removeEventListener('abort', cancel));
    this.#send(ids);
    if (signal.aborted) cancel();
    return pending;
  }

  async #run(open?: PrepareAgentLaunch): Promise<void> {
    try {
      const {argv, stdin: first} = (await open?.(agentArgv(), this.#stop.signal)) ?? {argv: agentArgv(), stdin: ''};
      const raw = await this.#link.exec(
        {
          argv,
          holdStdin: true,
          timeoutMs: maxAgentLifetimeMs,
          onStart: (stdin) => this.#started(stdin, first),
          onStdout: (chunk) => this.#receive(chunk),
        },
        this.#stop.signal,
      );
      this.#ended(this.#exitOutcome(raw));
    } catch (error) {
      this.#ended({kind: 'error', error: toHpchaError(error, this.#link.host)});
    }
  }

  #started(stdin: Writable, first: string): void {
    // A write error also closes the channel, and is reported from there.
    stdin.on('error', () => undefined);
    this.#stdin = stdin;
    if (first !== '') stdin.write(first);
    stdin.write(agentProgram);
    this.#send([...this.#pending.keys()]);
  }

  #send(ids: readonly number[]): void {
    if (this.#stdin === undefined) return;
    const requests = ids.flatMap((id) => {
      const pending = this.#pending.get(id);
      if (pending === undefined || pending.isSettled || pending.sentAt > 0) return [];
      pending.sentAt = performance.now();
      pending.setDeadline(pending.command.timeoutMs + deadlineGraceMs, () => this.#onOverdue(pending));
      return [agentRequest(id, pending.argv, pending.command.timeoutMs)];
    });
    if (requests.length > 0) this.#stdin.write(Buffer.concat(requests));
  }

  #neverStarted(id: number, pending: PendingRead): void {
    const ms = pending.command.timeoutMs + agentStartTimeoutMs;
    pending.settle({kind: 'error', error: timeoutError(this.#link.host, t('waiting for a free SSH channel'), ms)});
    pending.markExited();
    this.#pending.delete(id);
    this.#retire();
  }

  #cancel(id: number, signal: AbortSignal): void {
    const pending = this.#pending.get(id);
    if (pending === undefined || pending.isSettled) return;
    pending.settle({kind: 'error', error: abortError(signal, this.#link.host)});
    if (pending.sentAt > 0) {
      this.#stdin?.write(agentKill(id));
      return;
    }
    pending.markExited();
    this.#pending.delete(id);
  }

  /** Handles a local timeout. If the agent has sent nothing since the request, it is stuck and will be replaced. */
  #onOverdue(pending: PendingRead): void {
    pending.settle({kind: 'error', error: readTimeout(pending.command, this.#link.host)});
    if (this.#lastFrameAt < pending.sentAt) this.#retire();
  }

  #retire(): void {
    if (!this.#isUsable) return;
    this.#isUsable = false;
    setTimeout(() => this.#stop.abort(), unresponsiveAgentGraceMs).unref();
  }

  #receive(chunk: Buffer): void {
    for (const frame of this.#frames.read(chunk)) this.#apply(frame);
    if (!this.#frames.broken) return;
    const what = t('the probe agent sent unreadable output; check that no login script prints to stdout');
    this.#ended({kind: 'error', error: lostError(this.#link.host, what)});
    this.#stop.abort();
  }

  #apply(frame: AgentFrame): void {
    this.#lastFrameAt = performance.now();
    const pending = this.#pending.get(frame.id);
    if (pending === undefined) return;
    if (frame.kind === 'stdout') pending.stdout.add(frame.bytes);
    if (frame.kind === 'stderr') pending.stderr.add(frame.bytes);
    if (frame.kind === 'deadline')
      pending.settle({kind: 'error', error: readTimeout(pending.command, this.#link.host)});
    if (frame.kind === 'exit') {
      pending.exit(frame.code);
      this.#pending.delete(frame.id);
    }
  }

  #exitOutcome(raw: RawOutput): ReadOutcome {
    // A restricted account may run only its listed commands as root, not the agent. They are then run one by one.
    if (raw.exitCode === 127 || sudoRefusal(raw)?.kind === 'denied') return {kind: 'no-perl'};
    const output = lastOutput(cleanBytes(raw.stderr));
    const what = t('the probe agent exited (code {how})', {
      how: `${raw.exitCode}${output === '' ? '' : `: ${output}`}`,
    });
    return {kind: 'error', error: lostError(this.#link.host, what)};
  }

  #ended(result: ReadOutcome): void {
    this.#isUsable = false;
    for (const pending of this.#pending.values()) {
      pending.settle(result);
      pending.markExited();
    }
    this.#pending.clear();
  }
}
