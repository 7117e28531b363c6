// Computes a stream's interruptions, recovery time and error counts from its attempts.

import type {Attempt} from './attempt.ts';

export type Interval = {readonly from: number; readonly to: number};

/** The key moments of a drill, on the same clock as its attempts. A moment is null if the drill did not reach it. */
export type DrillMoments = {
  readonly injectAt: number | null;
  readonly restoreAt: number | null;
  readonly greenAt: number | null;
  readonly endAt: number;
};

export type StreamMeasure = {
  readonly acked: number;
  readonly failed: number;
  readonly indeterminate: number;
  /** The recovery time. It is 0 if the stream was not interrupted, and null if it did not answer at the end. */
  readonly rtoMs: number | null;
  /** The longest time between two acknowledgements after the fault. */
  readonly longestGapMs: number;
  readonly unavailableMs: number;
  /** The interruptions that began while the fault was active. */
  readonly interruptions: readonly Interval[];
  /** The interruptions after the fault was undone, which a returning node can cause. */
  readonly failbacks: readonly Interval[];
  readonly errors: Readonly<Record<string, number>>;
};

/** A stream is stable after this many consecutive successes over this length of time. */
const stabilityThreshold = {acks: 10, spanMs: 5_000};
/** Shorter gaps can be caused by the measuring host and are not counted against the cluster. */
const minInterruptionMs = 300;

/**
 * The recovery time runs from the fault to the first acknowledgement of the first stable period after the interruption.
 * Only the times of acknowledgements count, so an attempt that hangs and then succeeds is an interruption too.
 * `knownOutages` are times at which the stream cannot have worked. They count however irregular its baseline was.
 */
export function measureStream(
  attempts: readonly Attempt[],
  periodMs: number,
  moments: DrillMoments,
  knownOutages: readonly Interval[] = [],
): StreamMeasure {
  const ordered = attempts.toSorted((a, b) => a.to - b.to);
  const {injectAt} = moments;
  const counts = {
    acked: ordered.filter(({result}) => result === 'ok').length,
    failed: ordered.filter(({result}) => result === 'fail').length,
    indeterminate: ordered.filter(({result}) => result === 'info').length,
    errors: countErrors(ordered),
  };
  if (injectAt === null) {
    return {...counts, rtoMs: 0, longestGapMs: 0, unavailableMs: 0, interruptions: [], failbacks: []};
  }
  const gaps = gapsAfter(ordered, injectAt, moments.endAt);
  const limit = interruptionLimit(ordered, injectAt, periodMs);
  const failures = [...failureTimes(ordered, injectAt), ...knownOutages.map(({from, to}) => (from + to) / 2)];
  const hasFailure = ({from, to}: Interval): boolean => failures.some((at) => at >= from && at < to);
  const interruptions = gaps.filter((gap) => durationMs(gap) > limit || hasFailure(gap));
  const until = moments.restoreAt ?? moments.endAt;
  const during = interruptions.filter(({from}) => from < until);
  const failbacks = interruptions.filter(({from}) => from >= until);
  // The end of the drill cuts off the last attempts, so only a long silence shows that the service has stopped answering.
  const silenceLimitMs = Math.max(stabilityThreshold.spanMs, 2 * freshnessMs(periodMs));
  const hasStoppedAnswering = failbacks.some((gap) => gap.to >= moments.endAt && durationMs(gap) > silenceLimitMs);
  return {
    ...counts,
    rtoMs: hasStoppedAnswering ? null : recoveryTimeMs(ordered, during, injectAt, moments.endAt),
    longestGapMs: Math.round(Math.max(0, ...gaps.map(durationMs))),
    unavailableMs: Math.round(during.reduce((sum, gap) => sum + durationMs(gap), 0)),
    interruptions: during.map(rounded),
    failbacks: failbacks.map(rounded),
  };
}

/**
 * The gaps between consecutive acknowledgements. The first starts at the fault, and the last ends with the measurement.
 */
