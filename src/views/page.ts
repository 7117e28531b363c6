// A page is what one layer draws in the body of the screen, with the range of its cursor.

import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {Row, Size} from './kit/row.ts';
import type {Style} from './kit/style.ts';

export type PageContext = {readonly state: ConsoleState; readonly style: Style; readonly size: Size};

export type Page = {
  readonly rows: readonly Row[];
  /** The keys of the selectable items. Null for a text that is scrolled. */
  readonly items: readonly string[] | null;
  /** The largest scroll offset of a text. */
  readonly last: number;
  /** In a grid, the number of items in a row. */
  readonly perRow?: number;
};

/** A scrolled text, starting at the given line. The last page is always full. */
export function textPage(lines: readonly Row[], line: number, height: number): Page {
  const last = Math.max(0, lines.length - height);
  const first = Math.min(line, last);
  return {rows: lines.slice(first, first + height), items: null, last};
}
