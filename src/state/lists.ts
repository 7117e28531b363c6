// Sorting, filtering and cursor movement in lists, and the findings that each page lists.

import type {CommandId} from '../core/command.ts';
import type {Finding} from '../core/finding.ts';
import {consequencesOf, headlines} from '../incidents/story.ts';
import type {UiTextId} from '../text/console.ts';
import {findingText} from '../text/findings.ts';
import {type ConsoleState, type Extent, topLayer} from './console-state.ts';
import {type Cursor, type Layer, replaceTop} from './layers.ts';
import {moveInLog} from './reduce-logs.ts';

export type ListOrder = 'worst' | 'place' | 'service' | 'newest' | 'result' | 'actor' | 'name';

/** The sort orders that `s` cycles through. The first is the default. */
const ordersByList: Partial<Readonly<Record<Layer['kind'], readonly ListOrder[]>>> = {
  overview: ['worst', 'place', 'service'],
  service: ['worst', 'place'],
  controller: ['worst', 'service'],
  runs: ['newest', 'result', 'actor'],
  events: ['newest', 'worst', 'place'],
  sites: ['worst', 'name'],
};

/** The current sort order of the layer, or undefined if its list cannot be sorted. */
export function currentSortOrder(layer: Layer): ListOrder | undefined {
  const orders = ordersByList[layer.kind] ?? [];
  return orders[layer.cursor.order % Math.max(1, orders.length)];
}

export function orderText(order: ListOrder): UiTextId {
  return `order.${order}`;
}

/**
 * A case-insensitive substring match, which a leading `!` inverts. An empty filter or a lone `!` matches everything,
 * because it is still being typed.
 */
export function matchesFilter(filter: string, text: string): boolean {
  const inverse = filter.startsWith('!');
  const matching = (inverse ? filter.slice(1) : filter).trim().toLowerCase();
  if (matching === '') return true;
  return text.toLowerCase().includes(matching) !== inverse;
}

/** A finding with a stable key, so that the cursor and an open details page stay on it across refreshes. */
export type KeyedFinding = {readonly key: string; readonly finding: Finding};

/** Findings with the same code and location, such as two bricks of one host, are distinguished by their order. */
export function keyFindings(findings: readonly Finding[]): readonly KeyedFinding[] {
  const seen = new Map<string, number>();
  return findings.map((finding) => {
    const base = `finding:${finding.code}@${finding.where}`;
    const count = seen.get(base) ?? 0;
    seen.set(base, count + 1);
    return {key: count === 0 ? base : `${base}#${count}`, finding};
  });
}

/** Finds the same finding in a newer list, by code and location. */
export function findSameFinding(findings: readonly Finding[], matching: Finding): Finding | undefined {
  const same = findings.filter((finding) => finding.code === matching.code && finding.where === matching.where);
  return same.find((finding) => JSON.stringify(finding.params) === JSON.stringify(matching.params)) ?? same[0];
}

/**
 * The findings of the top page, filtered and sorted. Keys are assigned first, so that a filter does not change them.
 */
export function listedFindings(state: ConsoleState): readonly KeyedFinding[] {
  const layer = topLayer(state);
  const {filter} = layer.cursor;
  const all = keyFindings(findingsOnTop(state));
  const matching =
    filter === '' ? all : all.filter(({finding}) => matchesFilter(filter, searchableText(finding, state)));
  const order = currentSortOrder(layer);
  const by = (name: (finding: Finding) => string): readonly KeyedFinding[] =>
    [...matching].sort((a, b) => name(a.finding).localeCompare(name(b.finding)));
  if (order === 'place') return by(({where}) => where);
  return order === 'service' ? by(({service}) => service ?? '') : matching;
}

function searchableText(finding: Finding, {language}: ConsoleState): string {
  return `${finding.code} ${finding.where} ${finding.service ?? ''} ${finding.level} ${findingText(finding, language)}`;
}

const moves: Partial<Readonly<Record<CommandId, (extent: Extent) => number>>> = {
  up: () => -1,
  down: () => 1,
  'page-up': (extent) => -Math.max(1, extent.page),
  'page-down': (extent) => Math.max(1, extent.page),
  top: () => Number.NEGATIVE_INFINITY,
  bottom: () => Number.POSITIVE_INFINITY,
};

/** Returns undefined if the command does not move the cursor. */
export function moveCursor(state: ConsoleState, id: CommandId, extent: Extent): ConsoleState | undefined {
  const move = moves[id];
  if (move === undefined) return undefined;
  const layer = topLayer(state);
  const cursor = movedBy(layer.cursor, move(extent), extent);
  if (layer.kind === 'logs') {
    // While the log is followed, the view is at the end, so manual movement starts there.
    const from = layer.held === null ? {...layer.cursor, line: extent.last} : layer.cursor;
    return moveInLog(state, layer, movedBy(from, move(extent), extent), id);
  }
  const moved = replaceTop(state, {...layer, cursor});
  // Moving the cursor on a run page stops following the running step.
  return layer.kind === 'run' ? replaceTop(state, {...layer, cursor, follow: false}) : moved;
}

function movedBy(cursor: Cursor, delta: number, extent: Extent): Cursor {
  if (extent.items === null) {
    return {...cursor, line: clamp(Math.min(cursor.line, extent.last) + delta, extent.last)};
  }
  const index = clamp(indexOfItem(cursor, extent.items) + delta, extent.items.length - 1);
  return {...cursor, item: extent.items[index] ?? null};
}

/** Selects the next or the previous controller column. Column 0 is the whole row. */
export function moveColumn(state: ConsoleState, step: 1 | -1): ConsoleState {
  const layer = topLayer(state);
  const column = clamp(layer.cursor.column + step, state.summary.controllers.length);
  return replaceTop(state, {...layer, cursor: {...layer.cursor, column}});
}

/** The index of the selected item, or 0 if that item no longer exists. */
export function indexOfItem(cursor: Cursor, items: readonly string[]): number {
  return cursor.item === null ? 0 : Math.max(0, items.indexOf(cursor.item));
}

function clamp(value: number, last: number): number {
  return Math.max(0, Math.min(value, Math.max(0, last)));
}

/** Finds a finding by key among those that the top layer lists. */
export function findingByKey(state: ConsoleState, key: string): Finding | undefined {
  return keyFindings(findingsOnTop(state)).find((keyed) => keyed.key === key)?.finding;
}

/** The findings that the top layer lists. Views use the same list and the same keys. */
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
  // A filter also searches the consequences that the overview normally folds under their cause.
  if (layer.kind === 'overview' && layer.cursor.filter === '' && state.judgement !== null)
    return headlines(state.judgement);
  if (layer.kind === 'controller') return findings.filter((finding) => finding.where === layer.host);
  return layer.kind === 'service' ? findings.filter((finding) => finding.service === layer.service) : findings;
}
