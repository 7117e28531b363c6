// Draws one frame of the console without a terminal, and reads it back as lines.

import {renderToString} from 'ink';
import stringWidth from 'string-width';
import type {ConsoleState} from '../../src/terminal/state/console-state.ts';
import {makeStyle, type StyleOptions} from '../../src/views/kit/style.ts';
import {Screen} from '../../src/views/screen.tsx';

export type Frame = {
  /** As the terminal would show it, without colours. */
  readonly lines: readonly string[];
  /** With every escape sequence. */
  readonly raw: string;
};

export function drawFrame(state: ConsoleState, options: Partial<StyleOptions> = {}): Frame {
  const style = makeStyle({theme: 'dark', glyphs: 'unicode', language: state.language, ...options});
  const raw = renderToString(<Screen state={state} style={style} />, {columns: state.size.columns});
  return {raw, lines: raw.replace(/\x1b\[[0-9;]*m/g, '').split('\n')};
}

const widths = new Map<string, number>();

/** The lines that are wider, by Unicode's tables. Most lines come again in frame after frame, and are measured once. */
export function widerThan(columns: number, lines: readonly string[]): readonly string[] {
  return lines.filter((line) => {
    const width = widths.get(line) ?? stringWidth(line);
    widths.set(line, width);
    return width > columns;
  });
}
