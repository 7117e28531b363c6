// An action can need evidence before it can be planned. It stays pending while a run collects the evidence, and is then
// planned again automatically.

import type {RunResult} from '../../base/core/run-event.ts';
import {type ConsoleState, notify, topLayer} from './console-state.ts';
import type {PlanLayer} from './layers.ts';
import {requestPlan} from './reduce-plan.ts';
import {type Reduction, withoutEffects} from './reduction.ts';
import type {ActionPlan} from './summaries.ts';

/** Limits how often an action can ask for more evidence, as on the command line. */
const maxEvidenceRounds = 4;

/** Called when a plan starts. If the plan only collects evidence, remembers the action that needs it. */
export function rememberPendingAction(state: ConsoleState, layer: PlanLayer, {result}: ActionPlan): ConsoleState {
  if (result.kind !== 'needs-evidence') return {...state, question: null};
  const {request, ticket, round} = layer;
  return {...state, question: {request, ticket, runId: null, round: round + 1}};
}

export function withEvidenceRun(state: ConsoleState, ticket: number, runId: string): ConsoleState {
  const {question} = state;
  return question?.ticket === ticket ? {...state, question: {...question, runId}} : state;
}

/** Called when a run finishes. If it collected evidence and its page is still open, plans the action again. */
export function replanAfterEvidence(state: ConsoleState, runId: string, result: RunResult): Reduction {
  const {question} = state;
  if (question?.runId !== runId) return withoutEffects(state);
  const closed: ConsoleState = {...state, question: null};
  const {action} = question.request;
  if (result !== 'done') return withoutEffects(notify(closed, 'notice.evidence-failed', {action}));
  if (question.round >= maxEvidenceRounds) return withoutEffects(notify(closed, 'notice.evidence-rounds', {action}));
  const top = topLayer(closed);
  const isRunShown = (top.kind === 'run' || top.kind === 'step' || top.kind === 'drill') && top.runId === runId;
  if (!isRunShown) return withoutEffects(notify(closed, 'notice.evidence-ready', {action}));
  return requestPlan(notify(closed, 'notice.evidence-asked', {action}), question.request, question.round);
}
