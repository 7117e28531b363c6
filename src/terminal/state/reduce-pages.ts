// Navigation: opening a page by name or from the selected item, going back, and quitting.

import type {Finding} from '../../base/core/finding.ts';
import {type ServiceId, services} from '../../base/core/service.ts';
import {consequencesOf} from '../../engine/incidents/summary.ts';
import {openAcknowledge} from './alerts.ts';
import {type ConsoleState, openPage, popLayer, pushLayer, topLayer} from './console-state.ts';
import {atStart, type PageName, type ReadingRef} from './layers.ts';
import {findingByKey} from './lists.ts';
import {withFilter} from './prompt.ts';
import {readingOfFinding, readingOfItem} from './reading-items.ts';
import {beginAction, choose, openActions} from './reduce-action.ts';
import {openDrill} from './reduce-drill.ts';
import {openLogs} from './reduce-logs.ts';
import {openPhases} from './reduce-phases.ts';
import {openRun} from './reduce-run.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';
import {isInProgress} from './run-view.ts';

export function openPageByName(state: ConsoleState, page: PageName): Reduction {
  const layer = topLayer(state);
  switch (page) {
    case 'overview':
      return withoutEffects({...state, layers: state.layers.slice(0, 1)});
    case 'runs': {
      const opened = layer.kind === 'runs' ? state : openPage(state, {kind: 'runs', cursor: atStart});
      return withEffect(opened, {type: 'list-runs'});
    }
    case 'events':
      return withoutEffects(layer.kind === 'events' ? state : openPage(state, {kind: 'events', cursor: atStart}));
    case 'incidents':
      return withEffect(openPage(state, {kind: 'incidents', cursor: atStart}), {type: 'read-incidents'});
    case 'sites':
      return withoutEffects(openSites(state));
    case 'help':
      return withoutEffects(
        layer.kind === 'help' ? popLayer(state) : pushLayer(state, {kind: 'help', cursor: atStart}),
      );
    case 'actions':
      return withoutEffects(openActions(state, null, undefined));
    case 'logs':
      return openLogs(state);
    case 'drill':
      return openDrill(state);
    case 'phases':
      return withoutEffects(openPhases(state));
  }
}

export function openSites(state: ConsoleState): ConsoleState {
  return topLayer(state).kind === 'sites' ? state : openPage(state, {kind: 'sites', cursor: atStart});
}

/**
 * Handles Esc: clears the filter, or else closes the page. On the overview it opens the list of clusters, if there are
 * several.
 */
export function goBack(state: ConsoleState): ConsoleState {
  if (topLayer(state).cursor.filter !== '') return withFilter(state, '');
  if (state.layers.length > 1) return popLayer(state);
  return state.sites.length > 1 ? openSites(state) : state;
}

/** Asks for confirmation while a run is in progress, so that the operator knows that the run will continue. */
export function quit(state: ConsoleState): Reduction {
  const runId = runInProgress(state);
  if (runId === null || topLayer(state).kind === 'quit') return withEffect(state, {type: 'quit'});
  return withoutEffects(pushLayer(state, {kind: 'quit', cursor: atStart, runId}));
}

/** The ID of a run in progress: the followed one, or else any other that was started from this host. */
export function runInProgress({run, runs, replay}: ConsoleState): string | null {
  if (run !== null && isInProgress(run)) return run.runId;
  const other =
    replay === null ? runs?.find(({state, runId}) => state === 'running' && runId !== run?.runId) : undefined;
  return other?.runId ?? null;
}

/**
 * Handles Enter. The views name their items `service:…`, `finding:…`, `run:…`, `step:…`, `bad:…`, `ask:…` and so on.
 */
export function openItem(state: ConsoleState, item: string | null): Reduction {
  if (item === null) return withoutEffects(state);
  const name = item.slice(item.indexOf(':') + 1);
  if (item.startsWith('ask:')) return openReading(state, readingOfItem(state, item));
  if (item.startsWith('service:')) return openFromMatrix(state, item, name);
  if (item.startsWith('action:')) return openForm(state, name);
  if (item.startsWith('alert:')) return withoutEffects(openAcknowledge(state, name));
  if (item.startsWith('site:')) return enterSite(state, name);
  if (item.startsWith('choice:')) return choose(state, name);
  if (item.startsWith('run:')) return openRun(state, name);
  if (item.startsWith('step:') || item.startsWith('bad:')) return withoutEffects(openStep(state, name));
  if (item.startsWith('incident:'))
    return withoutEffects(pushLayer(state, {kind: 'incident', cursor: atStart, id: name}));
  const finding = findingByKey(state, item);
  const hasConsequences =
    topLayer(state).kind === 'overview' &&
    state.judgement !== null &&
    consequencesOf(finding?.heads, state.judgement).length > 0;
  if (hasConsequences) return openItem(state, `incident:${finding?.heads}`);
  return finding === undefined ? withoutEffects(state) : openFinding(state, finding);
}

/**
 * A matrix row opens its service, or the controller of the selected column. On a controller page it opens the probe
 * output.
 */
function openFromMatrix(state: ConsoleState, item: string, name: string): Reduction {
  const layer = topLayer(state);
  if (layer.kind === 'controller') return openReading(state, readingOfItem(state, item));
  const host = layer.cursor.column > 0 ? state.summary.controllers[layer.cursor.column - 1] : undefined;
  if (layer.kind === 'overview' && host !== undefined) {
    return withoutEffects(pushLayer(state, {kind: 'controller', cursor: atStart, host}));
  }
  return withoutEffects(openService(state, name));
}

function openService(state: ConsoleState, name: string): ConsoleState {
  const service: ServiceId | undefined = services.find((one) => one === name);
  return service === undefined ? state : pushLayer(state, {kind: 'service', cursor: atStart, service});
}

/** Switches to that cluster. If it is already shown, this only closes the list. */
function enterSite(state: ConsoleState, name: string): Reduction {
  const closed: ConsoleState = {...state, layers: state.layers.slice(0, 1)};
  return name === state.summary.cluster ? withoutEffects(closed) : withEffect(closed, {type: 'enter-site', name});
}

function openForm(state: ConsoleState, id: string): Reduction {
  const layer = topLayer(state);
  return layer.kind === 'actions' ? beginAction(state, id, layer) : withoutEffects(state);
}

function openStep(state: ConsoleState, step: string): ConsoleState {
  const layer = topLayer(state);
  if (layer.kind === 'run') return pushLayer(state, {kind: 'step', cursor: atStart, runId: layer.runId, step});
  return layer.kind === 'plan' ? pushLayer(state, {kind: 'plan-step', cursor: atStart, step}) : state;
}

/** Opens the page with the commands and raw output of a reading. */
export function openReading(state: ConsoleState, about: ReadingRef | undefined): Reduction {
  if (about === undefined) return withoutEffects(state);
  const opened = pushLayer({...state, recalled: null}, {kind: 'reading', cursor: atStart, about});
  return withEffect(opened, {type: 'recall', about});
}

/** Opens the details of a finding, with the raw probe output if the finding is based on a single reading. */
export function openFinding(state: ConsoleState, finding: Finding): Reduction {
  const opened = pushLayer({...state, recalled: null}, {kind: 'evidence', cursor: atStart, finding});
  const about = readingOfFinding(finding);
  return about === undefined ? withoutEffects(opened) : withEffect(opened, {type: 'recall', about});
}
