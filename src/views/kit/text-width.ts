// Cleans, measures, cuts and wraps text by its display width. `.length` would be wrong, because CJK characters are
// wide.

import stringWidth from 'string-width';

const printableAscii = /^[\x20-\x7e]*$/;
const segmenter = new Intl.Segmenter(undefined, {granularity: 'grapheme'});

/**
 * Removes anything that could move the cursor, change colours or change the text direction. `transport` already strips
 * the output of controllers. This is a second defence, immediately before drawing.
 */
export function clean(text: string): string {
  if (printableAscii.test(text)) return text;
  return text
    .replace(/\x1b\[[0-9;?]*[ -/]*[@-~]/g, '')
    .replace(/[\x00-\x1f\x7f-\x9f\u2028\u2029]/g, ' ')
    .replace(/[\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g, '');
}

/** Caches widths, because the same words recur in every frame and measuring one costs as much as drawing it. */
const widthCache = new Map<string, number>();
const maxCachedWidths = 4096;

/** The display width in terminal cells. */
export function widthOf(text: string): number {
  if (printableAscii.test(text)) return text.length;
  const known = widthCache.get(text);
  if (known !== undefined) return known;
  if (widthCache.size >= maxCachedWidths) widthCache.clear();
  const width = stringWidth(text);
  widthCache.set(text, width);
  return width;
}

/** At most `width` cells. A longer text is cut and ends with `ellipsis`, which is one cell wide. */
export function cut(text: string, width: number, ellipsis: string): string {
  if (width <= 0) return '';
  if (widthOf(text) <= width) return text;
  if (printableAscii.test(text)) return text.slice(0, width - 1) + ellipsis;
  let taken = '';
  let used = 0;
  for (const {segment} of segmenter.segment(text)) {
    const cells = widthOf(segment);
    if (used + cells > width - 1) break;
    taken += segment;
    used += cells;
  }
  return taken + ellipsis;
}

/** Cuts or pads the text to exactly `width` cells. */
export function fit(text: string, width: number, ellipsis: string, align: 'left' | 'right' = 'left'): string {
  const short = cut(text, width, ellipsis);
  const space = ' '.repeat(Math.max(0, width - widthOf(short)));
  return align === 'left' ? short + space : space + short;
}

/** Wraps at spaces into lines of at most `width` cells. A longer word is broken at the end of the line. */
export function wrap(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    for (const piece of pieces(word, width)) {
      const joined = line === '' ? piece : `${line} ${piece}`;
      if (widthOf(joined) <= width) line = joined;
      else {
        lines.push(line);
        line = piece;
      }
    }
  }
  return [...lines, line];
}

function pieces(word: string, width: number): readonly string[] {
  if (widthOf(word) <= width) return [word];
  const found: string[] = [];
  let piece = '';
  for (const {segment} of segmenter.segment(word)) {
    if (widthOf(piece + segment) > width && piece !== '') {
      found.push(piece);
      piece = segment;
    } else piece += segment;
  }
  return [...found, piece];
}
