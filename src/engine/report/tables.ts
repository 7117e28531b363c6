// A report as titled tables in one language. Every format prints these, and so does the portal.

import type {Language} from '../../base/core/message.ts';

const maxBars = 12;

/** Null is a number that is not known. */
export type Cell = string | number | null;

/** A column with `decimals` holds numbers. A column with `isCharted` also gets a chart. */
export type Column = {readonly title: string; readonly decimals?: number; readonly isCharted?: boolean};

export type Section = {
  readonly title: string;
  readonly note?: string;
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly Cell[])[];
  readonly total?: readonly Cell[];
  /** The table is too long to read, and is meant for a spreadsheet. */
  readonly isCsvOnly?: true;
};

export type ReportDocument = {
  readonly language: Language;
  readonly title: string;
  readonly subtitle: string;
  readonly warnings: readonly string[];
  readonly sections: readonly Section[];
};

export function formatCell(cell: Cell, {decimals = 0}: Column): string {
  if (typeof cell !== 'number') return cell ?? '-';
  return cell.toLocaleString('en', {minimumFractionDigits: decimals, maximumFractionDigits: decimals});
}

export type Bar = {readonly label: string; readonly amount: string; readonly percent: number};
export type Chart = {readonly title: string; readonly bars: readonly Bar[]};

/** Each chart shows the rows with the largest values, in the order of the table. */
export function chartsOf({columns, rows}: Section): readonly Chart[] {
  return columns.flatMap((column, index) => {
    if (column.isCharted !== true || rows.length < 2) return [];
    const amountOf = (row: readonly Cell[]): number => Number(row[index] ?? 0);
    const largest = rows.toSorted((a, b) => amountOf(b) - amountOf(a)).slice(0, maxBars);
    const scale = Math.max(...largest.map(amountOf)) || 1;
    const bars = rows
      .filter((row) => largest.includes(row))
      .map((row) => ({
        label: String(row[0]),
        amount: formatCell(amountOf(row), column),
        percent: (100 * amountOf(row)) / scale,
      }));
    return {title: column.title, bars};
  });
}
