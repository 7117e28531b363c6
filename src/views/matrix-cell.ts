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
  readonly lastWord?: Message | undefined;
  /** Extra facts, shown dimmed in a wide column. */
  readonly more?: string;
};

/** One matrix cell of exactly `width` columns, the last one blank. It is never empty, even before the first probe. */
export function cellSpans(seen: Cell | undefined, options: CellOptions): Row {
  const {style, width} = options;
  return [...fitRow(contents(seen, options), width - 1, style), span(' ')];
}

function contents(seen: Cell | undefined, {now, style, more, lastWord, width}: CellOptions): Row {
  if (seen === undefined || (seen.reading === 'none' && seen.word.en === '')) {
    return [span(`${style.glyphs.level.unknown} `, 'dim'), span(style.text('cell.asking'), 'dim')];
  }
  const sign = `${style.glyphs.level[seen.level]} `;
  if (seen.reading === 'lost') return staleSpans(seen, sign, {now, style, width, lastWord});
  if (seen.level === 'none') {
    const word = style.read(seen.word) || style.text('cell.off');
    // A narrow column only shows that there is nothing. The service page gives the reason.
    return [span(`${sign}${widthOf(word) + 3 <= width ? word : style.text('cell.nothing')}`, 'dim')];
  }
  const tone = toneOfLevel(seen.level);
  // A stale result shows its age, so that it is not taken for a current one.
  const stale = displayedAge(seen, now);
  const age: Row = stale === null ? [] : [span(` ${stale}`, 'unknown')];
  const facts: Row = more === undefined || more === '' ? [] : [span('  '), span(more, 'dim')];
  return [span(sign, seen.level === 'ok' ? 'ok' : tone), span(style.read(seen.word), tone), ...age, ...facts];
}

/** `? stale 12s Synced`: the age of the last result, followed by its dimmed label if enough of it fits. */
function staleSpans(seen: Cell, sign: string, {now, style, width, lastWord}: CellOptions): Row {
  const tone = seen.level === 'none' ? 'unknown' : toneOfLevel(seen.level);
  if (seen.at === null) return [span(sign, tone), span(style.text('cell.lost-never'), tone)];
  const head: Row = [span(sign, tone), span(style.text('cell.lost', {age: formatAge(now - seen.at)}), tone)];
  const last = lastWord === undefined ? '' : style.read(lastWord);
  const left = width - 2 - rowWidth(head);
  return left >= Math.min(6, widthOf(last)) ? [...head, span(` ${last}`, 'dim')] : head;
}
