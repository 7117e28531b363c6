// The steps from choosing an action to requesting its plan: the action menu, the prompts for its options, and
// overrides.

import {
  type ActionField,
  type ActionForm,
  type ActionRequest,
  type ActionValue,
  isFieldShown,
} from '../../base/core/action-form.ts';
import type {Finding} from '../../base/core/finding.ts';
import {type HostName, managedServices, type ServiceId, services} from '../../base/core/service.ts';
import {type ConsoleState, dropLayers, notify, pushLayer, replaceTop, topLayer} from './console-state.ts';
import {atStart, type Layer, type LayerOf} from './layers.ts';
import {openPhases} from './reduce-phases.ts';
import {requestPlan} from './reduce-plan.ts';
import {commandWords, runInTerminal} from './reduce-terminal.ts';
import {type Reduction, withoutEffects} from './reduction.ts';

/** The service and the host under the cursor when an action was chosen. */
export type ActionContext = {readonly service: ServiceId | null; readonly host: HostName | null};

/** Handles `a` by opening the action menu. */
export function openActions(state: ConsoleState, item: string | null, finding: Finding | undefined): ConsoleState {
  if (state.layers.some(({kind}) => isActionDialog(kind))) return state;
  return pushLayer(state, {kind: 'actions', cursor: atStart, ...actionContext(state, item, finding)});
}

export function isActionDialog(kind: Layer['kind']): boolean {
  return ['actions', 'choose', 'field', 'phases', 'plan'].includes(kind);
}

export function actionContext(state: ConsoleState, item: string | null, finding: Finding | undefined): ActionContext {
  const layer = topLayer(state);
  const named = item?.slice(item.indexOf(':') + 1) ?? '';
  const pointed = item?.startsWith('service:') === true ? services.find((one) => one === named) : undefined;
  const own = layer.kind === 'service' ? layer.service : null;
  const column = layer.cursor.column > 0 ? (state.summary.controllers[layer.cursor.column - 1] ?? null) : null;
  const page = layer.kind === 'controller' ? layer.host : column;
  const host = finding === undefined || finding.where === 'cluster' ? page : finding.where;
  return {service: pointed ?? finding?.service ?? own, host};
}

/** Starts an action with the phase selection, the prompt for its first option, or its plan. */
export function beginAction(state: ConsoleState, id: string, context: ActionContext): Reduction {
  const form = state.summary.actions.find((one) => one.id === id);
  if (form?.id === 'phases') return withoutEffects(openPhases(withoutMenu(state)));
  return beginActionWith(state, id, form === undefined ? {} : prefilled(form, context));
}

/** Starts an action, and prompts only for the options that `input` lacks. */
export function beginActionWith(state: ConsoleState, id: string, input: ActionRequest['input']): Reduction {
  const form = state.summary.actions.find((one) => one.id === id);
  if (form === undefined) return withoutEffects(notify(state, 'notice.no-action', {action: id}));
  return promptForNextField(state, form, {action: id, input, overrides: []}, 0);
}

function withoutMenu(state: ConsoleState): ConsoleState {
  return {...state, layers: state.layers.filter(({kind}) => kind !== 'actions')};
}

/** Fills in the service under the cursor. A host is never filled in: the operator must always choose it. */
function prefilled(form: ActionForm, {service}: ActionContext): ActionRequest['input'] {
  const field = form.fields.find(
    ({kind, name, choices}) =>
      service !== null && name === 'service' && (kind === 'service' || choices?.includes(service)),
  );
  return field === undefined || service === null ? {} : {[field.name]: service};
}

/** Prompts for the next missing option, starting at index `from`. When none is missing, requests the plan. */
function promptForNextField(state: ConsoleState, form: ActionForm, request: ActionRequest, from: number): Reduction {
  const index = form.fields.findIndex(
    (field, at) => at >= from && isFieldShown(field, request.input) && request.input[field.name] === undefined,
  );
  const field = form.fields[index];
  if (field === undefined) return submitForm(state, form, request);
  if (fieldChoices(state, field).length > 0) {
    return withoutEffects(pushLayer(state, {kind: 'choose', cursor: atStart, request, field: index}));
  }
  return withoutEffects(
    pushLayer(state, {kind: 'field', cursor: atStart, request, field: index, text: '', fault: false}),
  );
}

