// Records the attempts of both observers, in memory for the report and in an append-only file for later inspection.

import type {Attempt} from '../../../base/core/drill/attempt.ts';
import type {StreamSpec} from '../../../base/core/drill/drill.ts';
import {isStable} from '../../../base/core/drill/measure.ts';
import type {StreamTick} from '../../../base/core/run-event.ts';
import type {AttemptLog} from './attempt-log.ts';
import type {RecordedAttempt} from './stream.ts';

/** Enough for ten streams at ten attempts a second for twenty minutes. Further attempts are dropped and counted. */
const maxAttempts = 150_000;

export class AttemptRecorder {
  /** The value of performance.now() at the start of the drill. All times in the report are relative to it. */
  readonly zero = performance.now();
  readonly streams: readonly StreamSpec[];
  readonly attempts: Attempt[] = [];
  readonly #byStream = new Map<string, Attempt[]>();
  readonly #log: AttemptLog;
  #countsAtLastTick = new Map<string, number>();
  dropped = 0;

  constructor(streams: readonly StreamSpec[], log: AttemptLog) {
    this.streams = streams;
    for (const {id} of streams) this.#byStream.set(id, []);
    this.#log = log;
  }

  now(): number {
    return performance.now() - this.zero;
  }

  /** The times in `recorded` must be on this process's clock. */
  record(stream: string, recorded: RecordedAttempt): void {
    if (this.attempts.length >= maxAttempts) {
      this.dropped += 1;
      return;
    }
    const {seq, from, to, result, why} = recorded;
    const attempt: Attempt = {
      ...{stream, seq, from: round(from - this.zero), to: round(to - this.zero), result},
      ...(why === undefined ? {} : {why}),
    };
    this.#log.add(`${JSON.stringify(attempt)}\n`);
    this.attempts.push(attempt);
    this.#byStream.get(stream)?.push(attempt);
  }

  of(stream: string): readonly Attempt[] {
    return this.#byStream.get(stream) ?? [];
  }

  acked(stream: string): number {
    return this.of(stream).filter(({result}) => result === 'ok').length;
  }

  /** The streams that do not currently have ten consecutive acknowledgements over five seconds. */
  unstable(streams: readonly StreamSpec[]): readonly string[] {
    return streams.filter(({id, periodMs}) => !isStable(this.of(id), this.now(), periodMs)).map(({id}) => id);
  }

  /** Summarises each stream since the previous tick. */
  tick(): readonly StreamTick[] {
    const now = this.now();
    return this.streams.map(({id}) => {
      const all = this.of(id);
      const before = this.#countsAtLastTick.get(id) ?? 0;
      const fresh = all.slice(before);
      this.#countsAtLastTick.set(id, all.length);
      const acks = fresh.filter(({result}) => result === 'ok');
      const last = all.findLast(({result}) => result === 'ok');
      const sinceAckMs = Math.round(last === undefined ? now : now - last.to);
      const times = [all.slice(0, before).findLast(({result}) => result === 'ok'), ...acks].flatMap((each) =>
        each === undefined ? [] : [each.to],
      );
      const pauses = times.slice(1).map((to, index) => to - (times[index] ?? to));
      const longestMs = Math.round(Math.max(0, ...pauses));
      return {id, acks: acks.length, fails: fresh.length - acks.length, sinceAckMs, longestMs};
    });
  }

  close(): Promise<void> {
    return this.#log.close();
  }
}

function round(ms: number): number {
  return Math.round(ms * 10) / 10;
}
