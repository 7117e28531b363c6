// The symbol and the colour of each node condition. The symbols alone distinguish them.

import {formatCount} from '../../base/core/quantity.ts';
import {type NodeCondition, nodeConditions} from '../../base/core/workload.ts';
import {type Row, type Span, span} from '../kit/row.ts';
import type {Style} from '../kit/style.ts';

export function nodeSymbol(condition: NodeCondition, {glyphs}: Style): Span {
  const symbols: Readonly<Record<NodeCondition, Span>> = {
    idle: span(glyphs.empty, 'dim'),
    mixed: span(glyphs.spark[3], 'ok'),
    allocated: span(glyphs.full, 'ok'),
    reserved: span('R', 'info'),
    drained: span('D', 'warning'),
    down: span('X', 'critical'),
    off: span('z', 'dim'),
    other: span('?', 'unknown'),
  };
  return symbols[condition];
}

/** The conditions that occur, each with its symbol and its number of nodes. */
export function legendSpans(counts: ReadonlyMap<NodeCondition, number>, style: Style): Row {
  return nodeConditions.flatMap((condition) => {
    const count = counts.get(condition) ?? 0;
    if (count === 0) return [];
    return [nodeSymbol(condition, style), span(` ${formatCount(count)} ${style.text(`node.${condition}`)}  `)];
  });
}

/** Joins adjacent spans of one tone, so that a row of a grid needs few escape sequences. */
export function joinSpans(row: Row): Row {
  const joined: Span[] = [];
  for (const piece of row) {
    const last = joined.at(-1);
    if (last?.tone === piece.tone) joined[joined.length - 1] = span(last.text + piece.text, last.tone);
    else joined.push(piece);
  }
  return joined;
}
