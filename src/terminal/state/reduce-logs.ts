// Key handling of the log page: following, pausing, filtering and the period. Closing the page stops the log streams.

import type {CommandId} from '../../base/core/command.ts';
import type {ConsoleEvent} from './console-event.ts';
import {type ConsoleState, openPage, popLayer, pushLayer, replaceTop, topLayer} from './console-state.ts';
import {atStart, type Cursor, type LayerOf, type LogsLayer} from './layers.ts';
import {allLines, type LogFilter} from './log-filter.ts';
import {addLines, type LogSpan, logSpans, noLogs} from './logs.ts';
import {type Effect, type Reduction, withEffect, withoutEffects} from './reduction.ts';

/** The syslog priorities that `w` cycles through: all, notices, warnings, errors. */
const severities = [7, 5, 4, 3] as const;

export function openLogs(state: ConsoleState, filter: LogFilter = allLines, span: LogSpan = 'recent'): Reduction {
  if (topLayer(state).kind === 'logs' || state.replay !== null) return withoutEffects(state);
  const layer: LogsLayer = {kind: 'logs', cursor: atStart, held: null, filter, wrapped: false};
  return withEffect(openPage({...state, logs: {...noLogs, span}}, layer), {type: 'follow-logs', span});
}

export function reduceLogs(state: ConsoleState, id: CommandId): Reduction | undefined {
  if (id === 'logs') return openLogs(state);
  const layer = topLayer(state);
  if (layer.kind === 'log-filter') return reduceFilter(state, layer, id);
  if (layer.kind !== 'logs') return undefined;
  const put = (next: LogsLayer): Reduction => withoutEffects(replaceTop(state, next));
  switch (id) {
    case 'log-pause':
      return put(layer.held === null ? pauseLog(state, layer, layer.cursor) : {...layer, held: null});
    case 'follow':
      return put({...layer, held: null});
    case 'log-wrap':
      return put({...layer, wrapped: !layer.wrapped});
    case 'log-priority':
      return put(filtered(layer, {priority: nextInCycle(severities, layer.filter.priority) ?? 7}));
    case 'next':
      return put(filtered(layer, {host: nextInCycle([null, ...state.summary.controllers], layer.filter.host) ?? null}));
    case 'log-unit':
      return put(filtered(layer, {unit: nextInCycle([null, ...unitsOf(state)], layer.filter.unit) ?? null}));
    case 'log-span':
      return nextLogSpan(state, layer);
    case 'log-filter':
      return withoutEffects(pushLayer(state, {kind: 'log-filter', cursor: atStart, before: layer.filter.words}));
    default:
      return undefined;
  }
}

/** Moving the cursor pauses the log. Moving to the end resumes it. */
export function moveInLog(state: ConsoleState, layer: LogsLayer, cursor: Cursor, id: CommandId): ConsoleState {
  return replaceTop(state, id === 'bottom' ? {...layer, held: null} : pauseLog(state, layer, cursor));
}

/** The text of the log filter while its prompt is open, otherwise undefined. */
export function filterTerms(state: ConsoleState): string | undefined {
  return topLayer(state).kind === 'log-filter' ? (openLogsLayer(state)?.filter.words ?? '') : undefined;
}

export function withFilterTerms(state: ConsoleState, words: string): ConsoleState {
  const layers = state.layers.map((layer) => (layer.kind === 'logs' ? filtered(layer, {words}) : layer));
  return {...state, layers};
}

export function receiveLogEvent(
  state: ConsoleState,
  event: Extract<ConsoleEvent, {type: 'logged' | 'log-source'}>,
): ConsoleState {
  if (openLogsLayer(state) === undefined) return state;
  if (event.type === 'logged') return {...state, logs: addLines(state.logs, event.lines)};
  const {host, open, why} = event;
  return {...state, logs: {...state.logs, sources: {...state.logs.sources, [host]: {open, why}}}};
}

/** The log costs memory and one channel per controller, so it is released when its page closes. */
export function releaseClosedLog(
  before: ConsoleState,
  after: ConsoleState,
): {
  readonly state: ConsoleState;
  readonly effects: readonly Effect[];
} {
  if (openLogsLayer(before) === undefined || openLogsLayer(after) !== undefined) return {state: after, effects: []};
  return {state: {...after, logs: noLogs}, effects: [{type: 'close-logs'}]};
}

function openLogsLayer(state: ConsoleState): LogsLayer | undefined {
  return state.layers.find((layer) => layer.kind === 'logs');
}

function reduceFilter(state: ConsoleState, layer: LayerOf<'log-filter'>, id: CommandId): Reduction | undefined {
  if (id === 'accept') return withoutEffects(popLayer(state));
  if (id === 'back') return withoutEffects(withFilterTerms(popLayer(state), layer.before));
  return undefined;
}

function nextLogSpan(state: ConsoleState, layer: LogsLayer): Reduction {
  const span = nextInCycle(logSpans, state.logs.span) ?? 'recent';
  const fresh = {...state, logs: {...noLogs, span}};
  return withEffect(replaceTop(fresh, {...layer, held: null}), {type: 'follow-logs', span});
}

function pauseLog(state: ConsoleState, layer: LogsLayer, cursor: Cursor): LogsLayer {
  return {...layer, cursor, held: layer.held ?? state.logs.lines};
}

function filtered(layer: LogsLayer, change: Partial<LogFilter>): LogsLayer {
  return {...layer, cursor: atStart, filter: {...layer.filter, ...change}};
}

function unitsOf(state: ConsoleState): readonly string[] {
  return [...new Set(state.logs.lines.map((line) => line.unit))].sort();
}

/** The next element, wrapping around at the end. */
function nextInCycle<T>(all: readonly T[], one: T): T | undefined {
  return all[(all.indexOf(one) + 1) % all.length];
}
