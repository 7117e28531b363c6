// Lays out a table for stdout, with columns as wide as their widest cell.

import stringWidth from 'string-width';

const widthOf = (text: string): number => (/^[\x20-\x7e]*$/.test(text) ? text.length : stringWidth(text));

/** A cell never spans lines, so a job's name cannot forge a row. The first row is the header. */
export function textTable(rows: readonly (readonly string[])[], isRightAligned: readonly boolean[] = []): string {
  const lines = rows.map((row) => row.map((cell) => cell.replace(/[\n\t]/g, ' ')));
  const widths = (lines[0] ?? []).map((_, column) =>
    lines.reduce((widest, row) => Math.max(widest, widthOf(row[column] ?? '')), 0),
  );
  const pad = (cell: string, column: number): string => {
    const space = ' '.repeat(Math.max(0, (widths[column] ?? 0) - widthOf(cell)));
    return isRightAligned[column] === true ? space + cell : cell + space;
  };
  return lines.map((row) => `${row.map(pad).join('  ').trimEnd()}\n`).join('');
}
