// The compute nodes, as a grid with one symbol per node, or as a list.

import {memoizeByObject} from '../../base/core/memoize.ts';
import {conditionOf, type NodeCondition, type SlurmNode} from '../../base/core/workload.ts';
import {nodeColumns, nodeReasonText, useText} from '../../base/text/workload-columns.ts';
import {indexOfItem} from '../../terminal/state/cursor.ts';
import type {NodesLayer} from '../../terminal/state/layers.ts';
import {readingFor} from '../../terminal/state/workload.ts';
import {listedNodes, nodeKey} from '../../terminal/state/workload-items.ts';
import {cell, type Row, span} from '../kit/row.ts';
import {widthOf} from '../kit/text-width.ts';
import type {Page, PageContext} from '../page.ts';
import {emptyRow, firstVisible, listRows, localeOf, statusRow, tabsRow, troubleRows} from './frame.ts';
import {joinSpans, legendSpans, nodeSymbol} from './node-symbols.ts';

const summarise = memoizeByObject((nodes: readonly SlurmNode[]) => {
  const counts = new Map<NodeCondition, number>();
  for (const {state} of nodes) counts.set(conditionOf(state), (counts.get(conditionOf(state)) ?? 0) + 1);
  return {counts, nameWidth: nodes.reduce((widest, {name}) => Math.max(widest, widthOf(name)), 0)};
});

export function nodesPage(context: PageContext, layer: NodesLayer): Page {
  const {state, style, size} = context;
  const {last, error} = readingFor(state, layer);
  const top = [tabsRow(context, layer), ...troubleRows(context, layer)];
  if (last === null) return {rows: top, items: [], last: 0};
  const {all, shown, keys} = listedNodes(state, layer);
  const index = indexOfItem(layer.cursor, keys);
  const legend = legendSpans(summarise(shown).counts, style);
  const head = [...top, statusRow(context, legend, {index, count: keys.length, selected: layer.marked.size})];
  const current = shown[index];
  if (current === undefined) return {rows: [...head, emptyRow(context, all.length > 0)], items: keys, last: 0};
  const height = size.height - head.length;
  const isMarked = (node: SlurmNode): boolean => layer.marked.has(nodeKey(node));
  if (layer.isGrid) {
    const details = detailRows(context, current);
    const {rows, perRow} = gridRows(context, {nodes: shown, index, height: height - details.length, isMarked});
    return {rows: [...head, ...details, ...rows], items: keys, last: 0, perRow};
  }
  const toneOf = (node: SlurmNode) => {
    const {tone} = nodeSymbol(conditionOf(node.state), style);
    return error !== null ? 'dim' : tone === 'ok' || tone === 'dim' ? 'plain' : tone;
  };
  const list = listRows(context, {items: shown, index, height, columns: nodeColumns, isMarked, toneOf});
  return {rows: [...head, ...list], items: keys, last: 0};
}

/** Two lines about the node under the cursor. */
function detailRows(context: PageContext, node: SlurmNode): readonly Row[] {
  const {style} = context;
  const locale = localeOf(context);
  const use = useText(node, locale);
  const figures = nodeColumns
    .filter(({align, hasValue}) => align === 'right' && hasValue === undefined)
    .flatMap(({title, text}) => [span(`  ${style.text(title)} `, 'dim'), span(text(node, locale))]);
  return [
    [span(` ${style.glyphs.cursor} `, 'accent'), span(node.name, 'strong'), span(` ${node.state}`), ...figures],
    [span(`   ${use}${use && '  '}`), span(nodeReasonText(node, locale), 'warning')],
  ];
}

type Grid = {
  readonly nodes: readonly SlurmNode[];
  readonly index: number;
  readonly height: number;
  isMarked(node: SlurmNode): boolean;
};

/**
 * Uses the most informative layout in which all nodes fit: a name beside each symbol, spaced symbols with a name for
 * each row, or only symbols. More nodes than that are shown a screenful at a time.
 */
function gridRows(
  {style, size}: PageContext,
  {nodes, index, height, isMarked}: Grid,
): {rows: readonly Row[]; perRow: number} {
  const {nameWidth} = summarise(nodes);
  const layout = (labelWidth: number, cellWidth: number) => {
    const fitting = Math.max(1, Math.floor((size.width - 2 - labelWidth) / cellWidth));
    return {labelWidth, cellWidth, perRow: cellWidth <= 2 && fitting > 10 ? fitting - (fitting % 5) : fitting};
  };
  const {labelWidth, cellWidth, perRow} =
    [layout(0, nameWidth + 4), layout(nameWidth + 1, 2), layout(nameWidth + 1, 1)].find(
      (each) => each.perRow * height >= nodes.length,
    ) ?? layout(0, 1);
  const cellOf = (node: SlurmNode, isHere: boolean): Row => {
    const symbol = isMarked(node) ? span('*', 'accent') : nodeSymbol(conditionOf(node.state), style);
    if (cellWidth > 2)
      return [symbol, span(' '), cell(node.name, nameWidth, style, isHere ? 'inverse' : 'plain'), span('  ')];
    // An inverted full block would be invisible, so the cursor has a symbol of its own.
    return [isHere ? span('@', 'inverse') : symbol, span(' '.repeat(cellWidth - 1), symbol.tone)];
  };
  const firstRow = firstVisible(Math.floor(index / perRow), height);
  const rowCount = Math.max(0, Math.min(height, Math.ceil(nodes.length / perRow) - firstRow));
  const rows = Array.from({length: rowCount}, (_, line): Row => {
    const start = (firstRow + line) * perRow;
    const inRow = nodes.slice(start, start + perRow);
    const cells = inRow.flatMap((node, column) => cellOf(node, start + column === index));
    return [span(' '), cell(inRow[0]?.name ?? '', labelWidth, style, 'dim'), ...joinSpans(cells)];
  });
  return {rows, perRow};
}
