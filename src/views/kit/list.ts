// A scrollable list that `/` filters by its displayed text. An item is shown completely or not at all.

import {indexOfItem} from '../../terminal/state/cursor.ts';
import type {Cursor} from '../../terminal/state/layers.ts';
import {matchesFilter} from '../../terminal/state/list-order.ts';
import type {Row} from './row.ts';

export type Window = {readonly first: number; readonly end: number};

/**
 * The range of items that fits into `height` and includes the selected one. It starts at the top if possible, and
 * otherwise ends with the selected item.
 */
export function windowOf(heights: readonly number[], height: number, selected: number): Window {
  let first = 0;
  while (first < selected && sum(heights, first, selected + 1) > height) first += 1;
  let end = first;
  while (end < heights.length && sum(heights, first, end + 1) <= height) end += 1;
  return {first, end};
}

function sum(heights: readonly number[], from: number, to: number): number {
  let total = 0;
  for (let index = from; index < to; index += 1) total += heights[index] ?? 0;
  return total;
}

/** Rows of the items around the selected one, at most `height` of them. */
export function windowRows(items: readonly (readonly Row[])[], height: number, selected: number): readonly Row[] {
  const {first, end} = windowOf(
    items.map((item) => item.length),
    height,
    selected,
  );
  return items.slice(first, end).flat();
}

export type ListEntry = {
  readonly key: string;
  rows(selected: boolean): readonly Row[];
};

export type FilteredList = {readonly rows: readonly Row[]; readonly items: readonly string[]; readonly hidden: number};

/**
 * At most `height` rows around the cursor. The filter also matches text that an entry shows only when it is selected.
 */
export function filteredList(entries: readonly ListEntry[], cursor: Cursor, height: number): FilteredList {
  const shown = entries.filter((entry) => cursor.filter === '' || matchesFilter(cursor.filter, textOf(entry)));
  const items = shown.map(({key}) => key);
  const at = indexOfItem(cursor, items);
  const blocks = shown.map((entry, index) => entry.rows(index === at));
  return {rows: windowRows(blocks, Math.max(1, height), at), items, hidden: entries.length - shown.length};
}

function textOf(entry: ListEntry): string {
  return entry
    .rows(true)
    .flat()
    .map(({text}) => text)
    .join(' ');
}
