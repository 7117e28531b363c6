// The console's state and keys during a replay: the position in the recording, and the cluster at that time.

import type {CommandId} from '../../base/core/command.ts';
import type {ConsoleState, ReplayView} from './console-state.ts';
import {type Reduction, replayControls, withEffect, withoutEffects} from './reduction.ts';
import {emptyRunView} from './run-view.ts';

/** The parts of the state that describe the cluster, as opposed to the viewer's navigation. */
const clusterStateKeys = [
  'judgement',
  'snapshot',
  'calm',
  'series',
  'lastLabels',
  'feed',
  'incidents',
  'runs',
  'unheard',
  'now',
  'zoneOffsetMinutes',
] as const satisfies readonly (keyof ConsoleState)[];

export type ReplayWorld = Pick<ConsoleState, (typeof clusterStateKeys)[number]>;

export function worldOf(state: ConsoleState): ReplayWorld {
  const {judgement, snapshot, calm, series, lastLabels, feed, incidents, runs, unheard, now, zoneOffsetMinutes} = state;
  return {judgement, snapshot, calm, series, lastLabels, feed, incidents, runs, unheard, now, zoneOffsetMinutes};
}

/**
 * Moves to another time in the recording and keeps the open pages. After a rewind, an open run is replayed from its
 * start.
 */
export function replayed(state: ConsoleState, view: ReplayView, world: ReplayWorld, rewound: boolean): ConsoleState {
  const run = rewound && state.run !== null ? emptyRunView(state.run.runId) : state.run;
  return {...state, ...world, run, replay: view};
}

/** Handles the replay keys, which do nothing outside a replay, and the key that saves the screen. */
export function reduceReplay(state: ConsoleState, id: CommandId): Reduction | undefined {
  if (id === 'save-ticket') return withEffect(state, {type: 'save-ticket'});
  const control = replayControls.find((one) => `replay-${one}` === id);
  if (control === undefined) return undefined;
  return state.replay === null ? withoutEffects(state) : withEffect(state, {type: 'replay', control});
}
