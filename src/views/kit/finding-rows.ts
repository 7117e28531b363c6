// Draws a finding as a few lines, and formats its suggested fix.

import type {Finding} from '../../base/core/finding.ts';
import {remedyAction, remedyCommand} from '../../base/core/remedy.ts';
import type {ConsoleState} from '../../terminal/state/console-state.ts';
import {dialogOf} from '../../terminal/state/reduce-remedy.ts';
import {cell, type Row, rowWidth, span} from './row.ts';
import type {Style} from './style.ts';
import {clean, wrap} from './text-width.ts';
import {toneOfLevel} from './theme.ts';

export type FindingRowOptions = {
  readonly style: Style;
  readonly width: number;
  readonly selected: boolean;
  readonly maxLines: number;
  /** Replaces the finding's own message. */
  readonly sentence?: string | undefined;
};

/** The finding's message, prefixed with its host unless the message already names it. */
export function findingSentence(finding: Finding, style: Style): string {
  const text = clean(style.finding(finding));
  return finding.where === 'cluster' || text.includes(finding.where) ? text : `${finding.where}: ${text}`;
}

/**
 * At most `maxLines` lines, the last of which is cut if necessary. The selected finding shows the key for its details.
 */
export function findingRows(finding: Finding, options: FindingRowOptions): readonly Row[] {
  const {style, width, selected, maxLines} = options;
  const why: Row = selected
    ? [span(` ${style.glyphs.name === 'ascii' ? 'enter' : '⏎'} ${style.text('findings.why')} `, 'accent')]
    : [];
  const room = width - 5 - Math.max(8, rowWidth(why));
  const lines = wrap(options.sentence ?? findingSentence(finding, style), room);
  const shown = lines.slice(0, maxLines - 1);
  if (lines.length > shown.length) shown.push(lines.slice(shown.length).join(' '));
  const tone = toneOfLevel(finding.level);
  return shown.map((line, index) => [
    span(selected && index === 0 ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
    index === 0 ? span(`${style.glyphs.level[finding.level]} `, tone) : span('  '),
    cell(line, room, style, finding.level === 'info' ? 'dim' : tone === 'plain' ? 'plain' : lineTone(finding)),
    ...(index === 0 ? why : []),
  ]);
}

/** Only a critical finding colours its whole message. The others colour only their symbol. */
function lineTone(finding: Finding): 'critical' | 'plain' {
  return finding.level === 'critical' ? 'critical' : 'plain';
}

/** The key that plans the fix, or else the command to run. */
export function remedyText(remedy: string, state: ConsoleState, style: Style): string {
  const action = remedyAction(remedy)?.action;
  if (action === 'phases') return style.text('remedy.start');
  const form = dialogOf(state, action);
  const command = remedyCommand(remedy);
  return form === undefined ? command : `${style.text('remedy.key', {title: style.read(form.title)})} (${command})`;
}
