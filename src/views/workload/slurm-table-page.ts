// The page of a table, such as the partitions.

import {tableCells} from '../../base/text/table-cells.ts';
import type {LayerOf} from '../../terminal/state/layers.ts';
import {matchesFilter} from '../../terminal/state/list-order.ts';
import {readingFor} from '../../terminal/state/workload.ts';
import {cell, type Row, span} from '../kit/row.ts';
import {widthOf} from '../kit/text-width.ts';
import type {Tone} from '../kit/theme.ts';
import {type Page, type PageContext, textPage} from '../page.ts';
import {emptyRow, localeOf, tabsRow, troubleRows} from './frame.ts';

const gap = '  ';

export function slurmTablePage(context: PageContext, layer: LayerOf<'slurm-table'>): Page {
  const {state, style, size} = context;
  const {last, error} = readingFor(state, layer);
  const top = [tabsRow(context, layer), ...troubleRows(context, layer)];
  if (last?.data.kind !== 'table') return {rows: top, items: null, last: 0};
  const {table} = last.data;
  const {titles, rows, isRightAligned} = tableCells(table, localeOf(context));
  const shown = rows.filter((row) => matchesFilter(layer.cursor.filter, row.join(' ')));
  if (shown.length === 0) return {rows: [...top, emptyRow(context, rows.length > 0)], items: null, last: 0};
  const widths = columnWidths(titles, shown, size.width);
  const rowOf = (cells: readonly string[], tone: Tone): Row =>
    widths.flatMap((width, column) =>
      width === 0
        ? []
        : [span(gap), cell(cells[column] ?? '', width, style, tone, isRightAligned[column] ? 'right' : 'left')],
    );
  const head = [...top, rowOf(titles, 'dim')];
  const lines = shown.map((cells) => rowOf(cells, error === null ? 'plain' : 'dim'));
  const page = textPage(lines, layer.cursor.line, Math.max(1, size.height - head.length));
  return {...page, rows: [...head, ...page.rows]};
}

/** A column without values is left out. The widest columns are then shortened until all fit on the screen. */
function columnWidths(titles: readonly string[], rows: readonly (readonly string[])[], room: number): number[] {
  const wanted = titles.map((title, column) => {
    const widest = rows.reduce((most, row) => Math.max(most, widthOf(row[column] ?? '')), 0);
    return widest === 0 ? 0 : Math.max(widest, widthOf(title));
  });
  const needed = (limit: number): number =>
    wanted.reduce((sum, width) => sum + (width === 0 ? 0 : gap.length + Math.min(limit, width)), 0);
  let limit = room;
  while (limit > 1 && needed(limit) > room) limit -= 1;
  return wanted.map((width) => Math.min(limit, width));
}
