// The Style that every view receives: the theme, the symbols and the language.

import type {ThemeName} from '../../core/command.ts';
import type {CellLevel, Finding, FindingLevel} from '../../core/finding.ts';
import {type Language, type Message, type ParamsOf, type Text, translate} from '../../core/message.ts';
import {type UiTextId, uiText, type uiTexts} from '../../text/console.ts';
import {findingText} from '../../text/findings.ts';
import {type Theme, themes} from './theme.ts';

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

export type Style = {
  readonly theme: Theme;
  readonly glyphs: GlyphSet;
  readonly language: Language;
  /** A text of the console's own catalogue. */
  text<Id extends UiTextId>(id: Id, ...params: ParamsOf<(typeof uiTexts)[Id]>): string;
  /** Translates a bilingual text that came with the data, such as the label of a cell. */
  readonly read: (text: Text | Message) => string;
  finding(finding: Finding): string;
};

export type StyleOptions = {
  readonly theme: ThemeName;
  readonly glyphs: GlyphSetName;
  readonly language: Language;
};

/** A locale without UTF-8 cannot display Hangul, so it always gets English. */
export function makeStyle(options: StyleOptions): Style {
  const ascii = options.glyphs === 'ascii';
  const language = ascii ? 'en' : options.language;
  const written = (text: string): string => (ascii ? toAscii(text) : text);
  return {
    theme: themes[options.theme],
    glyphs: glyphSets[options.glyphs],
    language,
    text: (id, ...[params]) => written(uiText(language, id, params)),
    read: (text) => written(translate(text, language)),
    finding: (finding) => written(findingText(finding, language)),
  };
}
