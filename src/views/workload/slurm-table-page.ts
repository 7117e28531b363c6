// The pages of partitions, reservations, QOS and fair share, with the columns that Slurm's own commands print.

import {tableCells} from '../../base/text/workload-columns.ts';
import type {LayerOf} from '../../terminal/state/layers.ts';
import {matchesFilter} from '../../terminal/state/list-order.ts';
import {readingFor} from '../../terminal/state/workload.ts';
import {cell, type Row, span} from '../kit/row.ts';
import {widthOf} from '../kit/text-width.ts';
import type {Tone} from '../kit/theme.ts';
import {type Page, type PageContext, textPage} from '../page.ts';
import {emptyRow, localeOf, tabsRow, troubleRows} from './frame.ts';

export function slurmTablePage(context: PageContext, layer: LayerOf<'slurm-table'>): Page {
  const {state, style, size} = context;
  const {last, error} = readingFor(state, layer);
  const top = [tabsRow(context, layer), ...troubleRows(context, layer)];
  if (last?.data.kind !== 'table') return {rows: top, items: null, last: 0};
  const {table} = last.data;
  const shown = tableCells(table, localeOf(context)).filter((row) => matchesFilter(layer.cursor.filter, row.join(' ')));
  if (shown.length === 0) return {rows: [...top, emptyRow(context, table.rows.length > 0)], items: null, last: 0};
  // A column without values is left out, so that those with values fit on a narrow screen.
  const widths = table.columns.map((title, column) => {
    const widest = shown.reduce((most, row) => Math.max(most, widthOf(row[column] ?? '')), 0);
    return widest === 0 ? 0 : Math.min(Math.floor(size.width / 3), Math.max(widest, widthOf(title)));
  });
  const rowOf = (cells: readonly string[], tone: Tone): Row =>
    widths.flatMap((width, column) => (width === 0 ? [] : [span('  '), cell(cells[column] ?? '', width, style, tone)]));
  const head = [...top, rowOf(table.columns, 'dim')];
  const lines = shown.map((cells) => rowOf(cells, error === null ? 'plain' : 'dim'));
  const page = textPage(lines, layer.cursor.line, Math.max(1, size.height - head.length));
  return {...page, rows: [...head, ...page.rows]};
}
