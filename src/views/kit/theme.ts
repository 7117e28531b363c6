// Themes map tones to colours. Views use only tones, never colours. NO_COLOR selects the `mono` theme.

import type {CellLevel, FindingLevel} from '../../base/core/level.ts';
import type {ThemeName} from '../../base/core/theme-name.ts';

/** The meanings that a span of text can have. */
export const tones = [
  'plain',
  'strong',
  'dim',
  'ok',
  'warning',
  'critical',
  'unknown',
  'none',
  'info',
  'accent',
  'operate',
  'added',
  'removed',
  'inverse',
] as const;

export type Tone = (typeof tones)[number];
export type Theme = Readonly<Record<Tone, (text: string) => string>>;

/**
 * Wraps text in SGR sequences. Ink is not used for this, because it ignores NO_COLOR and drops bold with FORCE_COLOR=0.
 */
function sgr(on: string, off: string): (text: string) => string {
  return (text) => `\x1b[${on}m${text}\x1b[${off}m`;
}

const plain = (text: string): string => text;
const bold = sgr('1', '22');
const dim = sgr('2', '22');
const inverse = sgr('7', '27');
const boldIn = (colour: string) => sgr(`1;${colour}`, '22;39');

// This theme uses the terminal's own 16-colour palette, which is readable on the background that the operator chose.
const dark: Theme = {
  plain,
  strong: bold,
  dim,
  ok: sgr('32', '39'),
  warning: boldIn('33'),
  critical: boldIn('31'),
  unknown: boldIn('35'),
  none: dim,
  info: sgr('36', '39'),
  accent: sgr('36', '39'),
  operate: boldIn('33'),
  added: sgr('32', '39'),
  removed: sgr('31', '39'),
  inverse,
};

const mono: Theme = {
  plain,
  strong: bold,
  dim,
  ok: plain,
  warning: bold,
  critical: bold,
  unknown: bold,
  none: dim,
  info: plain,
  accent: plain,
  operate: bold,
  added: plain,
  removed: plain,
  inverse,
};

// The palette's yellow, green and cyan are unreadable on white, so this theme uses fixed dark colours from the
// 256-colour palette.
const fixed = (colour: number): string => `38;5;${colour}`;
const light: Theme = {
  plain,
  strong: bold,
  dim: sgr(fixed(242), '39'),
  ok: sgr(fixed(28), '39'),
  warning: boldIn(fixed(130)),
  critical: boldIn(fixed(160)),
  unknown: boldIn(fixed(90)),
  none: sgr(fixed(242), '39'),
  info: sgr(fixed(25), '39'),
  accent: sgr(fixed(25), '39'),
  operate: boldIn(fixed(130)),
  added: sgr(fixed(28), '39'),
  removed: sgr(fixed(160), '39'),
  inverse,
};

/** White or black on a coloured background, for poor displays and low vision. This theme dims nothing. */
const onField = (foreground: number, background: number) => sgr(`1;${foreground};${background}`, '22;39;49');
const contrast: Theme = {
  plain,
  strong: bold,
  dim: plain,
  ok: boldIn('32'),
  warning: onField(30, 43),
  critical: onField(97, 41),
  unknown: onField(97, 45),
  none: plain,
  info: bold,
  accent: boldIn('36'),
  operate: onField(30, 43),
  added: boldIn('32'),
  removed: boldIn('31'),
  inverse,
};

export const themes: Readonly<Record<ThemeName, Theme>> = {dark, light, contrast, mono};

/** The tone for text of a level. `ok` stays plain, so that a healthy cluster is almost without colour. */
export function toneOfLevel(level: FindingLevel | CellLevel): Tone {
  return level === 'ok' ? 'plain' : level;
}
