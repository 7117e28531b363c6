// Confirming a plan: `y` for a safe plan, the target's name for a disruptive one, and the cluster's name with a reason
// for a destructive one. This is the only place where the console starts a run.

import type {Plan} from '../../base/core/plan.ts';
import type {Instant} from '../../base/core/reading.ts';
import {type ConsoleState, notify, popLayer, pushLayer, replaceTop, topLayer} from './console-state.ts';
import {atStart, type ConfirmLayer, type PlanLayer} from './layers.ts';
import {rememberPendingAction} from './reduce-evidence.ts';
import {notifyNeedsOperateMode} from './reduce-mode.ts';
import {planOf, withPlanStatus} from './reduce-plan.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';
import type {ActionPlan} from './summaries.ts';

/** The name that confirms this plan: its target, or the cluster if the plan is destructive. */
export function nameToType(state: ConsoleState, plan: Plan): string {
  return plan.danger === 'destructive' ? state.summary.cluster : plan.target;
}

export function otherField(layer: ConfirmLayer, danger: Plan['danger']): ConfirmLayer {
  if (danger !== 'destructive') return layer;
  return {...layer, field: layer.field === 'name' ? 'reason' : 'name'};
}

/** Sets the text of the focused field. */
export function withField(layer: ConfirmLayer, text: string): ConfirmLayer {
  return {...layer, [layer.field]: text, fault: null};
}

/** Returns the reason if the confirmation is complete, and otherwise the layer with the invalid field marked. */
export function checkConfirmation(
  state: ConsoleState,
  layer: ConfirmLayer,
  plan: Plan,
):
  | {readonly confirmed: true; readonly reason: string | null}
  | {readonly confirmed: false; readonly layer: ConfirmLayer} {
  if (layer.name !== nameToType(state, plan)) {
    return {confirmed: false, layer: {...layer, field: 'name', fault: 'name'}};
  }
  const reason = layer.reason.trim();
  if (plan.danger === 'destructive' && reason === '') {
    return {confirmed: false, layer: {...layer, field: 'reason', fault: 'reason'}};
  }
  return {confirmed: true, reason: reason === '' ? null : reason};
}

/** The plan layer below the confirmation dialog. */
export function planBeneath(state: ConsoleState): PlanLayer | undefined {
  return state.layers.findLast((layer) => layer.kind === 'plan');
}

export function closeConfirmation(state: ConsoleState): ConsoleState {
  return topLayer(state).kind === 'confirm' ? popLayer(state) : state;
}

/** Longer than the delay before a held key repeats (660 ms in X.org), and too short to read a plan. */
const minReadingTimeMs = 700;

/**
 * Handles `y` on a plan. A safe plan starts, and any other opens the confirmation dialog. Nothing starts in watch mode.
 *
 * `yesBefore` is the time of the previous `y`. It prevents a held or bouncing key, or one pressed while the plan was
 * still loading, from confirming the plan.
 */
export function acceptPlan(state: ConsoleState, layer: PlanLayer, yesBefore: Instant | null): Reduction {
  if (layer.status.kind !== 'planned') return withoutEffects(state);
  const plan = planOf(layer.status.plan.result);
  if (plan === null) return withoutEffects(state);
  if (state.mode.kind === 'watch') return withoutEffects(notifyNeedsOperateMode(state));
  const unread = state.now - Math.max(layer.status.since, yesBefore ?? 0) < minReadingTimeMs;
  if (plan.danger === 'safe' && unread) return withoutEffects(notify(state, 'notice.unread'));
  if (plan.danger === 'safe') return startRun(state, layer, layer.status.plan, plan, null);
  return withoutEffects(
    pushLayer(state, {kind: 'confirm', cursor: atStart, field: 'name', name: '', reason: '', fault: null}),
  );
}

/** Handles Enter in the confirmation dialog. */
export function submitConfirmation(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  const beneath = planBeneath(state);
  if (layer.kind !== 'confirm' || beneath?.status.kind !== 'planned' || state.mode.kind !== 'operate') {
    return withoutEffects(state);
  }
  const plan = planOf(beneath.status.plan.result);
  if (plan === null) return withoutEffects(state);
  const verdict = checkConfirmation(state, layer, plan);
  if (!verdict.confirmed) return withoutEffects(replaceTop(state, verdict.layer));
  return startRun(closeConfirmation(state), beneath, beneath.status.plan, plan, verdict.reason);
}

function startRun(
  state: ConsoleState,
  layer: PlanLayer,
  actionPlan: ActionPlan,
  plan: Plan,
  reason: string | null,
): Reduction {
  const following = rememberPendingAction(state, layer, actionPlan);
  const starting = withPlanStatus(following, layer.ticket, {kind: 'starting', plan: actionPlan});
  return withEffect(starting, {type: 'start-run', ticket: layer.ticket, plan, reason});
}
