// One cell of the matrix: its symbol and label, and its age if it is stale.

import type {Message} from '../base/core/message.ts';
import {formatAge} from '../base/core/quantity.ts';
import type {Instant} from '../base/core/reading.ts';
import type {Cell} from '../base/core/verdict.ts';
import {displayedAge} from '../terminal/state/last-seen.ts';
import {fitRow, type Row, rowWidth, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';

export type CellOptions = {
  readonly now: Instant;
  readonly style: Style;
  readonly width: number;
  /** The label of the last successful probe. */
  readonly lastLabel?: Message | undefined;
  /** Extra facts, shown dimmed in a wide column. */
  readonly more?: string;
};

/** One matrix cell of exactly `width` columns, the last one blank. It is never empty, even before the first probe. */
export function cellSpans(cell: Cell | undefined, options: CellOptions): Row {
  const {style, width} = options;
  return [...fitRow(contents(cell, options), width - 1, style), span(' ')];
}

function contents(cell: Cell | undefined, {now, style, more, lastLabel, width}: CellOptions): Row {
  if (cell === undefined || (cell.reading === 'none' && cell.word.en === '')) {
    return [span(`${style.glyphs.level.unknown} `, 'dim'), span(style.text('cell.asking'), 'dim')];
  }
  const sign = `${style.glyphs.level[cell.level]} `;
  if (cell.reading === 'lost') return staleSpans(cell, sign, {now, style, width, lastLabel});
  if (cell.level === 'none') {
    const word = style.read(cell.word) || style.text('cell.off');
    // A narrow column only shows that there is nothing. The service page gives the reason.
    return [span(`${sign}${widthOf(word) + 3 <= width ? word : style.text('cell.nothing')}`, 'dim')];
  }
  const tone = toneOfLevel(cell.level);
  // A stale result shows its age, so that it is not taken for a current one.
  const stale = displayedAge(cell, now);
  const age: Row = stale === null ? [] : [span(` ${stale}`, 'unknown')];
  const facts: Row = more === undefined || more === '' ? [] : [span('  '), span(more, 'dim')];
  return [span(sign, cell.level === 'ok' ? 'ok' : tone), span(style.read(cell.word), tone), ...age, ...facts];
}

/** `? stale 12s Synced`: the age of the last result, followed by its dimmed label if enough of it fits. */
function staleSpans(cell: Cell, sign: string, {now, style, width, lastLabel}: CellOptions): Row {
  const tone = cell.level === 'none' ? 'unknown' : toneOfLevel(cell.level);
  if (cell.at === null) return [span(sign, tone), span(style.text('cell.lost-never'), tone)];
  const head: Row = [span(sign, tone), span(style.text('cell.lost', {age: formatAge(now - cell.at)}), tone)];
  const last = lastLabel === undefined ? '' : style.read(lastLabel);
  const left = width - 2 - rowWidth(head);
  return left >= Math.min(6, widthOf(last)) ? [...head, span(` ${last}`, 'dim')] : head;
}
