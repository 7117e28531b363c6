// The log page: the merged log of all controllers, with the newest line at the bottom and colours by severity.

import {type LogLine, priorityNames} from '../base/core/facts/log-line.ts';
import {formatClock} from '../base/core/quantity.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {LogsLayer} from '../terminal/state/layers.ts';
import {matchingLines} from '../terminal/state/log-filter.ts';
import {cell, type Row, type Span, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import type {Page, PageContext} from './page.ts';
import {typedText} from './prompt-line.ts';

export function logsPage(context: PageContext, layer: LogsLayer, typing: boolean): Page {
  const {state, style, size} = context;
  const head = [titleRow(state, layer, style, size.width), filterRow(state, layer, typing, style)];
  const height = Math.max(1, size.height - head.length);
  const lines = matchingLines(layer.held ?? state.logs.lines, layer.filter);
  const last = Math.max(0, lines.length - height);
  const draw = (line: LogLine): readonly Row[] => lineRows(line, context, layer.wrapped);
  const rows =
    layer.held === null
      ? fromEnd(lines, height, draw)
      : fromLine(lines, Math.min(layer.cursor.line, last), height, draw);
  const body = lines.length === 0 ? [[span(`   ${style.text('logs.none')}`, 'dim')]] : rows;
  // While the log is followed, the cursor counts from the end. Moving up pauses it.
  return {rows: [...head, ...body], items: null, last};
}

function fromEnd(lines: readonly LogLine[], height: number, draw: (line: LogLine) => readonly Row[]): readonly Row[] {
  const found: (readonly Row[])[] = [];
  let count = 0;
  for (let index = lines.length - 1; index >= 0 && count < height; index -= 1) {
    const line = lines[index];
    if (line === undefined) break;
    const rows = draw(line);
    found.push(rows);
    count += rows.length;
  }
  return found.reverse().flat().slice(-height);
}

function fromLine(
  lines: readonly LogLine[],
  first: number,
  height: number,
  draw: (line: LogLine) => readonly Row[],
): readonly Row[] {
  const found: Row[] = [];
  for (let index = first; index < lines.length && found.length < height; index += 1) {
    const line = lines[index];
    if (line !== undefined) found.push(...draw(line));
  }
  return found.slice(0, height);
}

function titleRow(state: ConsoleState, layer: LogsLayer, style: Style, width: number): Row {
  const {span: period, sources, lines} = state.logs;
  const open = Object.values(sources).filter((source) => source.open).length;
  const count = state.summary.controllers.length;
  const left: Row = [
    span(` ${style.text('logs.title')} `, 'strong'),
    span(style.text('logs.sources', {open, count}), open === count ? 'dim' : 'warning'),
    span(`  ${style.text(`logs.span.${period}`)}  ${style.text('logs.lines', {count: lines.length})}`, 'dim'),
  ];
  const right: Span =
    layer.held === null ? span(style.text('logs.following'), 'ok') : span(style.text('logs.held'), 'warning');
  return spread(left, [right, span(' ')], width, style);
}

/** The active filters. A disconnected controller is named, so that its missing lines are not taken for a quiet log. */
function filterRow(state: ConsoleState, layer: LogsLayer, typing: boolean, style: Style): Row {
  const {priority, host, unit, words} = layer.filter;
  const disconnected = Object.entries(state.logs.sources).find(([, source]) => !source.open && source.why !== null);
  const activeFilters: Row = [
    span(
      `   ${host ?? style.text('logs.all-hosts')} ${style.glyphs.dot} ${unit ?? style.text('logs.all-units')}`,
      'dim',
    ),
    span(
      priority >= 7
        ? ` ${style.glyphs.dot} ${style.text('logs.all-severities')}`
        : ` ${style.glyphs.dot} ${style.text('logs.severity', {severity: priorityNames[priority] ?? ''})}`,
      priority >= 7 ? 'dim' : 'info',
    ),
  ];
  const typed: Row = typing
    ? [span('  /', 'accent'), ...typedText(words, state.afterCaret, style)]
    : words === ''
      ? []
      : [span(`  /${words}`, 'accent')];
  const unresponsive: Row =
    disconnected === undefined
      ? []
      : [span(`  ${style.text('logs.unheard', {host: disconnected[0], why: disconnected[1].why ?? ''})}`, 'warning')];
  return [...activeFilters, ...typed, ...unresponsive];
}

function lineRows(line: LogLine, {state, style, size}: PageContext, wrapped: boolean): readonly Row[] {
  const hostWidth = Math.min(12, Math.max(4, ...state.summary.controllers.map((host) => host.length)));
  const unitWidth = size.width >= 120 ? 18 : 10;
  const before: Row = [
    span(` ${formatClock(line.at, state.zoneOffsetMinutes)} `, 'dim'),
    cell(line.host, hostWidth, style, 'dim'),
    span(' '),
    cell(line.unit.replace(/\.service$/, ''), unitWidth, style, 'info'),
    span(' '),
  ];
  const tone = toneOf(line.priority);
  if (!wrapped) return [[...before, span(line.text, tone)]];
  const taken = 12 + hostWidth + unitWidth;
  const pieces = wrap(line.text, Math.max(20, size.width - taken));
  return pieces.map((piece, index) => [...(index === 0 ? before : [span(' '.repeat(taken))]), span(piece, tone)]);
}

function toneOf(priority: number): Tone {
  if (priority <= 3) return 'critical';
  if (priority === 4) return 'warning';
  return priority === 7 ? 'dim' : 'plain';
}
