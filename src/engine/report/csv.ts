// A report as CSV (RFC 4180), in the form that Excel opens correctly by double-click.

import type {Cell, ReportDocument} from './tables.ts';

/** Without it, Excel reads the file in the system's code page, which garbles Korean text. */
const byteOrderMark = '\ufeff';

/**
 * A spreadsheet evaluates a text that starts with one of these signs, also in their full-width forms and after white
 * space. An apostrophe keeps it a text.
 */
const formulaStart = /^\s*[=+\-@\uff1d\uff0b\uff0d\uff20]/;

export function csvField(cell: Cell): string {
  if (typeof cell !== 'string') return cell === null ? '' : String(Number(cell.toFixed(4)));
  return `"${(formulaStart.test(cell) ? `'${cell}` : cell).replaceAll('"', '""')}"`;
}

/** The tables follow each other, with an empty line and a title before each. */
export function reportCsv({title, subtitle, warnings, sections}: ReportDocument): string {
  const rows: readonly (readonly Cell[])[] = [
    [title],
    [subtitle],
    ...warnings.map((warning) => [warning]),
    ...sections.flatMap((section) => [
      [],
      [section.title],
      section.columns.map((column) => column.title),
      ...section.rows,
      ...(section.total === undefined ? [] : [section.total]),
    ]),
  ];
  return byteOrderMark + rows.map((row) => `${row.map(csvField).join(',')}\r\n`).join('');
}
