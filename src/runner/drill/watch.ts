// Everything that the canaries of both vantages said, in memory for judging and in an append-only file for whoever doubts it.

import {closeSync, fdatasyncSync, openSync, writeSync} from 'node:fs';
import type {DrillSpec, StreamSpec} from '../../core/drill/drill.ts';
import {type Attempt, isStable} from '../../core/drill/measure.ts';
import type {StreamTick} from '../../core/drill/timeline.ts';
import {HpchaError} from '../../core/error.ts';
import {t} from '../../text/phrases.ts';
import type {DrillDeps} from './drill-deps.ts';
import {pause, type Recorded} from './stream.ts';

/** Ten streams at ten a second for twenty minutes; what is more is dropped and said. */
const mostAttempts = 150_000;

export class Watch {
  /** performance.now() at the drill's begin: moment 0 of every time in the report. */
  readonly zero = performance.now();
  readonly streams: readonly StreamSpec[];
  readonly attempts: Attempt[] = [];
  readonly #byStream = new Map<string, Attempt[]>();
  readonly #file: number;
  #ticked = new Map<string, number>();
  dropped = 0;

  constructor(streams: readonly StreamSpec[], path: string) {
    this.streams = streams;
    for (const {id} of streams) this.#byStream.set(id, []);
    this.#file = openSync(path, 'ax', 0o600);
  }

  now(): number {
    return performance.now() - this.zero;
  }

  /** Times of `recorded` are on this process's clock, or were brought to it. Written before the canary goes on; synced once a second. */
  record(stream: string, recorded: Recorded): void {
    if (this.attempts.length >= mostAttempts) {
      this.dropped += 1;
      return;
    }
    const {seq, from, to, result, why} = recorded;
    const attempt: Attempt = {
      ...{stream, seq, from: round(from - this.zero), to: round(to - this.zero), result},
      ...(why === undefined ? {} : {why}),
    };
    writeSync(this.#file, `${JSON.stringify(attempt)}\n`);
    this.attempts.push(attempt);
    this.#byStream.get(stream)?.push(attempt);
  }

  of(stream: string): readonly Attempt[] {
    return this.#byStream.get(stream) ?? [];
  }

  acked(stream: string): number {
    return this.of(stream).filter(({result}) => result === 'ok').length;
  }

  /** Every stream has come to rest: ten or more acknowledgements in a row over five seconds, until now. */
  unstable(streams: readonly StreamSpec[]): readonly string[] {
    return streams.filter(({id, periodMs}) => !isStable(this.of(id), this.now(), periodMs)).map(({id}) => id);
  }

  /** What each stream did since the last tick; also puts the file on disk. */
  tick(): readonly StreamTick[] {
    fdatasyncSync(this.#file);
    const now = this.now();
    return this.streams.map(({id}) => {
      const all = this.of(id);
      const before = this.#ticked.get(id) ?? 0;
      const fresh = all.slice(before);
      this.#ticked.set(id, all.length);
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

  close(): void {
    fdatasyncSync(this.#file);
    closeSync(this.#file);
  }
}

function round(ms: number): number {
  return Math.round(ms * 10) / 10;
}

// Which canaries are listened to, and whether they are steady: before a fault all of them must be, or nothing is broken.

/** After so long without a single acknowledgement a canary among others of its service is left out; after the other, nothing is begun. */
const patienceMs = {mute: 20_000, most: 45_000, mostInLab: 150_000} as const;

export class Steady {
  readonly #spec: DrillSpec;
  readonly #watch: Watch;
  readonly #deps: DrillDeps;
  /** Streams that never sang, where others sing for the same service: a firewall between, not a fault. */
  #mute: ReadonlySet<string> = new Set();
  #both = false;

  constructor(spec: DrillSpec, watch: Watch, deps: DrillDeps) {
    this.#spec = spec;
    this.#watch = watch;
    this.#deps = deps;
  }

  /** The second vantage watches too. */
  withController(): void {
    this.#both = true;
  }

  get streams(): readonly StreamSpec[] {
    return this.#spec.streams.filter(({id, vantage}) => (vantage === 'console' || this.#both) && !this.#mute.has(id));
  }

  get isSteady(): boolean {
    return this.#watch.unstable(this.streams).length === 0;
  }

  /** Resolves when every stream has come to rest: a canary that does not sing says nothing later. Rejects with `refused`. */
  async baseline(refuseToGoOn: () => void, signal: AbortSignal): Promise<void> {
    const {baselineMs} = this.#spec.waits;
    const begun = this.#watch.now();
    for (;;) {
      await pause(250, signal);
      refuseToGoOn();
      const since = this.#watch.now() - begun;
      const open = this.#watch.unstable(this.streams);
      if (since >= baselineMs && open.length === 0) return;
      if (since >= baselineMs + patienceMs.mute) this.#muteSilent(open);
      // All machines of a lab are one machine, which may have other work.
      if (since < baselineMs + (this.#deps.support.config.lab ? patienceMs.mostInLab : patienceMs.most)) continue;
      const what = t('no fault was injected, because these canaries were not stable during the baseline: {canaries}', {
        canaries: open.join(', '),
      });
      const hint = 'hpcha-tui status; hpcha-tui test --all';
      throw new HpchaError({code: 'refused', where: this.#spec.drill, what, hint});
    }
  }

  #muteSilent(open: readonly string[]): void {
    const watched = this.streams;
    const unresponsive = watched.filter(({id, service}) => {
      const others = watched.filter((each) => each.service === service && each.id !== id && !open.includes(each.id));
      return this.#watch.acked(id) === 0 && others.length > 0;
    });
    if (unresponsive.length === 0) return;
    this.#mute = new Set([...this.#mute, ...unresponsive.map(({id}) => id)]);
    this.#deps.progress(
      t('these canaries never reached their service and are left out: {canaries}', {
        canaries: [...this.#mute].join(', '),
      }),
    );
  }
}
