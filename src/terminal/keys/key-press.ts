// Converts chunks of terminal input into named key presses, and formats key names for display.

/** `name` is the name used in the command table: `j`, `G`, `enter`, `esc`, `ctrl+l`, `shift+tab`, `pageup`. */
export type KeyPress = {
  readonly name: string;
  /** The text that the key types into a field. Empty for keys that are not characters. */
  readonly text: string;
  /**
   * True if the key was the only one in its chunk of input. Fast typing over a slow connection arrives in chunks. Such
   * keys navigate and type normally, but a command that changes the cluster needs a key that arrived alone.
   */
  readonly alone: boolean;
};

/**
 * The flags of Ink's key object that are used here. They are declared locally so that this file does not import Ink.
 */
export type TerminalKey = {
  readonly [flag in (typeof namedFlags)[number][0]]?: boolean;
} & {readonly ctrl?: boolean; readonly shift?: boolean; readonly meta?: boolean; readonly eventType?: string};

const namedFlags = [
  ['upArrow', 'up'],
  ['downArrow', 'down'],
  ['leftArrow', 'left'],
  ['rightArrow', 'right'],
  ['pageDown', 'pagedown'],
  ['pageUp', 'pageup'],
  ['home', 'home'],
  ['end', 'end'],
  ['return', 'enter'],
  ['escape', 'esc'],
  ['tab', 'tab'],
  ['backspace', 'backspace'],
  ['delete', 'backspace'],
] as const;

const segmenter = new Intl.Segmenter(undefined, {granularity: 'grapheme'});

/** A longer chunk is a paste. A command typed ahead over a slow SSH connection, with its Enter, is well below this. */
const maxTypedChunkLength = 48;

/**
 * Detects a paste in a terminal without bracketed paste: the input is longer than fast typing, or has several lines.
 * Pasted text must never be interpreted as keys.
 */
export function isUnmarkedPaste(input: string): boolean {
  return input.length > maxTypedChunkLength || /[\r\n][^\r\n]/.test(input);
}

/** All key presses in one chunk of terminal input, in order. */
export function readKeys(input: string, key: TerminalKey): readonly KeyPress[] {
  if (key.eventType === 'release') return [];
  const named = namedFlags.find(([flag]) => key[flag] === true);
  if (named !== undefined) {
    const name = named[1] === 'tab' && key.shift === true ? 'shift+tab' : named[1];
    return [{name, text: '', alone: true}];
  }
  if (key.meta === true) return [];
  if (key.ctrl === true) return [{name: `ctrl+${input}`, text: '', alone: true}];
  const graphemes = [...segmenter.segment(input)].map(({segment}) => segment);
  return graphemes.flatMap((grapheme) => readGrapheme(grapheme, graphemes.length === 1));
}

function readGrapheme(grapheme: string, alone: boolean): readonly KeyPress[] {
  if (grapheme === '\r' || grapheme === '\n' || grapheme === '\r\n') return [{name: 'enter', text: '', alone}];
  if (grapheme === '\t') return [{name: 'tab', text: '', alone}];
  if (grapheme === '\x7f' || grapheme === '\b') return [{name: 'backspace', text: '', alone}];
  const control = /^[\x01-\x1a]$/.test(grapheme);
  if (control) return [{name: `ctrl+${String.fromCharCode(grapheme.charCodeAt(0) + 96)}`, text: '', alone}];
  if (/[\x00-\x1f\x7f-\x9f]/.test(grapheme)) return [];
  return [{name: grapheme === ' ' ? 'space' : grapheme, text: grapheme, alone}];
}

/** How special keys are written in the hints line and the help. */
const keyLabels: Readonly<Record<string, {readonly unicode: string; readonly ascii: string}>> = {
  enter: {unicode: '⏎', ascii: 'enter'},
  up: {unicode: '↑', ascii: 'up'},
  down: {unicode: '↓', ascii: 'down'},
  left: {unicode: '←', ascii: 'left'},
  right: {unicode: '→', ascii: 'right'},
  pageup: {unicode: 'PgUp', ascii: 'PgUp'},
  pagedown: {unicode: 'PgDn', ascii: 'PgDn'},
};

export function keyName(key: string, glyphs: 'unicode' | 'ascii'): string {
  return keyLabels[key]?.[glyphs] ?? (key.length === 1 ? key : key.replace('+', '-'));
}
