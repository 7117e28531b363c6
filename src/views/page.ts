// The type of a page, which is what one layer draws in the body of the screen, and the layout of the screen.

import type {ConsoleState} from '../state/console-state.ts';
import type {Row, Size} from './kit/row.ts';
import type {Style} from './kit/style.ts';

export type PageContext = {readonly state: ConsoleState; readonly style: Style; readonly size: Size};

export type Page = {
  readonly rows: readonly Row[];
  /** The keys of the selectable items. Null for a text that is scrolled. */
  readonly items: readonly string[] | null;
  /** The largest scroll offset of a text. */
  readonly last: number;
};

/** A scrolled text, starting at the given line. The last page is always full. */
export function textPage(lines: readonly Row[], line: number, height: number): Page {
  const last = Math.max(0, lines.length - height);
  const first = Math.min(line, last);
  return {rows: lines.slice(first, first + height), items: null, last};
}

/** A smaller terminal cannot show the cluster without misleading omissions. */
export const minTerminalSize = {columns: 60, rows: 15} as const;

export type ScreenLayout = {
  readonly header: Size;
  /** Whether there are rules below the header and above the hints. A short screen has none. */
  readonly rules: boolean;
  readonly body: Size;
  readonly hints: Size;
};

/** Divides the terminal between header, body and hints. Returns null if it is too small. */
export function screenLayout(columns: number, rows: number): ScreenLayout | null {
  if (columns < minTerminalSize.columns || rows < minTerminalSize.rows) return null;
  const rules = rows >= 20;
  const [header, hints] = [2, 1];
  return {
    header: {width: columns, height: header},
    rules,
    body: {width: columns, height: rows - header - hints - (rules ? 2 : 0)},
    hints: {width: columns, height: hints},
  };
}
