// The plan dialog: requesting a plan, and receiving its progress and its result.

import type {ActionRequest} from '../../base/core/action-form.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import type {ReadError} from '../../base/core/reading.ts';
import type {ConsoleEvent} from './console-event.ts';
import type {ConsoleState} from './console-state.ts';
import {pushLayer} from './console-state.ts';
import {atStart, type PlanLayer, type PlanStatus} from './layers.ts';
import {type Reduction, withEffect} from './reduction.ts';
import type {PlanStage} from './summaries.ts';

/** The plan to run, or null for a refusal. */
export function planOf(result: PlanResult): Plan | null {
  return result.kind === 'refusal' ? null : result.plan;
}

/** `round` counts how often evidence has already been collected for this request. */
export function requestPlan(state: ConsoleState, request: ActionRequest, round = 0): Reduction {
  const ticket = state.nextTicket;
  const layer: PlanLayer = {
    kind: 'plan',
    cursor: atStart,
    ticket,
    request,
    status: {kind: 'planning', stage: 'reading', since: state.now},
    round,
    showSame: false,
  };
  return withEffect(pushLayer({...state, nextTicket: ticket + 1}, layer), {type: 'plan-action', ticket, request});
}

type Planned = Extract<ConsoleEvent, {type: 'planned'}>;

export function planArrived(state: ConsoleState, {ticket, plan, at}: Planned): ConsoleState {
  return withPlanStatus(state, ticket, {kind: 'planned', plan, since: at});
}

export function planProgress(state: ConsoleState, ticket: number, stage: PlanStage): ConsoleState {
  const layer = state.layers.find((one) => one.kind === 'plan' && one.ticket === ticket);
  if (layer?.kind !== 'plan' || layer.status.kind !== 'planning') return state;
  return withPlanStatus(state, ticket, {...layer.status, stage});
}

export function planFailed(state: ConsoleState, ticket: number, error: ReadError): ConsoleState {
  return withPlanStatus(state, ticket, {kind: 'failed', error});
}

/** A result for a dialog that has been closed finds no layer with its ticket, and changes nothing. */
export function withPlanStatus(state: ConsoleState, ticket: number, status: PlanStatus): ConsoleState {
  return {
    ...state,
    layers: state.layers.map((layer) =>
      layer.kind === 'plan' && layer.ticket === ticket ? {...layer, status} : layer,
    ),
  };
}
