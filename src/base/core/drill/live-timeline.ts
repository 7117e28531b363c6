// The timeline that the console draws for a running drill: one row per stream or service, with the longest outage so
// far.

import type {StreamTick} from '../run-event.ts';
import {type CanaryService, canaryServices, type StreamSpec} from './drill.ts';
import type {LiveDrill} from './live-drill.ts';
import type {SliceKind} from './timeline.ts';

export type LiveRow = {
  readonly service: CanaryService;
  /**
   * The controller, `vip` or `master` that the stream goes through. It is null for a row that combines several streams.
   */
  readonly through: string | null;
  /** null for a row that combines both observers. */
  readonly vantage: StreamSpec['vantage'] | null;
  readonly slices: readonly SliceKind[];
  /** The time since the last acknowledgement if the stream is interrupted now, and null otherwise. */
  readonly silentMs: number | null;
  /** The longest interruption since the fault. It is 0 if there was none, and null before the fault. */
  readonly longestMs: number | null;
};

export type LiveMark = {readonly column: number; readonly mark: 'F' | 'R'};

export type LiveTimeline = {
  readonly rows: readonly LiveRow[];
  readonly marks: readonly LiveMark[];
  readonly secondsPerColumn: number;
};

/** A longer gap is an interruption. The minimum allows for the delays of a loaded host. */
function interruptionThresholdMs({periodMs}: StreamSpec): number {
  return Math.max(1_500, 3 * periodMs);
}

/** If the drill has more seconds than `columns`, each column covers several seconds, so nothing is left out. */
export function liveTimeline(drill: LiveDrill, columns: number, by: 'stream' | 'service'): LiveTimeline {
  const {ticks} = drill;
  const from = (ticks[0]?.at ?? 0) - 1_000;
  const seconds = Math.max(1, Math.ceil(((ticks.at(-1)?.at ?? 0) - from) / 1_000));
  const secondsPerColumn = Math.max(1, Math.ceil(seconds / Math.max(1, columns)));
  const count = Math.min(columns, Math.ceil(seconds / secondsPerColumn));
  const columnOf = (at: number): number =>
    Math.max(0, Math.min(count - 1, Math.floor((at - from - 1) / 1_000 / secondsPerColumn)));
  const ordered = canaryServices.flatMap((service) => drill.spec.streams.filter((each) => each.service === service));
  const rows = ordered.map((stream) => streamRow(drill, stream, count, columnOf));
  const marks = timelineMarks(drill).flatMap(({at, mark}) =>
    ticks.length === 0 ? [] : [{column: columnOf(at), mark}],
  );
  const watched = rows.filter(({slices}) => slices.some((kind) => kind !== 'idle'));
  return {rows: by === 'stream' ? watched : serviceRows(watched), marks, secondsPerColumn};
}

function streamRow(drill: LiveDrill, stream: StreamSpec, count: number, columnOf: (at: number) => number): LiveRow {
  const slices: SliceKind[] = Array.from({length: count}, () => 'idle');
  const thresholdMs = interruptionThresholdMs(stream);
  const faultAt = drill.states.find(({state}) => state === 'inject')?.at ?? null;
  let longest = 0;
  let currentGapMs: number | null = null;
  let hasStarted = false;
  for (const {at, streams} of drill.ticks) {
    const tick = streams.find(({id}) => id === stream.id);
    if (tick === undefined) continue;
    hasStarted ||= tick.acks > 0 || tick.fails > 0;
    // A stream that has made no attempt yet is not being measured, for example because of a firewall, and gets no row.
    if (!hasStarted) continue;
    const column = columnOf(at);
    slices[column] = mergeSliceKinds(slices[column] ?? 'idle', sliceKindForTick(tick, thresholdMs));
    currentGapMs = tick.sinceAckMs > thresholdMs ? tick.sinceAckMs : null;
    if (faultAt !== null && at > faultAt)
      longest = Math.max(longest, tick.longestMs ?? 0, Math.min(tick.sinceAckMs, at - faultAt));
  }
  const ended = drill.state === 'verify' || drill.state === 'reported';
  return {
    ...{service: stream.service, through: routeLabel(stream), vantage: stream.vantage, slices},
    silentMs: ended ? null : currentGapMs,
    longestMs: faultAt === null ? null : longest > Math.max(300, 3 * stream.periodMs) ? Math.round(longest) : 0,
  };
}

function sliceKindForTick({acks, fails, sinceAckMs}: StreamTick, thresholdMs: number): SliceKind {
  if (acks > 0) return fails > 0 ? 'some' : 'ok';
  return fails > 0 || sinceAckMs > thresholdMs ? 'none' : 'ok';
}

function mergeSliceKinds(one: SliceKind, other: SliceKind): SliceKind {
  if (one === 'idle') return other;
  if (other === 'idle') return one;
  return one === other ? one : 'some';
}

function routeLabel({way}: StreamSpec): string {
  switch (way.kind) {
    case 'knock':
    case 'web':
    case 'ssh':
    case 'sql-vip':
      return 'vip';
    case 'redis':
      return 'master';
    default:
      return way.host;
  }
}

/** Combines all streams of a service into one row with their worst values. */
function serviceRows(rows: readonly LiveRow[]): readonly LiveRow[] {
  return [...Map.groupBy(rows, ({service}) => service)].map(([service, list]): LiveRow => {
    const [first] = list;
    const currentGaps = list.flatMap(({silentMs}) => (silentMs === null ? [] : [silentMs]));
    const gaps = list.flatMap(({longestMs}) => (longestMs === null ? [] : [longestMs]));
    return {
      ...{service, through: null, vantage: null},
      slices: (first?.slices ?? []).map((_, index) =>
        list.reduce<SliceKind>((kind, row) => mergeSliceKinds(kind, row.slices[index] ?? 'idle'), 'idle'),
      ),
      silentMs: currentGaps.length === 0 ? null : Math.max(...currentGaps),
      longestMs: gaps.length === 0 ? null : Math.max(...gaps),
    };
  });
}

function timelineMarks({states}: LiveDrill): readonly {readonly at: number; readonly mark: LiveMark['mark']}[] {
  const named = {inject: 'F', restore: 'R'} as const;
  return states.flatMap(({state, at}) => (state === 'inject' || state === 'restore' ? [{at, mark: named[state]}] : []));
}
