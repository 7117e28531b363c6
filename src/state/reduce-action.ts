// From wanting something done to asking for its plan: the menu of actions, the questions for its input, remedies, overrides.

import {type ActionField, type ActionForm, type ActionRequest, type ActionValue, isAsked} from '../core/action-form.ts';
import type {Finding} from '../core/finding.ts';
import {type HostName, managedServices, type ServiceId, services} from '../core/service.ts';
import type {PhaseRange} from './console-deps.ts';
import {type ConsoleState, notify, type Reduction, settled, topLayer} from './console-state.ts';
import {atStart, type Layer, type LayerOf, pushLayer, replaceTop} from './layers.ts';
import {askForPlan} from './reduce-plan.ts';

// The phases dialog: which range of phases to converge.

/** Opens with everything chosen: converging what is right already changes nothing. Not on top of a dialog that asks. */
export function openPhases(state: ConsoleState): ConsoleState {
  const busy = state.layers.some((layer) => layer.kind === 'phases' || layer.kind === 'plan');
  if (busy) return state;
  return pushLayer(state, {kind: 'phases', cursor: atStart, range: everything(state)});
}

function everything(state: ConsoleState): PhaseRange {
  const numbers = state.summary.phases.map((phase) => phase.number);
  return {from: Math.min(...numbers), to: Math.max(...numbers)};
}

/** `item` is `phase:N`. A first phase after the last one moves the other end along, so that a range is never empty. */
export function chooseRange(
  state: ConsoleState,
  how: 'range-first' | 'range-last' | 'range-only' | 'range-all',
  item: string | null,
): ConsoleState {
  const layer = topLayer(state);
  const phase = Number(item?.replace('phase:', ''));
  if (layer.kind !== 'phases' || !Number.isInteger(phase)) return state;
  const ranges: Record<typeof how, PhaseRange> = {
    'range-first': {from: phase, to: Math.max(phase, layer.range.to)},
    'range-last': {from: Math.min(phase, layer.range.from), to: phase},
    'range-only': {from: phase, to: phase},
    'range-all': everything(state),
  };
  return replaceTop(state, {...layer, range: ranges[how]});
}

/** What the cursor is about: an action offered there is offered for this. */
export type ActionContext = {readonly service: ServiceId | null; readonly host: HostName | null};

/** `a`: everything that can be done, first what concerns the service or controller under the cursor. */
export function openActions(state: ConsoleState, item: string | null, finding: Finding | undefined): ConsoleState {
  if (state.layers.some(({kind}) => isAskingForPlan(kind))) return state;
  return pushLayer(state, {kind: 'actions', cursor: atStart, ...contextOf(state, item, finding)});
}

function isAskingForPlan(kind: Layer['kind']): boolean {
  return ['actions', 'choose', 'field', 'phases', 'plan'].includes(kind);
}

function contextOf(state: ConsoleState, item: string | null, finding: Finding | undefined): ActionContext {
  const layer = topLayer(state);
  const named = item?.slice(item.indexOf(':') + 1) ?? '';
  const pointed = item?.startsWith('service:') === true ? services.find((one) => one === named) : undefined;
  const own = layer.kind === 'service' ? layer.service : null;
  const column = layer.cursor.column > 0 ? (state.summary.controllers[layer.cursor.column - 1] ?? null) : null;
  const page = layer.kind === 'controller' ? layer.host : column;
  const host = finding === undefined || finding.where === 'cluster' ? page : finding.where;
  return {service: pointed ?? finding?.service ?? own, host};
}

/** The offers in the order of the menu: about this service, about the whole cluster, about other services. */
export function menuOf(forms: readonly ActionForm[], service: ServiceId | null): readonly ActionForm[] {
  if (service === null) return forms;
  const rank = (form: ActionForm): number => (form.services.includes(service) ? 0 : form.services.length === 0 ? 1 : 2);
  return [...forms].sort((a, b) => rank(a) - rank(b));
}

/** Enter on an offer: its phases dialog, its first question, or its plan at once. */
export function beginAction(state: ConsoleState, id: string, context: ActionContext): Reduction {
  const form = state.summary.actions.find((one) => one.id === id);
  if (form === undefined) return settled(notify(state, 'notice.no-action', {action: id}));
  if (form.id === 'phases') return settled(openPhases(withoutMenu(state)));
  return askNext(state, form, {action: id, input: prefilled(form, context), overrides: []}, 0);
}

function withoutMenu(state: ConsoleState): ConsoleState {
  return {...state, layers: state.layers.filter(({kind}) => kind !== 'actions')};
}

/** What the place from which it was asked says already: a service under the cursor. A host is chosen by hand, always. */
function prefilled(form: ActionForm, {service}: ActionContext): ActionRequest['input'] {
  const field = form.fields.find(
    ({kind, name, choices}) =>
      service !== null && name === 'service' && (kind === 'service' || choices?.includes(service)),
  );
  return field === undefined || service === null ? {} : {[field.name]: service};
}

