// Lays out a table as the lines of a section.

import {cell, type Row, rowWidth, span} from './row.ts';
import type {Line} from './sections.ts';
import type {Style} from './style.ts';

export type Column = {
  readonly title: string;
  readonly align?: 'left' | 'right';
  /** This column takes the remaining width, and is cut first when space runs out. */
  readonly grow?: true;
};

export type TableCell = {readonly text: string; readonly tone?: Parameters<typeof cell>[3]};

/**
 * A table with a header, whose columns are as wide as their contents. The last columns are dropped if they do not fit.
 */
export function tableLines(
  columns: readonly Column[],
  rows: readonly {readonly key: string | null; readonly cells: readonly TableCell[]}[],
  style: Style,
): readonly Line[] {
  const natural = columns.map((column, index) =>
    Math.max(rowWidth([span(column.title)]), ...rows.map((row) => rowWidth([span(row.cells[index]?.text ?? '')]))),
  );
  const lineOf =
    (texts: readonly TableCell[]) =>
    (width: number): Row => {
      const widths = fittedWidths(columns, natural, width);
      return widths.flatMap((each, index) => {
        const {text, tone} = texts[index] ?? {text: ''};
        return [cell(text, each, style, tone ?? 'plain', columns[index]?.align ?? 'left'), span('  ')];
      });
    };
  const head: Line = {key: null, row: lineOf(columns.map(({title}) => ({text: title, tone: 'dim'})))};
  return [head, ...rows.map(({key, cells}): Line => ({key, row: lineOf(cells)}))];
}

/** The minimum width of a growing column. Below it, other columns are dropped instead. */
const minGrowWidth = 10;

function fittedWidths(columns: readonly Column[], natural: readonly number[], width: number): readonly number[] {
  const widths = [...natural];
  const needed = (): number => widths.reduce((sum, each) => sum + each + 2, -2);
  const grow = columns.findIndex((column) => column.grow === true);
  while (widths.length > 1 && needed() > width) {
    const over = needed() - width;
    const growing = grow >= 0 && grow < widths.length ? (widths[grow] ?? 0) : 0;
    if (growing - over >= Math.min(minGrowWidth, growing)) {
      widths[grow] = growing - over;
      return widths;
    }
    widths.pop();
  }
  return widths;
}
