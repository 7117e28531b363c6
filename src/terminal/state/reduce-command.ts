// Applies a command of the key table to the state.

import type {CommandId} from '../../base/core/command.ts';
import type {Finding} from '../../base/core/finding.ts';
import {services} from '../../base/core/service.ts';
import {acknowledge} from './alerts.ts';
import type {ConsoleEvent, Extent} from './console-event.ts';
import {type ConsoleState, notify, openPage, popLayer, pushLayer, replaceTop, topLayer} from './console-state.ts';
import {indexOfItem, moveColumn, moveCursor} from './cursor.ts';
import {takeOffer} from './field-offers.ts';
import {atStart, type LayerOf} from './layers.ts';
import {currentSortOrder, orderText} from './list-order.ts';
import {findingByKey} from './lists.ts';
import {openCommandPrompt, openFilterPrompt} from './prompt.ts';
import {readingOfFinding, readingOfItem} from './reading-items.ts';
import {acceptField, openActions, overrideRefusal} from './reduce-action.ts';
import {acceptPlan, otherField, planBeneath, submitConfirmation} from './reduce-confirmation.ts';
import {reduceLogs} from './reduce-logs.ts';
import {enterOperate, toggleOperate} from './reduce-mode.ts';
import {goBack, openItem, openPageByName, openReading, quit} from './reduce-pages.ts';
import {chooseRange, openPhases} from './reduce-phases.ts';
import {planOf, requestPlan} from './reduce-plan.ts';
import {firstProblemAt, planRemedy} from './reduce-remedy.ts';
import {askToCancel, followed, openRun, undoRun} from './reduce-run.ts';
import {editText, reducePrompt} from './reduce-text.ts';
import {reduceWorkload} from './reduce-workload.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';
import {reduceReplay} from './replay.ts';
import {queryOf} from './workload.ts';

type Command = Extract<ConsoleEvent, {type: 'command'}>;

export function reduceCommand(state: ConsoleState, {id, extent}: Command): Reduction {
  if (state.prompt !== null) return reducePrompt(state, id);
  const onWorkload = reduceWorkload(state, id, extent);
  if (onWorkload !== undefined) return onWorkload;
  const moved = moveCursor(state, id, extent);
  if (moved !== undefined) return withoutEffects(moved);
  return (
    reduceReplay(state, id) ??
    reduceLogs(state, id) ??
    reducePages(state, id, extent) ??
    reduceDialogs(state, id, extent) ??
    withoutEffects(editText(state, id) ?? state)
  );
}

/** Navigation commands. */
function reducePages(state: ConsoleState, id: CommandId, extent: Extent): Reduction | undefined {
  switch (id) {
    case 'open':
      return openItem(state, itemUnderCursor(state, extent));
    case 'back':
      return withoutEffects(goBack(state));
    case 'no':
      return withoutEffects(popLayer(state));
    case 'sort':
      return withoutEffects(sort(state));
    case 'next':
      return withoutEffects(moveSideways(state, extent, 1));
    case 'previous':
      return withoutEffects(moveSideways(state, extent, -1));
    case 'column-right':
      return withoutEffects(moveColumn(state, 1));
    case 'column-left':
      return withoutEffects(moveColumn(state, -1));
    case 'evidence':
      return openEvidence(state, itemUnderCursor(state, extent));
    case 'runs':
    case 'drill':
    case 'help':
    case 'events':
    case 'incidents':
    case 'sites':
      return openPageByName(state, id);
    case 'refresh':
      return refresh(state);
    case 'redraw':
      return withEffect({...state, drawing: state.drawing + 1}, {type: 'redraw'});
    case 'quit':
      return quit(state);
    default:
      return openServiceByNumber(state, id);
  }
}

/** Commands for modes, phases, plans, confirmations and runs. */
function reduceDialogs(state: ConsoleState, id: CommandId, extent: Extent): Reduction | undefined {
  const layer = topLayer(state);
  switch (id) {
    case 'operate':
      return withoutEffects(toggleOperate(state));
    case 'actions':
      return withoutEffects(openActions(state, itemUnderCursor(state, extent), selectedFinding(state, extent)));
    case 'remedy':
      return planRemedy(state, selectedFinding(state, extent) ?? firstProblemAt(state, itemUnderCursor(state, extent)));
    case 'override':
      return overrideRefusal(state, selectedFinding(state, extent));
    case 'accept':
      return layer.kind === 'acknowledge' ? acknowledge(state, layer) : acceptField(state);
    case 'command':
      return withoutEffects(openCommandPrompt(state));
    case 'filter':
      return withoutEffects(openFilterPrompt(state));
    case 'phases':
      return withoutEffects(openPhases(state));
    case 'range-first':
    case 'range-last':
    case 'range-only':
    case 'range-all':
      return withoutEffects(chooseRange(state, id, itemUnderCursor(state, extent)));
    case 'show-plan':
      return layer.kind === 'phases'
        ? requestPlan(state, {action: 'phases', input: layer.range, overrides: []})
        : undefined;
    case 'show-same':
      return layer.kind === 'plan'
        ? withoutEffects(replaceTop(state, {...layer, showSame: !layer.showSame}))
        : undefined;
    case 'yes':
      return confirmDialog(state);
    case 'submit':
      return submitConfirmation(state);
    case 'next-offer':
    case 'previous-offer':
      return withoutEffects(takeOffer(state, id === 'next-offer' ? 1 : -1));
    case 'next-field':
      return withoutEffects(nextField(state));
    case 'commands':
      return layer.kind === 'run' || layer.kind === 'step' || layer.kind === 'drill'
        ? withoutEffects(pushLayer(state, {kind: 'commands', cursor: atStart, runId: layer.runId}))
        : undefined;
    case 'undo':
      return undoRun(state);
    case 'follow':
      return layer.kind === 'run' ? withoutEffects(replaceTop(state, followed(state, layer))) : undefined;
    case 'cancel-run':
      return withoutEffects(askToCancel(state));
    default:
      return undefined;
  }
}

