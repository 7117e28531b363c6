// Handles `x`, which starts the fix that a finding suggests.

import type {ActionForm} from '../../base/core/action-form.ts';
import type {Finding} from '../../base/core/finding.ts';
import {isSystemCommand, remedyAction} from '../../base/core/remedy.ts';
import {type ConsoleState, notify, topLayer} from './console-state.ts';
import {openCommandPrompt} from './prompt.ts';
import {actionContext, beginActionWith, isActionDialog} from './reduce-action.ts';
import {openFinding} from './reduce-pages.ts';
import {openPhases} from './reduce-phases.ts';
import {requestPlan} from './reduce-plan.ts';
import {type Reduction, withoutEffects} from './reduction.ts';

/** The first problem of the service, and of the controller, that the cursor points at. Findings are sorted by level. */
export function firstProblemAt(state: ConsoleState, item: string | null): Finding | undefined {
  const {service, host} = actionContext(state, item, undefined);
  return state.judgement?.findings.find(
    (each) =>
      each.level !== 'info' && each.service === service && (host === null || [host, 'cluster'].includes(each.where)),
  );
}

export function planRemedy(state: ConsoleState, finding: Finding | undefined): Reduction {
  if (finding === undefined) return withoutEffects(notify(state, 'notice.select-finding'));
  if (finding.remedy === undefined) return showAdvice(state, finding);
  const {remedy, service, where} = finding;
  if (state.layers.some(({kind}) => isActionDialog(kind)))
    return withoutEffects(notify(state, 'notice.close-plan-first'));
  if (isSystemCommand(remedy))
    return withoutEffects(notify(state, 'notice.run-on-host', {host: where, command: remedy}));
  const request = remedyAction(remedy, service);
  if (request?.action === 'phases')
    return 'from' in request.input
      ? requestPlan(state, {...request, overrides: []})
      : withoutEffects(openPhases(state));
  if (request === undefined || dialogOf(state, request.action) === undefined)
    return withoutEffects(openCommandPrompt(state, remedy));
  return beginActionWith(state, request.action, request.input);
}

/** The details page says what to do by hand. */
function showAdvice(state: ConsoleState, finding: Finding): Reduction {
  const notified = notify(state, 'notice.no-remedy');
  return topLayer(state).kind === 'evidence' ? withoutEffects(notified) : openFinding(notified, finding);
}

export function dialogOf({summary}: ConsoleState, action: string | undefined): ActionForm | undefined {
  return summary.actions.find(({id, terminal}) => id === action && terminal === undefined);
}
