// The lines around a page: the header with health and fault tolerance, the breadcrumb, and the timeline of a replay.

import {formatClock} from '../core/quantity.ts';
import {type Judgement, vipLocationOf} from '../core/verdict.ts';
import {openAlerts} from '../state/alerts.ts';
import {type ConsoleState, topLayer} from '../state/console-state.ts';
import type {Layer} from '../state/layers.ts';
import type {ReplayMark, ReplayView} from '../state/replay.ts';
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

/** A fault tolerance of 0 is highlighted even when every service is healthy (docs/services.md#failure-tolerance). */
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
  const location = judgement === null ? 'unknown' : vipLocationOf(judgement);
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

/** A rule of exactly the screen's width, with the path of open pages, the filter and the number of open alerts. */
export function breadcrumbRow(state: ConsoleState, style: Style, width: number): Row {
  const {rule} = style.glyphs;
  const left: Row = [span(rule.repeat(2), 'dim'), ...pathSpans(state, style), ...filterSpans(state, style)];
  const alerts = openAlerts(state);
  const right: Row =
    alerts === 0
      ? []
      : [span(` ${style.glyphs.level.warning} ${style.text('alerts.open', {count: alerts})} `, 'warning')];
  const between = width - rowWidth(left) - rowWidth(right) - 1;
  if (between < 0) return [...left];
  return [...left, span(rule.repeat(between), 'dim'), ...right, span(rule, 'dim')];
}

function pathSpans(state: ConsoleState, style: Style): Row {
  const names = state.layers.slice(1).map((layer) => layerName(layer, style));
  // The overview alone needs no path: the header names the cluster.
  if (names.length === 0) return [];
  const path = [style.text('crumb.overview'), ...names];
  return [
    span(' '),
    ...path.flatMap((name, index): Row => {
      const last = index === path.length - 1;
      const next: Row = last ? [] : [span(` ${style.glyphs.cursor} `, 'dim')];
      return [span(name, last ? 'strong' : 'dim'), ...next];
    }),
    span(' '),
  ];
}

function filterSpans(state: ConsoleState, style: Style): Row {
  const {filter} = topLayer(state).cursor;
  if (filter === '' || state.prompt !== null) return [];
  return [span(` /${filter} `, 'accent'), span(`${style.text('prompt.filtered')} `, 'dim')];
}

export function layerName(layer: Layer, style: Style): string {
  switch (layer.kind) {
    case 'service':
      return layer.service;
    case 'controller':
      return layer.host;
    case 'run':
    case 'step':
      return style.text('run.title', {run: layer.runId});
    case 'reading':
      return `${layer.about.service} ${layer.about.host}`;
    case 'plan':
      return `${style.text('plan.title')} ${layer.request.action}`;
    case 'choose':
    case 'field':
      return layer.request.action;
    default:
      return style.text(`crumb.${layer.kind}`);
  }
}

/** One line of exactly `width` cells. */
export function replayTimeline(view: ReplayView, zoneOffsetMinutes: number, width: number, style: Style): Row {
  const clock = (at: number): string => formatClock(at, zoneOffsetMinutes);
  const state = style.text(view.playing ? 'replay.playing' : 'replay.paused', {speed: view.speed});
  const left: Row = [span(` ${state} `, 'accent'), span(` ${clock(view.at)}  `, 'strong')];
  const right: Row = [span(`  ${clock(view.until)} `, 'dim')];
  const room = width - rowWidth(left) - rowWidth(right);
  return room < 10 ? left : [...left, ...track(view, room, style), ...right];
}

/** Each event is drawn with the symbol of its level. The part that has been played is highlighted. */
function track(view: ReplayView, width: number, style: Style): readonly Span[] {
  const length = Math.max(1, view.until - view.from);
  const column = (at: number): number => Math.min(width - 1, Math.floor(((at - view.from) / length) * (width - 1)));
  const here = column(view.at);
  const marks = new Map<number, ReplayMark>();
  // If two events fall into one column, the more severe one is shown.
  for (const mark of view.marks) {
    const before = marks.get(column(mark.at));
    if (before === undefined || severityRank(mark) >= severityRank(before)) marks.set(column(mark.at), mark);
  }
  return Array.from({length: width}, (_, index) => {
    if (index === here) return span(style.glyphs.cursor, 'strong');
    const mark = marks.get(index);
    if (mark !== undefined) return span(style.glyphs.level[mark.level], toneOfLevel(mark.level));
    return span(style.glyphs.rule, index < here ? 'accent' : 'dim');
  });
}

function severityRank({level}: ReplayMark): number {
  return {none: 0, ok: 1, warning: 2, unknown: 3, critical: 4}[level];
}