/** Runs all probes again, and reloads the raw output on an open details page. */
function refresh(state: ConsoleState): Reduction {
  const layer = topLayer(state);
  const about =
    layer.kind === 'reading' ? layer.about : layer.kind === 'evidence' ? readingOfFinding(layer.finding) : undefined;
  const drawn = {...state, drawing: state.drawing + 1};
  const query = queryOf(layer);
  if (query !== null) return withEffect(drawn, {type: 'refresh'}, {type: 'follow-workload', query, isUrgent: true});
  return about === undefined
    ? withEffect(drawn, {type: 'refresh'})
    : withEffect(drawn, {type: 'refresh'}, {type: 'recall', about});
}

/** Opens the probe output behind the selected cell. On a finding it does the same as Enter. */
function openEvidence(state: ConsoleState, item: string | null): Reduction {
  if (item === null) return withoutEffects(state);
  const about = readingOfItem(state, item);
  return about === undefined ? openItem(state, item) : openReading(state, about);
}

/** The selected finding, or the one whose details are open. */
function selectedFinding(state: ConsoleState, extent: Extent): Finding | undefined {
  const layer = topLayer(state);
  if (layer.kind === 'evidence') return layer.finding;
  const item = itemUnderCursor(state, extent);
  return item === null ? undefined : findingByKey(state, item);
}

function itemUnderCursor(state: ConsoleState, extent: Extent): string | null {
  const items = extent.items ?? [];
  return items[indexOfItem(topLayer(state).cursor, items)] ?? null;
}

function openServiceByNumber(state: ConsoleState, id: CommandId): Reduction | undefined {
  const number = /^service-(\d)$/.exec(id)?.[1];
  const service = number === undefined ? undefined : services[Number(number) - 1];
  return service === undefined
    ? undefined
    : withoutEffects(openPage(state, {kind: 'service', cursor: atStart, service}));
}

/**
 * Handles Tab: on the overview it switches between services and findings, and on a service or controller page it opens
 * the next one.
 */
function moveSideways(state: ConsoleState, extent: Extent, step: 1 | -1): ConsoleState {
  const layer = topLayer(state);
  if (layer.kind === 'service') {
    const index = (services.indexOf(layer.service) + step + services.length) % services.length;
    return replaceTop(state, {...layer, cursor: atStart, service: services[index] ?? layer.service});
  }
  if (layer.kind === 'controller') return openAdjacentController(state, layer, step);
  const items = extent.items ?? [];
  const onService = (items[indexOfItem(layer.cursor, items)] ?? '').startsWith('service:');
  const wanted = items.find((item) => item.startsWith('service:') !== onService);
  return wanted === undefined ? state : replaceTop(state, {...layer, cursor: {...layer.cursor, item: wanted}});
}

function openAdjacentController(state: ConsoleState, layer: LayerOf<'controller'>, step: 1 | -1): ConsoleState {
  const {controllers} = state.summary;
  const index = (controllers.indexOf(layer.host) + step + controllers.length) % controllers.length;
  return replaceTop(state, {...layer, cursor: atStart, host: controllers[index] ?? layer.host});
}

/** Handles `s` by switching to the next sort order and showing its name. */
function sort(state: ConsoleState): ConsoleState {
  const layer = topLayer(state);
  const sorted = replaceTop(state, {...layer, cursor: {...layer.cursor, order: layer.cursor.order + 1}});
  const order = currentSortOrder(topLayer(sorted));
  return order === undefined ? state : notify(sorted, orderText(order));
}

function confirmDialog(before: ConsoleState): Reduction {
  const state = {...before, yesAt: before.now};
  const layer = topLayer(state);
  switch (layer.kind) {
    case 'attach':
      return openRun(popLayer(state), layer.runId);
    case 'operate':
      return withoutEffects(enterOperate(popLayer(state)));
    case 'plan':
      return acceptPlan(state, layer, before.yesAt);
    case 'cancel':
      return state.mode.kind === 'operate'
        ? withEffect(notify(popLayer(state), 'notice.cancel-asked', {run: layer.runId}), {
            type: 'cancel-run',
            runId: layer.runId,
          })
        : withoutEffects(popLayer(state));
    case 'quit':
      return withEffect(state, {type: 'quit'});
    default:
      return withoutEffects(state);
  }
}

function nextField(state: ConsoleState): ConsoleState {
  const layer = topLayer(state);
  const plan = planBeneath(state)?.status;
  if (layer.kind !== 'confirm' || plan?.kind !== 'planned') return state;
  const danger = planOf(plan.plan.result)?.danger ?? 'safe';
  return replaceTop(state, otherField(layer, danger));
}
