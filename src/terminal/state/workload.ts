// What the open pages for jobs and nodes have read. Slurm is queried only for the page on top, and a result is dropped
// when its page closes.

import type {WorkloadQuery} from '../../base/core/workload.ts';
import type {ConsoleEvent} from './console-event.ts';
import {type ConsoleState, topLayer, type WorkloadReading} from './console-state.ts';
import type {Layer} from './layers.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';

export function queryOf(layer: Layer): WorkloadQuery | null {
  switch (layer.kind) {
    case 'jobs':
      return {kind: 'jobs', days: layer.days};
    case 'job':
      return {kind: 'job', id: layer.id};
    case 'nodes':
      return {kind: 'nodes'};
    case 'slurm-table':
      return {kind: 'table', topic: layer.topic};
    default:
      return null;
  }
}

export function queryKey(query: WorkloadQuery | null): string {
  return JSON.stringify(query);
}

export function readingFor({workload}: ConsoleState, layer: Layer): WorkloadReading {
  return workload[queryKey(queryOf(layer))] ?? {last: null, error: null};
}

export function receiveWorkload(
  state: ConsoleState,
  event: Extract<ConsoleEvent, {type: 'workload-read' | 'workload-failed'}>,
): ConsoleState {
  const key = queryKey(event.query);
  if (!state.layers.some((layer) => queryKey(queryOf(layer)) === key)) return state;
  const reading: WorkloadReading =
    event.type === 'workload-read'
      ? {last: {data: event.data, at: event.at}, error: null}
      : {last: state.workload[key]?.last ?? null, error: event.error};
  return {...state, workload: {...state.workload, [key]: reading}};
}

/** Starts, changes or stops the polling when another layer comes to the top. */
export function followShownWorkload(before: ConsoleState, after: ConsoleState): Reduction {
  if (before.layers === after.layers) return withoutEffects(after);
  const open = new Set(after.layers.map((layer) => queryKey(queryOf(layer))));
  const kept = Object.entries(after.workload).filter(([key]) => open.has(key));
  const state =
    kept.length === Object.keys(after.workload).length ? after : {...after, workload: Object.fromEntries(kept)};
  const query = queryOf(topLayer(state));
  if (queryKey(query) === queryKey(queryOf(topLayer(before)))) return withoutEffects(state);
  return withEffect(state, {
    type: 'follow-workload',
    query,
    isUrgent: readingFor(state, topLayer(state)).last === null,
  });
}
