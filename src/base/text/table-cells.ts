// A table as text for the console and the command line, and as records for JSON.

import {cleanText} from '../core/clean-text.ts';
import {isText, translate} from '../core/message.ts';
import {formatBytes} from '../core/quantity.ts';
import type {Table, TableColumn, TableValue} from '../core/table.ts';
import {uiText} from './console.ts';
import {formatIsoMoment, type Locale, noValue} from './workload-columns.ts';

export type TableCells = {
  readonly titles: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly isRightAligned: readonly boolean[];
};

export function tableCells({columns, rows}: Table, locale: Locale): TableCells {
  return {
    titles: columns.map(({key, title = key}) => translate(title, locale.language)),
    rows: rows.map((row) => columns.map((column, index) => cleanText(cellText(row[index] ?? null, column, locale)))),
    isRightAligned: columns.map((_, index) => rows.some((row) => typeof row[index] === 'number')),
  };
}

function cellText(value: TableValue, {format}: TableColumn, locale: Locale): string {
  if (value === null) return noValue;
  if (typeof value === 'boolean') return uiText(locale.language, value ? 'table.yes' : 'table.no');
  if (typeof value === 'number') return format === 'bytes' ? formatBytes(value) : String(value);
  if (!isText(value)) return value.join(',');
  const text = translate(value, locale.language);
  return format === 'time' && !Number.isNaN(Date.parse(text)) ? formatIsoMoment(text, locale) : text;
}

/** Indentation is only for display, so it is removed. */
export function tableRecords({columns, rows}: Table): readonly object[] {
  const field = (value: TableValue = null): TableValue => (typeof value === 'string' ? value.trim() : value);
  return rows.map((row) => Object.fromEntries(columns.map(({key}, index) => [key, field(row[index])])));
}
