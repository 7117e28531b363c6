// Lists: their order, their filter, the findings in them, and the cursor that moves through them.

import type {CommandId} from '../core/command.ts';
import type {Finding} from '../core/finding.ts';
import {consequencesOf, headlines} from '../incidents/story.ts';
import type {UiTextId} from '../text/console.ts';
import {findingText} from '../text/findings.ts';
import {type ConsoleState, type Extent, topLayer} from './console-state.ts';
import {type Cursor, type Layer, replaceTop} from './layers.ts';
import {moveInLog} from './reduce-logs.ts';

// The orders that `s` goes through, by list; the first one is how the list stands by itself.

export type ListOrder = 'worst' | 'place' | 'service' | 'newest' | 'result' | 'actor' | 'name';

const ordersByList: Partial<Readonly<Record<Layer['kind'], readonly ListOrder[]>>> = {
  overview: ['worst', 'place', 'service'],
  service: ['worst', 'place'],
  controller: ['worst', 'service'],
  runs: ['newest', 'result', 'actor'],
  events: ['newest', 'worst', 'place'],
  sites: ['worst', 'name'],
};

/** How the list of that layer stands now; undefined for one that has only one order. */
export function orderOf(layer: Layer): ListOrder | undefined {
  const orders = ordersByList[layer.kind] ?? [];
  return orders[layer.cursor.order % Math.max(1, orders.length)];
}

export function orderText(order: ListOrder): UiTextId {
  return `order.${order}`;
}

// What `/` filters a list by: words that a line must have, or with `!` before them must not have.

/** Case does not matter. An empty filter, or a lone `!`, lets everything through: it is still being typed. */
export function matchesFilter(filter: string, text: string): boolean {
  const inverse = filter.startsWith('!');
  const wanted = (inverse ? filter.slice(1) : filter).trim().toLowerCase();
  if (wanted === '') return true;
  return text.toLowerCase().includes(wanted) !== inverse;
}

// A stable key for each finding of a judgement, so that a cursor and an open evidence pane stay on theirs over refreshes.

export type KeyedFinding = {readonly key: string; readonly finding: Finding};

/** Two findings with the same code and place (two bricks of one host) are told apart by their order. */
export function keyFindings(findings: readonly Finding[]): readonly KeyedFinding[] {
  const seen = new Map<string, number>();
  return findings.map((finding) => {
    const base = `finding:${finding.code}@${finding.where}`;
    const count = seen.get(base) ?? 0;
    seen.set(base, count + 1);
    return {key: count === 0 ? base : `${base}#${count}`, finding};
  });
}

/** The same finding in a newer list: same code and place. */
export function findAgain(findings: readonly Finding[], wanted: Finding): Finding | undefined {
  const same = findings.filter((finding) => finding.code === wanted.code && finding.where === wanted.where);
  return same.find((finding) => JSON.stringify(finding.params) === JSON.stringify(wanted.params)) ?? same[0];
}

// The findings as the page on top lists them: its own ones, filtered by `/` and in the order that `s` chose.

/** Keys are given before filtering, so that a finding keeps its key whatever is typed. */
export function listedFindings(state: ConsoleState): readonly KeyedFinding[] {
  const layer = topLayer(state);
  const {filter} = layer.cursor;
  const all = keyFindings(findingsOnTop(state));
  const wanted = filter === '' ? all : all.filter(({finding}) => matchesFilter(filter, textOf(finding, state)));
  const order = orderOf(layer);
  const by = (name: (finding: Finding) => string): readonly KeyedFinding[] =>
    [...wanted].sort((a, b) => name(a.finding).localeCompare(name(b.finding)));
  if (order === 'place') return by(({where}) => where);
  return order === 'service' ? by(({service}) => service ?? '') : wanted;
}

function textOf(finding: Finding, {language}: ConsoleState): string {
  return `${finding.code} ${finding.where} ${finding.service ?? ''} ${finding.level} ${findingText(finding, language)}`;
}

// Moving the cursor of the top layer: by items in a list, by lines in a text.

const moves: Partial<Readonly<Record<CommandId, (extent: Extent) => number>>> = {
  up: () => -1,
  down: () => 1,
  'page-up': (extent) => -Math.max(1, extent.page),
  'page-down': (extent) => Math.max(1, extent.page),
  top: () => Number.NEGATIVE_INFINITY,
  bottom: () => Number.POSITIVE_INFINITY,
};

/** The state with the cursor moved, or undefined if the command is none that moves it. */
export function moveCursor(state: ConsoleState, id: CommandId, extent: Extent): ConsoleState | undefined {
  const move = moves[id];
  if (move === undefined) return undefined;
  const layer = topLayer(state);
  const cursor = movedBy(layer.cursor, move(extent), extent);
  if (layer.kind === 'logs') {
    // Following stands at the end; a hand on the keys goes on from there.
    const from = layer.held === null ? {...layer.cursor, line: extent.last} : layer.cursor;
    return moveInLog(state, layer, movedBy(from, move(extent), extent), id);
  }
  const moved = replaceTop(state, {...layer, cursor});
  // Whoever moves by hand in a run wants to read, not to be carried along.
  return layer.kind === 'run' ? replaceTop(state, {...layer, cursor, follow: false}) : moved;
}

function movedBy(cursor: Cursor, delta: number, extent: Extent): Cursor {
  if (extent.items === null) {
    return {...cursor, line: clamp(Math.min(cursor.line, extent.last) + delta, extent.last)};
  }
  const index = clamp(indexOfItem(cursor, extent.items) + delta, extent.items.length - 1);
  return {...cursor, item: extent.items[index] ?? null};
}

/** To the next or the previous controller's column; column 0 is the row as a whole. */
export function moveColumn(state: ConsoleState, step: 1 | -1): ConsoleState {
  const layer = topLayer(state);
  const column = clamp(layer.cursor.column + step, state.summary.controllers.length);
  return replaceTop(state, {...layer, cursor: {...layer.cursor, column}});
}

/** Where the cursor stands in a list: on its item, or on the first line when that item is gone. */
export function indexOfItem(cursor: Cursor, items: readonly string[]): number {
  return cursor.item === null ? 0 : Math.max(0, items.indexOf(cursor.item));
}

function clamp(value: number, last: number): number {
  return Math.max(0, Math.min(value, Math.max(0, last)));
}

/** The finding of that key: of the judgement, of the plan that is shown, or of the run's notes. */
export function findingUnder(state: ConsoleState, key: string): Finding | undefined {
  return keyFindings(findingsOnTop(state)).find((keyed) => keyed.key === key)?.finding;
}

/** The findings that the top layer lists. Screens list the same ones under the same keys. */
export function findingsOnTop(state: ConsoleState): readonly Finding[] {
  const layer = topLayer(state);
  if (layer.kind === 'run') return state.run?.notes ?? [];
  if (layer.kind === 'plan') {
    if (layer.status.kind !== 'planned' && layer.status.kind !== 'starting') return [];
    const {result} = layer.status.plan;
    return result.kind === 'refusal' ? result.findings : result.plan.notes;
  }
  const findings = state.judgement?.findings ?? [];
  if (layer.kind === 'incident')
    return [...findings.filter(({heads}) => heads === layer.id), ...consequencesOf(layer.id, {findings})];
  // Whoever searches finds consequences too.
  if (layer.kind === 'overview' && layer.cursor.filter === '' && state.judgement !== null)
    return headlines(state.judgement);
  if (layer.kind === 'controller') return findings.filter((finding) => finding.where === layer.host);
  return layer.kind === 'service' ? findings.filter((finding) => finding.service === layer.service) : findings;
}
