// The state of a running drill, derived from the events of its run. It needs no clock, so a replay gives the same
// state.

import type {RunEvent, StreamTick} from '../run-event.ts';
import type {DrillSpec, DrillState} from './drill.ts';

export type DrillTick = {readonly at: number; readonly streams: readonly StreamTick[]};

export type LiveDrill = {
  readonly spec: DrillSpec;
  readonly state: DrillState | null;
  /** `at` is in milliseconds since the start of the drill. */
  readonly states: readonly {readonly state: DrillState; readonly at: number}[];
  /** One tick per second. Only the latest `retainedTicks` are kept. */
  readonly ticks: readonly DrillTick[];
};

/** Ten minutes of ticks. */
export const retainedTicks = 600;

/** Applies one event. The result is null until a run that contains a drill has started. */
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
