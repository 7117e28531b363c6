// The table of candidates that a plan or a refusal is based on, so that the operator can verify the decision.

import type {EvidenceTable} from '../base/core/plan.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {clean, widthOf, wrap} from './kit/text-width.ts';

const gap = 2;

/**
 * Draws the evidence as a table if it fits. Otherwise each candidate becomes a sentence, because a truncated column
 * could be the decisive one. At most `most` rows are drawn, with a note if there are more.
 */
export function tableRows(
  table: EvidenceTable | undefined,
  style: Style,
  width: number,
  maxRows: number,
): readonly Row[] {
  if (table === undefined || table.rows.length === 0) return [];
  return layOutTable(translateTable(table, style), style, width, maxRows);
}

/** Translates the headers and labels. Names and the output of programs are unchanged. */
function translateTable({head, rows}: EvidenceTable, style: Style): EvidenceTable<string> {
  return {head: head.map(style.read), rows: rows.map((cells) => cells.map(style.read))};
}

function layOutTable(table: EvidenceTable<string>, style: Style, width: number, maxRows: number): readonly Row[] {
  const widths = table.head.map((name, column) =>
    Math.max(widthOf(name), ...table.rows.map((row) => widthOf(clean(row[column] ?? '')))),
  );
  const total = widths.reduce((sum, one) => sum + one + gap, 0);
  const rows = total <= width ? asTable(table, widths, style) : asSentences(table, style, width);
  if (rows.length <= maxRows) return [...rows, []];
  return [...rows.slice(0, Math.max(1, maxRows - 1)), [span(style.text('plan.table-more'), 'dim')], []];
}

function asTable({head, rows}: EvidenceTable<string>, widths: readonly number[], style: Style): readonly Row[] {
  const line = (cells: readonly string[], tone: 'dim' | 'plain'): Row =>
    widths.map((width, column) => cell(cells[column] ?? '', width + gap, style, column === 0 ? 'strong' : tone));
  return [line(head, 'dim'), ...rows.map((row) => line(row, 'plain'))];
}

/** `server1: seqno 42, safe to bootstrap no, …` */
function asSentences({head, rows}: EvidenceTable<string>, style: Style, width: number): readonly Row[] {
  return rows.flatMap((cells) => {
    // If the first column only marks the chosen candidate, the name is in the second.
    const names = head[0] === '' ? 2 : 1;
    const name = cells.slice(0, names).join(' ').trim();
    const texts = cells
      .slice(names)
      .map((value, index) => `${head[index + names] ?? ''} ${value === '' ? style.glyphs.dash : value}`);
    const lines = wrap(`${name}: ${texts.join(', ')}`, width - 2);
    return lines.map((text, index): Row => [span(index === 0 ? '' : '  '), span(text, index === 0 ? 'plain' : 'dim')]);
  });
}
