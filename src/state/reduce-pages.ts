// Opening pages, by name or by what the cursor is on, going back, and leaving.

import type {Finding} from '../core/finding.ts';
import {type HostName, type ServiceId, services, serviceTable} from '../core/service.ts';
import type {Cell} from '../core/verdict.ts';
import {consequencesOf} from '../incidents/story.ts';
import {openAcknowledge} from './alerts.ts';
import {type ConsoleState, type Reduction, settled, topLayer, withEffect} from './console-state.ts';
import {atStart, openPage, popLayer, pushLayer, type ReadingRef} from './layers.ts';
import {findingUnder} from './lists.ts';
import {beginAction, choose, openActions, openPhases} from './reduce-action.ts';
import {openLogs} from './reduce-logs.ts';
import {openDrill, openRun} from './reduce-plan.ts';
import {withFilter} from './reduce-text.ts';
import {isGoingOn} from './run-view.ts';

/** Pages that have a word of their own after `:`. */
export const pageNames = [
  'overview',
  'runs',
  'events',
  'incidents',
  'sites',
  'help',
  'actions',
  'phases',
  'logs',
  'drill',
] as const;
export type PageWord = (typeof pageNames)[number];

export function openPageByWord(state: ConsoleState, page: PageWord): Reduction {
  const layer = topLayer(state);
  switch (page) {
    case 'overview':
      return settled({...state, layers: state.layers.slice(0, 1)});
    case 'runs': {
      const opened = layer.kind === 'runs' ? state : openPage(state, {kind: 'runs', cursor: atStart});
      return withEffect(opened, {type: 'list-runs'});
    }
    case 'events':
      return settled(layer.kind === 'events' ? state : openPage(state, {kind: 'events', cursor: atStart}));
    case 'incidents':
      return settled(openPage(state, {kind: 'incidents', cursor: atStart}));
    case 'sites':
      return settled(openSites(state));
    case 'help':
      return settled(layer.kind === 'help' ? popLayer(state) : pushLayer(state, {kind: 'help', cursor: atStart}));
    case 'actions':
      return settled(openActions(state, null, undefined));
    case 'logs':
      return openLogs(state);
    case 'drill':
      return openDrill(state);
    case 'phases':
      return settled(openPhases(state));
  }
}

export function openSites(state: ConsoleState): ConsoleState {
  return topLayer(state).kind === 'sites' ? state : openPage(state, {kind: 'sites', cursor: atStart});
}

/** Esc: first the filter goes, then the page; from the first page of one cluster to the list of all of them. */
export function goBack(state: ConsoleState): ConsoleState {
  if (topLayer(state).cursor.filter !== '') return withFilter(state, '');
  if (state.layers.length > 1) return popLayer(state);
  return state.sites.length > 1 ? openSites(state) : state;
}

/** Asks first while a run is going on: it goes on by itself, and the operator should know. */
export function quit(state: ConsoleState): Reduction {
  const runId = runGoingOn(state);
  if (runId === null || topLayer(state).kind === 'quit') return withEffect(state, {type: 'quit'});
  return settled(pushLayer(state, {kind: 'quit', cursor: atStart, runId}));
}

/** The run that is followed, or another one of this machine: its page may have given way to that of an earlier run. */
export function runGoingOn({run, runs, replay}: ConsoleState): string | null {
  if (run !== null && isGoingOn(run)) return run.runId;
  const other =
    replay === null ? runs?.find(({state, runId}) => state === 'running' && runId !== run?.runId) : undefined;
  return other?.runId ?? null;
}

// Enter: opens what the cursor is on. Items are named by the screens as `service:…`, `finding:…`, `run:…`, `step:…`, `bad:…`, `ask:…`.

export function openItem(state: ConsoleState, item: string | null): Reduction {
  if (item === null) return settled(state);
  const name = item.slice(item.indexOf(':') + 1);
  if (item.startsWith('ask:')) return openReading(state, readingOfItem(state, item));
  if (item.startsWith('service:')) return openFromMatrix(state, item, name);
  if (item.startsWith('action:')) return openForm(state, name);
  if (item.startsWith('alert:')) return settled(openAcknowledge(state, name));
  if (item.startsWith('site:')) return enterSite(state, name);
  if (item.startsWith('choice:')) return choose(state, name);
  if (item.startsWith('run:')) return openRun(state, name);
  if (item.startsWith('step:') || item.startsWith('bad:')) return settled(openStep(state, name));
  if (item.startsWith('incident:')) return settled(pushLayer(state, {kind: 'incident', cursor: atStart, id: name}));
  const finding = findingUnder(state, item);
  const hasStory =
    topLayer(state).kind === 'overview' &&
    state.judgement !== null &&
    consequencesOf(finding?.heads, state.judgement).length > 0;
  if (hasStory) return openItem(state, `incident:${finding?.heads}`);
  return finding === undefined ? settled(state) : openFinding(state, finding);
}

