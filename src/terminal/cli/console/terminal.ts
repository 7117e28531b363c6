// Chooses the console's language, character set and theme from the options and the environment.

import type {Language} from '../../../base/core/message.ts';
import type {ThemeName} from '../../../base/core/theme-name.ts';
import {themeNames} from '../../../base/core/theme-name.ts';

export type ScreenChoice = {
  readonly language: Language;
  readonly glyphs: 'unicode' | 'ascii';
  readonly theme: ThemeName;
};

export type ScreenFlags = {readonly lang?: Language; readonly theme?: ThemeName; readonly color: boolean};

/** The command-line options that affect the screen. */
export function screenFlags({
  lang,
  theme,
  color,
}: {
  readonly lang?: Language | undefined;
  readonly theme?: ThemeName | undefined;
  readonly color: boolean;
}): ScreenFlags {
  return {color, ...(lang === undefined ? {} : {lang}), ...(theme === undefined ? {} : {theme})};
}

type Environment = Readonly<Record<string, string | undefined>>;

/** NO_COLOR (any non-empty value) and --no-color win over everything else, then --theme over HPCHA_THEME. */
export function chooseScreen(env: Environment, flags: ScreenFlags): ScreenChoice {
  // POSIX: LC_ALL overrides LC_CTYPE (characters) and LC_MESSAGES (language), and those override LANG.
  const characters = firstSet(env['LC_ALL'], env['LC_CTYPE'], env['LANG']);
  const words = firstSet(env['LC_ALL'], env['LC_MESSAGES'], env['LANG']);
  const utf8 = /utf-?8/i.test(characters);
  const colourless = (env['NO_COLOR'] ?? '') !== '' || !flags.color || env['TERM'] === 'dumb';
  return {
    language: flags.lang ?? (/^ko/i.test(words) ? 'ko' : 'en'),
    // An operator who passes --lang ko has a terminal that can show Unicode.
    glyphs: utf8 || flags.lang === 'ko' ? 'unicode' : 'ascii',
    theme: colourless ? 'mono' : (flags.theme ?? themeNamed(env['HPCHA_THEME']) ?? 'dark'),
  };
}

/** An unknown theme name falls back to the default instead of keeping the console from opening. */
function themeNamed(name: string | undefined): ThemeName | undefined {
  return themeNames.find((one) => one === name);
}

function firstSet(...values: readonly (string | undefined)[]): string {
  return values.find((value) => value !== undefined && value !== '') ?? '';
}