function gapsAfter(ordered: readonly Attempt[], injectAt: number, endAt: number): readonly Interval[] {
  const acks = ordered.filter(({result, to}) => result === 'ok' && to > injectAt && to <= endAt).map(({to}) => to);
  const points = [injectAt, ...acks, endAt];
  return points.slice(1).map((to, index) => ({from: points[index] ?? injectAt, to}));
}

/**
 * A gap is an interruption if it exceeds both three periods plus the 98th percentile of the baseline latency, and 1.5
 * times the longest gap before the fault.
 */
function interruptionLimit(ordered: readonly Attempt[], injectAt: number, periodMs: number): number {
  const before = ordered.filter(({result, to}) => result === 'ok' && to <= injectAt);
  const latencies = before.map(({from, to}) => to - from).sort((a, b) => a - b);
  const slow = latencies[Math.floor(latencies.length * 0.98)] ?? 0;
  const pauses = before.slice(1).map(({to}, index) => to - (before[index]?.to ?? to));
  return Math.max(minInterruptionMs, 3 * periodMs + slow, 1.5 * Math.max(0, ...pauses));
}

/**
 * A failed attempt counts from its start, or from the fault if that is later. Attempts can overlap, so it may reach its
 * timeout long after the service has recovered.
 */
function failureTimes(attempts: readonly Attempt[], injectAt: number): readonly number[] {
  return attempts.filter(({result, to}) => result !== 'ok' && to > injectAt).map(({from}) => Math.max(from, injectAt));
}

/**
 * An interruption can begin after a stable period, for example when the VIP moves only after its check has failed three
 * times. The recovery time is then the length of the longest interruption, not the time since the fault.
 */
function recoveryTimeMs(
  ordered: readonly Attempt[],
  during: readonly Interval[],
  injectAt: number,
  endAt: number,
): number | null {
  const [first, ...rest] = during;
  if (first === undefined) return 0;
  if (during.some(({to}) => to >= endAt)) return null;
  if (isStablePeriod(ordered, injectAt, first.from)) return Math.round(Math.max(...during.map(durationMs)));
  let last = first;
  for (const next of rest) {
    if (isStablePeriod(ordered, last.to, next.from)) break;
    last = next;
  }
  return Math.round(last.to - injectAt);
}

function isStablePeriod(ordered: readonly Attempt[], from: number, to: number): boolean {
  const acks = ordered.filter((each) => each.result === 'ok' && each.to >= from && each.to <= to).length;
  return acks >= stabilityThreshold.acks && to - from >= stabilityThreshold.spanMs;
}

function countErrors(ordered: readonly Attempt[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const {result, why} of ordered) if (result !== 'ok') counts[why ?? 'other'] = (counts[why ?? 'other'] ?? 0) + 1;
  return counts;
}

function freshnessMs(periodMs: number): number {
  return Math.max(1_500, 3 * periodMs);
}

/** Whether an attempt has just been acknowledged. */
export function isAnswering(attempts: readonly Attempt[], now: number, periodMs: number): boolean {
  const newest = attempts.findLast(({result}) => result === 'ok');
  return newest !== undefined && now - newest.to <= freshnessMs(periodMs);
}

/** Whether the latest attempts, up to now, are at least ten consecutive successes over five seconds. */
export function isStable(attempts: readonly Attempt[], now: number, periodMs: number): boolean {
  const run: Attempt[] = [];
  for (const attempt of attempts.toReversed()) {
    if (attempt.result !== 'ok') break;
    run.push(attempt);
    if (run.length > 600) break;
  }
  const newest = run[0];
  if (newest === undefined || now - newest.to > freshnessMs(periodMs)) return false;
  const limit = Math.max(minInterruptionMs, 4 * periodMs);
  let stableCount = 1;
  while (stableCount < run.length && (run[stableCount - 1]?.to ?? 0) - (run[stableCount]?.to ?? 0) <= limit)
    stableCount += 1;
  const oldest = run[stableCount - 1] ?? newest;
  return stableCount >= stabilityThreshold.acks && newest.to - oldest.to >= stabilityThreshold.spanMs - 2 * periodMs;
}

export function durationMs({from, to}: Interval): number {
  return to - from;
}

function rounded({from, to}: Interval): Interval {
  return {from: Math.round(from), to: Math.round(to)};
}
