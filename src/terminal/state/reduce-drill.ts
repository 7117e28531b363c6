// Opens the page of a drill.

import {type ConsoleState, notify, pushLayer, topLayer} from './console-state.ts';
import {atStart} from './layers.ts';
import {openRun} from './reduce-run.ts';
import {type Reduction, withoutEffects} from './reduction.ts';
import type {RunSummary} from './summaries.ts';

/** The title of a drill's plan (src/actions/drill.ts). The list of runs has nothing else that identifies a drill. */
const drillTitle = /^drill D\d+/;

/**
 * Opens the followed drill, or else the latest one. In that case its run log is followed first, and `showDrill` opens
 * the drill page.
 */
export function openDrill(state: ConsoleState): Reduction {
  const {run} = state;
  const newest = newestDrill(state.runs ?? []);
  if (topLayer(state).kind === 'drill') return withoutEffects(state);
  if (run?.drill != null && (newest === undefined || newest.state !== 'running' || newest.runId === run.runId)) {
    return withoutEffects(pushLayer(state, {kind: 'drill', cursor: atStart, runId: run.runId}));
  }
  return newest === undefined ? withoutEffects(notify(state, 'notice.no-drill')) : openRun(state, newest.runId);
}

/** Opens the drill page once the followed run turns out to be a drill. Esc then leads to the steps of the run. */
export function showDrill(state: ConsoleState, runId: string): ConsoleState {
  const layer = topLayer(state);
  const isFollowed = layer.kind === 'run' && layer.runId === runId && layer.follow;
  return isFollowed && state.run?.drill != null ? pushLayer(state, {kind: 'drill', cursor: atStart, runId}) : state;
}

function newestDrill(runs: readonly RunSummary[]): RunSummary | undefined {
  const drills = runs.filter(({title}) => drillTitle.test(String(title))).toSorted((a, b) => b.startedAt - a.startedAt);
  return drills.find(({state}) => state === 'running') ?? drills[0];
}
