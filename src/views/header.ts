// The two header lines: health, fault tolerance and mode, then the VIP owner and the host counts.

import type {Judgement} from '../base/core/verdict.ts';
import {locateVip} from '../base/core/vip-location.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {cell, type Row, rowWidth, type Span, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';

export function headerRows(state: ConsoleState, style: Style, width: number): readonly Row[] {
  return [verdictRow(state, style, width), vipAndCountsRow(state, style, width)];
}

function verdictRow(state: ConsoleState, style: Style, width: number): Row {
  const mode = modeSpans(state, style);
  const verdict = verdictSpans(state, style);
  const taken = rowWidth(mode) + rowWidth(verdict) + 5;
  const name = Math.max(4, Math.min(widthOf(state.summary.cluster), width - taken, Math.floor(width / 3)));
  const gap = Math.max(1, Math.min(12, Math.floor((width - taken - name) / 3)));
  const left = [span(' '), cell(state.summary.cluster, name, style, 'strong'), span(' '.repeat(gap)), ...verdict];
  return spread(left, [...mode, span(' ')], width, style);
}

function verdictSpans({judgement, summary}: ConsoleState, style: Style): Row {
  if (judgement === null) {
    const asking = style.text('header.asking', {count: summary.controllers.length});
    return [span(`${style.glyphs.level.unknown} ${style.text('level.unknown')}`, 'unknown'), dot(style), span(asking)];
  }
  const {level} = judgement;
  const word = `${style.glyphs.level[level]} ${style.text(`level.${level}`)}`;
  const tone = level === 'ok' ? 'ok' : toneOfLevel(level);
  return [span(word, tone), dot(style), toleranceSpan(judgement, style)];
}

function dot(style: Style): Span {
  return span(` ${style.glyphs.dot} `, 'dim');
}

/**
 * A fault tolerance of 0 is highlighted even when every service is healthy
 * (docs/development/services.md#fault-tolerance).
 */
function toleranceSpan({tolerance}: Judgement, style: Style): Span {
  if (tolerance === null) return span(style.text('header.may-lose-unknown'), 'dim');
  if (tolerance <= 0) return span(style.text('header.may-lose-0'), 'warning');
  if (tolerance === 1) return span(style.text('header.may-lose-1'));
  return span(style.text('header.may-lose-n', {count: tolerance}));
}

function modeSpans({mode, summary}: ConsoleState, style: Style): Row {
  const lab: Row = summary.lab ? [span(style.text('header.lab'), 'accent'), span(' ')] : [];
  if (mode.kind === 'operate') return [...lab, span(style.text('mode.operate'), 'operate')];
  return [...lab, span(style.text(mode.locked ? 'mode.watch-only' : 'mode.watch'), 'dim')];
}

/** The VIP and its owners are never cut. The counts on the right are dropped from the end when space runs out. */
function vipAndCountsRow(state: ConsoleState, style: Style, width: number): Row {
  const left: Row = [span(' '), vipSpan(state, style)];
  let counts = countSpans(state, style);
  const joined = (): Row => counts.flatMap((one, index) => (index === 0 ? [one] : [dot(style), one]));
  while (counts.length > 1 && rowWidth(left) + rowWidth(joined()) + 3 > width) counts = counts.slice(0, -1);
  return spread(left, [...joined(), span(' ')], width, style);
}

function vipSpan({judgement, summary}: ConsoleState, style: Style): Span {
  const {vip} = summary;
  const location = judgement === null ? 'unknown' : locateVip(judgement);
  if (typeof location === 'string') {
    return span(style.text(`header.vip-${location}`, {vip}), location === 'nowhere' ? 'critical' : 'dim');
  }
  const on = style.text('header.vip-on', {vip, owners: location.join(' + ')});
  return location.length === 1 ? span(on) : span(on, 'critical');
}

/** A run in progress and unreachable controllers come before the plain counts. */
function countSpans(state: ConsoleState, style: Style): readonly Span[] {
  const {summary, judgement} = state;
  const running = state.runs?.find((run) => run.state === 'running');
  const count = summary.controllers.length;
  const polledOnly = Object.keys(state.unheard).filter((host) => judgement?.controllers[host]?.reach === 'seen').length;
  const unresponsive = Object.values(judgement?.controllers ?? {}).filter((one) => one.reach === 'lost').length;
  const nodes = style.text(summary.computeNodes === 1 ? 'header.nodes-1' : 'header.nodes-n', {
    count: summary.computeNodes,
  });
  return [
    ...(running === undefined ? [] : [span(style.text('header.run', {run: running.runId}), 'accent')]),
    unresponsive === 0
      ? span(style.text('header.controllers', {count}))
      : span(style.text('header.controllers-seen', {seen: count - unresponsive, count}), 'warning'),
    ...(polledOnly === 0 ? [] : [span(style.text('header.unheard', {count: polledOnly}), 'dim')]),
    ...(summary.computeNodes > 0 ? [span(nodes)] : []),
  ];
}
