// Follows the lines of a command that runs indefinitely, such as a log, and restarts it whenever it stops.

import type {Argv} from '../../base/core/argv.ts';
import {type HpchaError, isHpchaError, toHpchaError} from '../../base/core/error.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {sleep} from '../../base/system/sleep.ts';
import {t} from '../../base/text/phrases.ts';
import {checkArgv, withEnvironment} from './command.ts';
import {lastOutput, lostError} from './errors.ts';
import type {StreamSink} from './host.ts';
import type {Flow, Link, RawOutput} from './link.ts';
import {cleanBytes} from './output.ts';
import {type RootAccess, sudoRefusal} from './root-rights.ts';
import {LineSplitter} from './stream-buffers.ts';

/** The delay after each consecutive failure. It resets once a stream has stayed up for `stableAfterMs`. */
const backoffMs: readonly number[] = [500, 1000, 2000, 5000, 10_000];
const stableAfterMs = 30_000;
/** Streams are restarted after this time, so that no process outlives a lost console by more than a day. */
const maxStreamLifetimeMs = 24 * 60 * 60_000;
/** The rate limit per tick. A faster writer is paused, so that a flood of output cannot overwhelm this process. */
const tickMs = 100;
const linesPerTick = 400;
const bytesPerTick = 512 * 1024;

/**
 * Runs its arguments and kills them when stdin closes. Otherwise a command that rarely writes (`ip monitor`) would
 * outlive a killed console until its next line.
 */
const killOnStdinClose =
  // The trap handles a TERM that arrives before the stdin watcher has started.
  `trap 'kill $p $! 2>/dev/null; exit 143' TERM; exec 3<&0; "$@" 3<&- </dev/null & p=$!; (cat <&3; kill "$p") >/dev/null 2>&1 & w=$!; exec 3<&-; wait "$p"; r=$?; kill "$w" 2>/dev/null; exit "$r"`;

export function guardedArgs(argv: Argv): Argv {
  return withEnvironment(['sh', '-c', killOnStdinClose, 'hpcha', ...argv]);
}

export type FollowConnection = {readonly link: Link; readonly rights: Pick<RootAccess, 'asRoot' | 'kind' | 'denied'>};

/** Follows the command until the signal aborts. Failures are reported to the sink and never thrown. */
export function followCommand(
  connection: FollowConnection,
  command: ReadCommand,
  sink: StreamSink,
  signal: AbortSignal,
): void {
  checkArgv(command.argv, connection.link.host);
  void new CommandFollower(connection, command, sink, signal).run();
}

class CommandFollower {
  readonly #connection: FollowConnection;
  readonly #command: ReadCommand;
  readonly #sink: StreamSink;
  readonly #signal: AbortSignal;
  #failures = 0;

  constructor(connection: FollowConnection, command: ReadCommand, sink: StreamSink, signal: AbortSignal) {
    this.#connection = connection;
    this.#command = command;
    this.#sink = sink;
    this.#signal = signal;
  }

  async run(): Promise<void> {
    while (!this.#signal.aborted) {
      const startedAt = performance.now();
      const error = await this.#once();
      if (this.#signal.aborted) return;
      if (performance.now() - startedAt >= stableAfterMs) this.#failures = 0;
      const retryMs = backoffMs[Math.min(this.#failures, backoffMs.length - 1)] ?? 0;
      this.#failures += 1;
      this.#sink.onState({kind: 'lost', error, retryMs});
      await sleep(retryMs, this.#signal);
    }
  }

  /** Runs the command once and resolves with the reason that it stopped. Exit code 0 also counts as a lost stream. */
  async #once(): Promise<HpchaError> {
    const {link, rights} = this.#connection;
    const {argv, privileged, name} = this.#command;
    const lines = new ThrottledLines((line) => this.#sink.onLine(line));
    try {
      const output = await link.exec(
        {
          argv: guardedArgs(privileged ? rights.asRoot(argv) : argv),
          holdStdin: true,
          timeoutMs: maxStreamLifetimeMs,
          onStart: () => this.#sink.onState({kind: 'open'}),
          onFlow: (flow) => lines.setFlow(flow),
          onStdout: (chunk) => lines.add(chunk),
        },
        this.#signal,
      );
      lines.end();
      return this.#exitError(output, name);
    } catch (thrown) {
      return isHpchaError(thrown) ? thrown : toHpchaError(thrown, link.host);
    } finally {
      lines.close();
    }
  }

  #exitError(output: RawOutput, name: string): HpchaError {
    const {link, rights} = this.#connection;
    const refusal = this.#command.privileged && rights.kind === 'sudo' ? sudoRefusal(output) : undefined;
    if (refusal !== undefined) return rights.denied(this.#command.argv, refusal.output);
    const printed = lastOutput(cleanBytes(output.stderr));
    return lostError(
      link.host,
      t('{name} exited (code {how})', {name, how: `${output.exitCode}${printed === '' ? '' : `: ${printed}`}`}),
    );
  }
}

/** Splits chunks into lines, and pauses the stream for the rest of a tick in which the limit was exceeded. */
class ThrottledLines {
  readonly #splitter: LineSplitter;
  #flow: Flow | undefined;
  #timer: NodeJS.Timeout | undefined;
  #lines = 0;
  #bytes = 0;

  constructor(onLine: (line: string) => void) {
    this.#splitter = new LineSplitter((line) => {
      this.#lines += 1;
      onLine(line);
    });
  }

  setFlow(flow: Flow): void {
    this.#flow = flow;
  }

  add(chunk: Buffer): void {
    this.#bytes += chunk.length;
    this.#splitter.add(chunk);
    if (this.#timer === undefined) this.#timer = setTimeout(() => this.#tick(), tickMs);
    if (this.#lines >= linesPerTick || this.#bytes >= bytesPerTick) this.#flow?.pause();
  }

  end(): void {
    this.#splitter.end();
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #tick(): void {
    this.#timer = undefined;
    this.#lines = 0;
    this.#bytes = 0;
    this.#flow?.resume();
  }
}
