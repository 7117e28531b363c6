// The symbols on the screen, in Unicode and in ASCII for locales without UTF-8.

import type {CellLevel, FindingLevel} from '../../base/core/level.ts';

export type GlyphSetName = 'unicode' | 'ascii';

/** The symbols on the screen. Each is one cell wide. */
export type GlyphSet = {
  readonly name: GlyphSetName;
  readonly level: Readonly<Record<FindingLevel | CellLevel, string>>;
  readonly cursor: string;
  readonly ellipsis: string;
  readonly rule: string;
  readonly arrow: string;
  readonly dash: string;
  readonly dot: string;
  readonly running: string;
  readonly waiting: string;
  readonly caret: string;
  readonly full: string;
  readonly empty: string;
  /** The eight heights of a sparkline, lowest first. `gap` stands for a missing measurement. */
  readonly spark: readonly [string, string, string, string, string, string, string, string];
  readonly gap: string;
  /** The fault tolerance meter: one failure that is still tolerated, and one that no longer is. */
  readonly pip: {readonly left: string; readonly gone: string};
  /** Corners and sides of a frame: top left, top right, bottom left, bottom right, horizontal, vertical. */
  readonly frame: readonly [string, string, string, string, string, string];
};

const unicode: GlyphSet = {
  name: 'unicode',
  level: {ok: '✔', warning: '▲', critical: '✖', unknown: '?', none: '·', info: 'i'},
  cursor: '›',
  ellipsis: '…',
  rule: '─',
  arrow: '→',
  dash: '–',
  dot: '·',
  running: '▸',
  waiting: '·',
  caret: '▏',
  full: '█',
  empty: '░',
  spark: ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'],
  gap: '·',
  pip: {left: '●', gone: '○'},
  frame: ['┌', '┐', '└', '┘', '─', '│'],
};

const ascii: GlyphSet = {
  name: 'ascii',
  level: {ok: '+', warning: '!', critical: 'x', unknown: '?', none: '-', info: 'i'},
  cursor: '>',
  ellipsis: '~',
  rule: '-',
  arrow: '>',
  dash: '-',
  dot: '-',
  running: '>',
  waiting: '.',
  caret: '_',
  full: '#',
  empty: '.',
  spark: ['_', ',', '-', '~', '=', '+', '*', '#'],
  gap: '.',
  pip: {left: 'o', gone: '.'},
  frame: ['+', '+', '+', '+', '-', '|'],
};

export const glyphSets: Readonly<Record<GlyphSetName, GlyphSet>> = {unicode, ascii};

/** Replaces the symbols that occur in the console's texts, for locales without UTF-8. */
export function toAscii(text: string): string {
  return text
    .replaceAll('…', '...')
    .replaceAll('→', '->')
    .replaceAll('–', '-')
    .replaceAll('·', '-')
    .replaceAll('⏎', 'enter')
    .replaceAll('↓', 'down')
    .replaceAll('↑', 'up')
    .replaceAll('×', 'x')
    .replaceAll('•••', '***');
}
