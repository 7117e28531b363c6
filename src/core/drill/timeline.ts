// The time line of a drill, while it happens and afterwards: per stream, when it was acknowledged and when not.

import type {RunEvent} from '../run-event.ts';
import {type CanaryService, canaryServices, type DrillSpec, type DrillState, type StreamSpec} from './drill.ts';
import type {Attempt} from './measure.ts';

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

// A drill while it happens, folded from the events of its run: what a screen draws, without a clock of its own.

/** How one stream stands at a tick: acknowledgements and failures since the tick before. */
export type StreamTick = {
  readonly id: string;
  readonly acks: number;
  readonly fails: number;
  readonly sinceAckMs: number;
  /** Longest time between two acknowledgements of which the later came since the tick before; absent in old journals. */
  readonly longestMs?: number;
};

export type DrillTick = {readonly at: number; readonly streams: readonly StreamTick[]};

export type LiveDrill = {
  readonly spec: DrillSpec;
  readonly state: DrillState | null;
  /** Milliseconds since the drill began. */
  readonly states: readonly {readonly state: DrillState; readonly at: number}[];
  /** One a second; the newest `keptTicks`. */
  readonly ticks: readonly DrillTick[];
};

/** Ten minutes of a time line. */
export const retainedTicks = 600;

/** null until a run with a drill has begun. */
export function foldDrill(before: LiveDrill | null, event: RunEvent): LiveDrill | null {
  if (event.type === 'run-started') {
    const operation = event.plan.steps.map((step) => step.operation).find((each) => each.kind === 'drill');
    return operation === undefined ? null : {spec: operation.spec, state: null, states: [], ticks: []};
  }
  if (before === null) return null;
  if (event.type === 'drill-state') {
    const {state, elapsedMs} = event;
    return {...before, state, states: [...before.states, {state, at: elapsedMs}]};
  }
  if (event.type === 'drill-tick') {
    const tick = {at: event.elapsedMs, streams: event.streams};
    return {...before, ticks: [...before.ticks, tick].slice(-retainedTicks)};
  }
  return before;
}

// The rows of a drill while it happens: per stream or per service, what each moment was like, and the longest interruption so far.

export type LiveRow = {
  readonly service: CanaryService;
  /** The controller, the address or the master that it goes through; null: several. */
  readonly through: string | null;
  /** null: from both vantages. */
  readonly vantage: StreamSpec['vantage'] | null;
  readonly slices: readonly SliceKind[];
  /** Milliseconds without an acknowledgement, where that is longer than usual; null: it is being acknowledged. */
  readonly silentMs: number | null;
  /** Longest time without one since the fault, where that was an interruption; 0: none. null before the fault. */
  readonly longestMs: number | null;
};

export type LiveMark = {readonly column: number; readonly mark: 'F' | 'R'};

export type LiveTimeline = {
  readonly rows: readonly LiveRow[];
  readonly marks: readonly LiveMark[];
  readonly secondsPerColumn: number;
};

/** A stream that is slower than this was interrupted: three periods, and what a loaded machine takes anyway. */
function patienceOf({periodMs}: StreamSpec): number {
  return Math.max(1_500, 3 * periodMs);
}

/** `columns`: how many moments fit beside each other; older ones are drawn closer together, never left out. */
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
  const marks = marksOf(drill).flatMap(({at, mark}) => (ticks.length === 0 ? [] : [{column: columnOf(at), mark}]));
  const watched = rows.filter(({slices}) => slices.some((kind) => kind !== 'idle'));
  return {rows: by === 'stream' ? watched : serviceRows(watched), marks, secondsPerColumn};
}

function streamRow(drill: LiveDrill, stream: StreamSpec, count: number, columnOf: (at: number) => number): LiveRow {
  const slices: SliceKind[] = Array.from({length: count}, () => 'idle');
  const patience = patienceOf(stream);
  const faultAt = drill.states.find(({state}) => state === 'inject')?.at ?? null;
  let longest = 0;
  let unresponsive: number | null = null;
  let began = false;
  for (const {at, streams} of drill.ticks) {
    const tick = streams.find(({id}) => id === stream.id);
    if (tick === undefined) continue;
    began ||= tick.acks > 0 || tick.fails > 0;
    // One that has never sung is not watched (a firewall between): it has no line of its own.
    if (!began) continue;
    const column = columnOf(at);
    slices[column] = together(slices[column] ?? 'idle', kindOf(tick, patience));
    unresponsive = tick.sinceAckMs > patience ? tick.sinceAckMs : null;
    if (faultAt !== null && at > faultAt)
      longest = Math.max(longest, tick.longestMs ?? 0, Math.min(tick.sinceAckMs, at - faultAt));
  }
  const ended = drill.state === 'verify' || drill.state === 'reported';
  return {
    ...{service: stream.service, through: throughOf(stream), vantage: stream.vantage, slices},
    silentMs: ended ? null : unresponsive,
    longestMs: faultAt === null ? null : longest > Math.max(300, 3 * stream.periodMs) ? Math.round(longest) : 0,
  };
}

function kindOf({acks, fails, sinceAckMs}: StreamTick, patience: number): SliceKind {
  if (acks > 0) return fails > 0 ? 'some' : 'ok';
  return fails > 0 || sinceAckMs > patience ? 'none' : 'ok';
}

function together(one: SliceKind, other: SliceKind): SliceKind {
  if (one === 'idle') return other;
  if (other === 'idle') return one;
  return one === other ? one : 'some';
}

function throughOf({way}: StreamSpec): string {
  switch (way.kind) {
    case 'knock':
    case 'web':
    case 'sql-vip':
      return 'vip';
    case 'redis':
      return 'master';
    default:
      return way.host;
  }
}

/** All streams of a service as one: its worst figures. */
function serviceRows(rows: readonly LiveRow[]): readonly LiveRow[] {
  return [...Map.groupBy(rows, ({service}) => service)].map(([service, list]): LiveRow => {
    const [first] = list;
    const silences = list.flatMap(({silentMs}) => (silentMs === null ? [] : [silentMs]));
    const gaps = list.flatMap(({longestMs}) => (longestMs === null ? [] : [longestMs]));
    return {
      ...{service, through: null, vantage: null},
      slices: (first?.slices ?? []).map((_, index) =>
        list.reduce<SliceKind>((kind, row) => together(kind, row.slices[index] ?? 'idle'), 'idle'),
      ),
      silentMs: silences.length === 0 ? null : Math.max(...silences),
      longestMs: gaps.length === 0 ? null : Math.max(...gaps),
    };
  });
}

function marksOf({states}: LiveDrill): readonly {readonly at: number; readonly mark: LiveMark['mark']}[] {
  const named = {inject: 'F', restore: 'R'} as const;
  return states.flatMap(({state, at}) => (state === 'inject' || state === 'restore' ? [{at, mark: named[state]}] : []));
}