function submitForm(state: ConsoleState, form: ActionForm, request: ActionRequest): Reduction {
  if (form.terminal === undefined) return requestPlan(state, request);
  const isReadOnly = form.terminal.isReadOnly === true || request.input['mode'] === 'status';
  const started = runInTerminal(state, commandWords(form, request.input), isReadOnly);
  // If operate mode is needed first, the dialogs keep what was typed.
  if (started.effects.length === 0) return started;
  return {...started, state: dropLayers(started.state, ({kind}) => isActionDialog(kind))};
}

/** The values to choose from, or an empty list if the value is typed. */
export function fieldChoices({summary}: ConsoleState, field: ActionField): readonly string[] {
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
      return ['no', 'yes'];
    case 'text':
    case 'number':
      return [];
  }
}

/** The cursor keys of a list of choices. An optional field starts with an entry that leaves it unset. */
export function choiceItems(state: ConsoleState, field: ActionField): readonly string[] {
  const choices = fieldChoices(state, field).map((choice) => `choice:${choice}`);
  return field.required || field.kind === 'flag' ? choices : ['choice:', ...choices];
}

export function promptedField(state: ConsoleState, layer: LayerOf<'choose' | 'field'>): ActionField | undefined {
  return requestForm(state, layer.request)?.fields[layer.field];
}

export function requestForm({summary}: ConsoleState, {action}: ActionRequest): ActionForm | undefined {
  return summary.actions.find(({id}) => id === action);
}

/** Handles Enter on a choice. */
export function choose(state: ConsoleState, value: string): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'choose') return withoutEffects(state);
  const field = promptedField(state, layer);
  const known = field !== undefined && choiceItems(state, field).includes(`choice:${value}`);
  if (!known) return withoutEffects(state);
  return withFieldValue(state, layer, field, field.kind === 'flag' ? value === 'yes' : value);
}

/** Handles Enter in a text field. An empty value is accepted only if the field is optional. */
export function acceptField(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'field') return withoutEffects(state);
  const field = promptedField(state, layer);
  if (field === undefined) return withoutEffects(state);
  const text = layer.text.trim();
  const isInvalid = (text === '' && field.required) || (field.kind === 'number' && !Number.isFinite(Number(text)));
  if (isInvalid) return withoutEffects(replaceTop(state, {...layer, fault: true}));
  return withFieldValue(state, layer, field, field.kind === 'number' && text !== '' ? Number(text) : text);
}

function withFieldValue(
  state: ConsoleState,
  layer: LayerOf<'choose' | 'field'>,
  field: ActionField,
  value: ActionValue,
): Reduction {
  const form = requestForm(state, layer.request);
  if (form === undefined) return withoutEffects(state);
  const given = value === '' || value === false ? {} : {[field.name]: value};
  const request = {...layer.request, input: {...layer.request.input, ...given}};
  return promptForNextField(state, form, request, layer.field + 1);
}

/** Plans a refused action again with one finding overridden, if that finding allows it. */
export function overrideRefusal(state: ConsoleState, finding: Finding | undefined): Reduction {
  const layer = topLayer(state);
  if (layer.kind !== 'plan' || finding === undefined) return withoutEffects(state);
  if (finding.overridable !== true) return withoutEffects(notify(state, 'notice.not-overridable'));
  if (state.mode.kind === 'watch') return withoutEffects(notify(state, 'notice.need-operate'));
  const override = `${finding.code}:${finding.where}`;
  const overrides = [...new Set([...layer.request.overrides, override])];
  const below: ConsoleState = {...state, layers: state.layers.slice(0, -1)};
  return requestPlan(below, {...layer.request, overrides});
}
