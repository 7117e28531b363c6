// Draws text that is being edited, and the prompt on the bottom line.

import type {Prompt} from '../terminal/state/console-state.ts';
import {aroundCaret} from '../terminal/state/reduce-text.ts';
import {type Row, rowWidth, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';

/** Draws an edited text with its caret. A text wider than `room` columns is cut to the part around the caret. */
export function typedText(
  text: string,
  afterCaret: number,
  style: Style,
  {room = Number.POSITIVE_INFINITY, tone}: {readonly room?: number; readonly tone?: Tone} = {},
): Row {
  const {left, right} = aroundCaret(text, afterCaret);
  const shownLeft = [...left];
  while (widthOf(shownLeft.join('')) > room) shownLeft.shift();
  const shownRight = [...right];
  while (shownRight.length > 0 && widthOf(shownLeft.join('')) + widthOf(shownRight.join('')) > room) shownRight.pop();
  return [
    span(shownLeft.join(''), tone),
    span(style.glyphs.caret, 'accent'),
    ...(shownRight.length === 0 ? [] : [span(shownRight.join(''), tone)]),
  ];
}

/** The prompt line. */
export function promptRow(prompt: Prompt, afterCaret: number, style: Style, width: number): Row {
  const sign = prompt.kind === 'command' ? ':' : '/';
  const room = width - 4;
  const help = prompt.kind === 'command' ? style.text('prompt.command') : style.text('prompt.filter');
  const line: Row = [span(` ${sign}`, 'accent'), ...typedText(prompt.text, afterCaret, style, {room, tone: 'strong'})];
  const rest = width - rowWidth(line) - widthOf(help) - 2;
  return rest > 2 ? [...line, span(' '.repeat(rest)), span(help, 'dim')] : line;
}

/** The line above the prompt: an error or the completion candidates, or null if there are neither. */
export function promptNoticeRow(prompt: Prompt, style: Style, width: number): Row | null {
  if (prompt.kind !== 'command') return null;
  if (prompt.fault !== null) return [span(` ${style.glyphs.level.critical} ${style.read(prompt.fault)}`, 'critical')];
  if (prompt.candidates.length === 0) return null;
  const shown: string[] = [];
  let room = width - 6;
  for (const candidate of prompt.candidates) {
    room -= widthOf(candidate) + 2;
    if (room < 0) break;
    shown.push(candidate);
  }
  const more = shown.length < prompt.candidates.length ? ` ${style.glyphs.ellipsis}` : '';
  return [span(` ${shown.join('  ')}${more}`, 'accent')];
}
