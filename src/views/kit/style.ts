// The Style that every view receives: the theme, the symbols and the language.

import type {Finding} from '../../base/core/finding.ts';
import {type Language, type Message, type Text, translate} from '../../base/core/message.ts';
import type {ParamsOf} from '../../base/core/message-catalogue.ts';
import type {ThemeName} from '../../base/core/theme-name.ts';
import {type UiTextId, uiText, type uiTexts} from '../../base/text/console.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {type GlyphSet, type GlyphSetName, glyphSets, toAscii} from './glyphs.ts';
import {type Theme, themes} from './theme.ts';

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