/** The next question from field `from` on whose answer is not known yet; after the last one the plan is asked for. */
function askNext(state: ConsoleState, form: ActionForm, request: ActionRequest, from: number): Reduction {
  const index = form.fields.findIndex(
    (field, at) => at >= from && isAsked(field, request.input) && request.input[field.name] === undefined,
  );
  const field = form.fields[index];
  if (field === undefined) return askForPlan(state, request);
  if (choicesOf(state, field).length > 0) {
    return settled(pushLayer(state, {kind: 'choose', cursor: atStart, request, field: index}));
  }
  return settled(pushLayer(state, {kind: 'field', cursor: atStart, request, field: index, text: '', fault: false}));
}

/** What can be chosen for that field; none: it is typed. */
export function choicesOf({summary}: ConsoleState, field: ActionField): readonly string[] {
  switch (field.kind) {
    case 'controller':
      return summary.controllers;
    case 'node':
      return summary.nodes;
    case 'service':
      return managedServices;
    case 'choice':
      return field.choices ?? [];
    case 'flag':
      return ['yes', 'no'];
    case 'text':
    case 'number':
      return [];
  }
}

/** The items of a choice, as the cursor knows them; first, where that is allowed, not to choose at all. */
export function choiceItems(state: ConsoleState, field: ActionField): readonly string[] {
  const choices = choicesOf(state, field).map((choice) => `choice:${choice}`);
  return field.required || field.kind === 'flag' ? choices : ['choice:', ...choices];
}

export function fieldOf(state: ConsoleState, layer: LayerOf<'choose' | 'field'>): ActionField | undefined {
  return formOfRequest(state, layer.request)?.fields[layer.field];
}

export function formOfRequest({summary}: ConsoleState, {action}: ActionRequest): ActionForm | undefined {
  return summary.actions.find(({id}) => id === action);
}

/** Enter on a choice. */
export function choose(state: ConsoleState, value: string): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'choose') return settled(state);
  const field = fieldOf(state, layer);
  const known = field !== undefined && choiceItems(state, field).includes(`choice:${value}`);
  if (!known) return settled(state);
  return answered(state, layer, field, field.kind === 'flag' ? value === 'yes' : value);
}

/** Enter in a typed field. Nothing typed is an answer only where one may be left out. */
export function acceptField(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'field') return settled(state);
  const field = fieldOf(state, layer);
  if (field === undefined) return settled(state);
  const text = layer.text.trim();
  const bad = (text === '' && field.required) || (field.kind === 'number' && !Number.isFinite(Number(text)));
  if (bad) return settled(replaceTop(state, {...layer, fault: true}));
  return answered(state, layer, field, field.kind === 'number' && text !== '' ? Number(text) : text);
}

function answered(
  state: ConsoleState,
  layer: LayerOf<'choose' | 'field'>,
  field: ActionField,
  value: ActionValue,
): Reduction {
  const form = formOfRequest(state, layer.request);
  if (form === undefined) return settled(state);
  const given = value === '' || value === false ? {} : {[field.name]: value};
  const request = {...layer.request, input: {...layer.request.input, ...given}};
  return askNext(state, form, request, layer.field + 1);
}

/** The key of a remedy: the plan that a finding says would help. */
export function remedyFor(state: ConsoleState, finding: Finding | undefined): Reduction {
  const word = finding?.remedy?.split(' ', 1)[0];
  if (finding === undefined || word === undefined) return settled(notify(state, 'notice.no-remedy'));
  if (state.layers.some(({kind}) => isAskingForPlan(kind))) return settled(notify(state, 'notice.close-plan-first'));
  if (word === 'start' || word === 'setup') return startRemedy(state, finding);
  const known = state.summary.actions.some(({id}) => id === word);
  if (!known) return settled(notify(state, 'notice.remedy-elsewhere', {remedy: finding.remedy ?? ''}));
  const host = finding.where === 'cluster' ? null : finding.where;
  return beginAction(state, word, {service: finding.service ?? null, host});
}

/** Converging the phase of the service that is not well; without such a phase the choice is the operator's. */
function startRemedy(state: ConsoleState, {service}: Finding): Reduction {
  const phase = state.summary.phases.find(({name}) => name === service);
  if (phase === undefined) return settled(openPhases(state));
  return askForPlan(state, {
    action: 'phases',
    input: {from: phase.number, to: phase.number},
    overrides: [],
  });
}

/** Asks the refused action again with one refusal overridden: only one that says that it may be. */
export function overrideRefusal(state: ConsoleState, finding: Finding | undefined): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'plan' || finding === undefined) return settled(state);
  if (finding.overridable !== true) return settled(notify(state, 'notice.not-overridable'));
  if (state.mode.kind === 'watch') return settled(notify(state, 'notice.need-operate'));
  const override = `${finding.code}:${finding.where}`;
  const overrides = [...new Set([...layer.request.overrides, override])];
  const below: ConsoleState = {...state, layers: state.layers.slice(0, -1)};
  return askForPlan(below, {...layer.request, overrides});
}
