// A Row is one line of the screen, made of spans of text with a tone. It is fitted to an exact width before it is
// painted.

import type {Style} from './style.ts';
import {clean, cut, fit, widthOf} from './text-width.ts';
import type {Tone} from './theme.ts';

export type Span = {readonly text: string; readonly tone: Tone};
export type Row = readonly Span[];
export type Size = {readonly width: number; readonly height: number};

export const blankRow: Row = [];

export function span(text: string, tone: Tone = 'plain'): Span {
  return {text, tone};
}

/** A span of exactly `width` cells. */
export function cell(text: string, width: number, style: Style, tone: Tone = 'plain', align?: 'left' | 'right'): Span {
  return span(fit(shown(text, style), width, style.glyphs.ellipsis, align), tone);
}

/** The display width of the row. */
export function rowWidth(row: Row): number {
  return row.reduce((sum, piece) => sum + widthOf(clean(piece.text)), 0);
}

/** Cuts or pads the row to exactly `width` cells. */
export function fitRow(row: Row, width: number, style: Style): Row {
  const fitted: Span[] = [];
  let left = width;
  for (const piece of row) {
    if (left <= 0) break;
    const text = cut(shown(piece.text, style), left, style.glyphs.ellipsis);
    fitted.push({...piece, text});
    left -= widthOf(text);
  }
  return left > 0 ? [...fitted, span(' '.repeat(left))] : fitted;
}

/** Aligns one text left and another right. If they do not fit, the left one is cut. */
export function spread(left: Row, right: Row, width: number, style: Style): Row {
  const room = Math.max(0, width - rowWidth(right) - (right.length > 0 ? 1 : 0));
  const fitted = fitRow(left, room, style);
  return right.length > 0 ? [...fitted, span(' '), ...right] : fitted;
}

/** The line with its escape sequences, as it is written to the terminal. */
export function paintRow(row: Row, width: number, style: Style): string {
  return fitRow(row, width, style)
    .map((piece) => style.theme[piece.tone](piece.text))
    .join('');
}

/** Without UTF-8, a non-ASCII character would be garbage of unknown width, so each becomes a question mark. */
function shown(text: string, style: Style): string {
  const safe = clean(text);
  return style.glyphs.name === 'ascii' ? safe.replace(/[^\x20-\x7e]/gu, '?') : safe;
}

export type FrameTitle = {readonly left: string; readonly right?: string; readonly tone: Tone};

/** The rows and columns that a frame occupies. */
export const frameCost = {rows: 2, columns: 4} as const;

/** Draws `rows` inside a frame of exactly `width` cells. A frame marks a dialog that expects input. */
export function frameRows(title: FrameTitle, rows: readonly Row[], width: number, style: Style): readonly Row[] {
  const [topLeft, topRight, bottomLeft, bottomRight, line, side] = style.glyphs.frame;
  const inner = width - frameCost.columns;
  const right: Row = title.right === undefined ? [] : [span(` ${title.right} `, title.tone)];
  // The right-hand title shows the danger level, so it is never cut.
  const room = Math.max(0, width - frameCost.columns - rowWidth(right));
  const head = fitRow([span(` ${title.left} `, 'strong')], Math.min(rowWidth([span(title.left)]) + 2, room), style);
  const dashes = Math.max(0, width - 3 - rowWidth(head) - rowWidth(right));
  return [
    [
      span(topLeft, title.tone),
      ...head,
      span(line.repeat(dashes), title.tone),
      ...right,
      span(line + topRight, title.tone),
    ],
    ...rows.map((row) => [span(`${side} `, title.tone), ...fitRow(row, inner, style), span(` ${side}`, title.tone)]),
    [span(bottomLeft + line.repeat(width - 2) + bottomRight, title.tone)],
  ];
}

/** A horizontal rule of exactly `width` cells. */
export function ruleRow(width: number, style: Style): Row {
  return [cell(style.glyphs.rule.repeat(width), width, style, 'dim')];
}