/** A row of the matrix opens its service; with a column chosen, that controller. On a controller's page, its evidence. */
function openFromMatrix(state: ConsoleState, item: string, name: string): Reduction {
  const layer = topLayer(state);
  if (layer.kind === 'controller') return openReading(state, readingOfItem(state, item));
  const host = layer.cursor.column > 0 ? state.summary.controllers[layer.cursor.column - 1] : undefined;
  if (layer.kind === 'overview' && host !== undefined) {
    return settled(pushLayer(state, {kind: 'controller', cursor: atStart, host}));
  }
  return settled(openService(state, name));
}

function openService(state: ConsoleState, name: string): ConsoleState {
  const service: ServiceId | undefined = services.find((one) => one === name);
  return service === undefined ? state : pushLayer(state, {kind: 'service', cursor: atStart, service});
}

/** Into that cluster; the one that is shown already is only a step back. */
function enterSite(state: ConsoleState, name: string): Reduction {
  const closed: ConsoleState = {...state, layers: state.layers.slice(0, 1)};
  return name === state.summary.cluster ? settled(closed) : withEffect(closed, {type: 'enter-site', name});
}

function openForm(state: ConsoleState, id: string): Reduction {
  const layer = topLayer(state);
  return layer.kind === 'actions' ? beginAction(state, id, layer) : settled(state);
}

function openStep(state: ConsoleState, step: string): ConsoleState {
  const layer = topLayer(state);
  if (layer.kind === 'run') return pushLayer(state, {kind: 'step', cursor: atStart, runId: layer.runId, step});
  return layer.kind === 'plan' ? pushLayer(state, {kind: 'plan-step', cursor: atStart, step}) : state;
}

// Opening the evidence of a cell, a row or a finding: which reading it rests on, and the conversation behind that reading.

/** In the key of a row: the controller of the chosen column, or the one that is worst where no column is chosen. */
export const anyHost = '*';

/** Key of a row that rests on that reading; `row` tells rows of the same reading apart. */
export function readingItem(service: ServiceId, host: HostName | 'cluster' | typeof anyHost, row: string): string {
  return `ask:${service}@${host}#${row}`;
}

/** Reads the key back; undefined where it is none of a reading. */
export function readingOfItem(state: ConsoleState, item: string): ReadingRef | undefined {
  const [, name, location] = /^ask:(\w+)@([^#]+)#/.exec(item) ?? /^service:(\w+)()$/.exec(item) ?? [];
  const service = services.find((one) => one === name);
  if (service === undefined || location === undefined) return undefined;
  if (location === 'cluster') return {service, host: 'cluster', probe: serviceTable[service].clusterProbe ?? service};
  const layer = topLayer(state);
  const here = layer.kind === 'controller' ? layer.host : undefined;
  const host = location !== anyHost && location !== '' ? location : (here ?? chosenHost(state, service));
  return host === undefined ? undefined : {service, host, probe: service};
}

/** The page of a reading, with what was asked for it. */
export function openReading(state: ConsoleState, about: ReadingRef | undefined): Reduction {
  if (about === undefined) return settled(state);
  const opened = pushLayer({...state, recalled: null}, {kind: 'reading', cursor: atStart, about});
  return withEffect(opened, {type: 'recall', about});
}

/** The page of a finding; where one reading is what it rests on, with what was asked for that. */
function openFinding(state: ConsoleState, finding: Finding): Reduction {
  const opened = pushLayer({...state, recalled: null}, {kind: 'evidence', cursor: atStart, finding});
  const about = readingBehind(finding);
  return about === undefined ? settled(opened) : withEffect(opened, {type: 'recall', about});
}

/** undefined: it rests on the readings of several controllers. */
export function readingBehind({service, where}: Finding): ReadingRef | undefined {
  if (service === undefined) return undefined;
  const shared = serviceTable[service].clusterProbe;
  if (where !== 'cluster') return {service, host: where, probe: service};
  return shared === undefined ? undefined : {service, host: 'cluster', probe: shared};
}

/** The controller of the column that is chosen; without one the first of those whose cell is worst. */
function chosenHost(state: ConsoleState, service: ServiceId): HostName | undefined {
  const {controllers} = state.summary;
  const {column} = topLayer(state).cursor;
  if (column > 0) return controllers[column - 1];
  const cells = state.judgement?.services[service].controllers;
  const rank = ({level}: Cell): number => ['critical', 'unknown', 'warning', 'ok', 'none'].indexOf(level);
  return [...controllers].sort((a, b) => rankOf(cells?.[a], rank) - rankOf(cells?.[b], rank))[0];
}

function rankOf(cell: Cell | undefined, rank: (cell: Cell) => number): number {
  return cell === undefined ? 9 : rank(cell);
}
