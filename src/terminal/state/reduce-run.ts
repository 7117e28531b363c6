// Opening, following, cancelling and undoing a run.

import type {ReadError} from '../../base/core/reading.ts';
import {type ConsoleState, dropLayers, notify, pushLayer, topLayer} from './console-state.ts';
import {atStart, type LayerOf} from './layers.ts';
import {withEvidenceRun} from './reduce-evidence.ts';
import {notifyNeedsOperateMode} from './reduce-mode.ts';
import {requestPlan, withPlanStatus} from './reduce-plan.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';
import {emptyRunView, isInProgress} from './run-view.ts';
import type {RunSummary} from './summaries.ts';

const planDialogs: ReadonlySet<string> = new Set([
  'actions',
  'choose',
  'field',
  'phases',
  'plan',
  'plan-step',
  'confirm',
]);

/** Called when the Runner has accepted the plan. Closes its dialogs and opens the run page. */
export function runAccepted(state: ConsoleState, ticket: number, runId: string): Reduction {
  const watched = topLayer(state);
  const stillThere = watched.kind === 'plan' && watched.ticket === ticket;
  const known = withEvidenceRun(state, ticket, runId);
  // A selection that stayed would silently be the target of the next action too.
  const layers = known.layers.map((layer) => ('marked' in layer ? {...layer, marked: new Set<string>()} : layer));
  const closed = dropLayers({...known, layers}, (layer) => planDialogs.has(layer.kind));
  return stillThere ? openRun(closed, runId) : attach(known, runId);
}

export function runDeclined(state: ConsoleState, ticket: number, error: ReadError): ConsoleState {
  return withPlanStatus(state, ticket, {kind: 'failed', error});
}

/** Opens the run page and follows the run log. */
export function openRun(state: ConsoleState, runId: string): Reduction {
  return attach(pushLayer(state, {kind: 'run', cursor: atStart, runId, follow: true}), runId);
}

/**
 * When the page of another run returns to the top, follows that run again. Otherwise the page would show, and act on,
 * the run that was followed last.
 */
export function followShownRun(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  const isOfRun = layer.kind === 'run' || layer.kind === 'drill' || layer.kind === 'step' || layer.kind === 'commands';
  return isOfRun && state.run?.runId !== layer.runId ? attach(state, layer.runId) : withoutEffects(state);
}

/** Follows a run log. Only one run is followed at a time, and detaching from a run does not affect it. */
function attach(state: ConsoleState, runId: string): Reduction {
  if (state.run?.runId === runId && state.run.fault === null) return withoutEffects(state);
  return withEffect({...state, run: emptyRunView(runId)}, {type: 'attach-run', runId});
}

/** Requests the rollback plan of the displayed run. It needs confirmation like any other plan. */
export function undoRun(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'run' && layer.kind !== 'step' && layer.kind !== 'commands') return withoutEffects(state);
  if (isShownRunInProgress(state, layer.runId)) return withoutEffects(notify(state, 'notice.undo-later'));
  return requestPlan(state, {action: 'undo', input: {run: layer.runId}, overrides: []});
}

/** The followed run may differ from the run on the page, so the IDs are compared. */
function isShownRunInProgress({run}: ConsoleState, runId: string): boolean {
  return run !== null && run.runId === runId && isInProgress(run);
}

export function followed(state: ConsoleState, layer: LayerOf<'run'>): LayerOf<'run'> {
  const running = Object.entries(state.run?.steps ?? {}).findLast(([, step]) => step.state === 'running');
  const item = running === undefined ? layer.cursor.item : `step:${running[0]}`;
  return {...layer, follow: true, cursor: {...layer.cursor, item}};
}

export function askToCancel(state: ConsoleState): ConsoleState {
  const layer = topLayer(state);
  if ((layer.kind !== 'run' && layer.kind !== 'drill') || !isShownRunInProgress(state, layer.runId)) return state;
  if (state.mode.kind === 'watch') return notifyNeedsOperateMode(state);
  return pushLayer(state, {kind: 'cancel', cursor: atStart, runId: layer.runId});
}

/** An older orphaned run is only listed in the history, and is not announced at every start. */
const orphanNoticeMaxAgeMs = 24 * 60 * 60 * 1000;

/** When the console opens, offers to follow a run in progress, or announces a recent one whose Runner died. */
export function announceEarlierRun(state: ConsoleState, runs: readonly RunSummary[]): ConsoleState {
  const newest = [...runs].sort((a, b) => b.startedAt - a.startedAt);
  const running = newest.find((run) => run.state === 'running');
  const canOpenDialog = topLayer(state).kind === 'overview' && state.prompt === null && state.replay === null;
  if (running !== undefined) {
    return canOpenDialog ? pushLayer(state, {kind: 'attach', cursor: atStart, runId: running.runId}) : state;
  }
  const orphaned = newest.find((run) => run.state === 'orphaned' && state.now - run.startedAt < orphanNoticeMaxAgeMs);
  return orphaned === undefined ? state : notify(state, 'notice.orphaned', {run: orphaned.runId});
}
