// The timeline in a drill's report, which shows for each stream when its attempts were acknowledged.

import type {Attempt} from './attempt.ts';

/**
 * The attempts in one time slice were all acknowledged, partly acknowledged or not acknowledged, or there were none.
 */
export type SliceKind = 'ok' | 'some' | 'none' | 'idle';

export type TimelineRow = {readonly stream: string; readonly slices: readonly SliceKind[]};

export type Timeline = {
  /** Slice 0 begins at `from`. Both values are in milliseconds. */
  readonly from: number;
  readonly sliceMs: number;
  readonly rows: readonly TimelineRow[];
};

/** Divides the range into at most `columns` slices, each a multiple of 100 ms. */
export function buildTimeline(
  streams: readonly string[],
  attempts: readonly Attempt[],
  range: {readonly from: number; readonly to: number},
  columns: number,
): Timeline {
  const sliceMs = Math.max(100, Math.ceil((range.to - range.from) / columns / 100) * 100);
  const count = Math.max(1, Math.ceil((range.to - range.from) / sliceMs));
  const byStream = Map.groupBy(attempts, ({stream}) => stream);
  const rows = streams.map((stream) => ({
    stream,
    slices: buildSlices(byStream.get(stream) ?? [], range.from, sliceMs, count),
  }));
  return {from: range.from, sliceMs, rows};
}

/**
 * An attempt marks every slice in which it hung as bad. An acknowledgement marks the slice in which it arrived as good.
 */
function buildSlices(attempts: readonly Attempt[], from: number, sliceMs: number, count: number): readonly SliceKind[] {
  const good = new Set<number>();
  const bad = new Set<number>();
  for (const attempt of attempts) {
    const first = Math.max(0, Math.floor((attempt.from - from) / sliceMs));
    const last = Math.min(count - 1, Math.floor((attempt.to - from) / sliceMs));
    if (attempt.result === 'ok') {
      if (last >= 0) good.add(last);
      for (let slice = first; slice < last; slice += 1) if (attempt.to - attempt.from > 300) bad.add(slice);
    } else for (let slice = first; slice <= last; slice += 1) bad.add(slice);
  }
  return Array.from({length: count}, (_, slice) =>
    good.has(slice) ? (bad.has(slice) ? 'some' : 'ok') : bad.has(slice) ? 'none' : 'idle',
  );
}
