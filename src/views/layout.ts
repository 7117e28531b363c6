// Divides the lines of the terminal between the header, the body and the hints.

import type {Size} from './kit/row.ts';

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
