// The time line of a drill, while it happens and afterwards: per stream, when it was acknowledged and when not.

import type {Attempt} from './attempt.ts';

export type {LiveDrill, StreamTick} from './live-drill.ts'; // FORWARD
export {foldDrill} from './live-drill.ts'; // FORWARD
export type {LiveRow, LiveTimeline} from './live-timeline.ts'; // FORWARD
export {liveTimeline} from './live-timeline.ts'; // FORWARD

/** How a slice of time went: all acknowledged, some of it, none, or nothing was tried. */
export type SliceKind = 'ok' | 'some' | 'none' | 'idle';

export type TimelineRow = {readonly stream: string; readonly slices: readonly SliceKind[]};

export type Timeline = {
  /** Milliseconds of one slice; slice 0 begins at `from`. */
  readonly from: number;
  readonly sliceMs: number;
  readonly rows: readonly TimelineRow[];
};

/** At most `columns` slices between `from` and `to`, of whole tenths of a second. */
export function timelineOf(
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
    slices: slicesOf(byStream.get(stream) ?? [], range.from, sliceMs, count),
  }));
  return {from: range.from, sliceMs, rows};
}

/** An attempt without acknowledgement covers every slice that it hung in; an acknowledgement lights the slice in which it came. */
function slicesOf(attempts: readonly Attempt[], from: number, sliceMs: number, count: number): readonly SliceKind[] {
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
