// The drill page: its progress, the time until the automatic revert, and one timeline per service or canary stream.

import {type DrillSpec, type DrillState, drillStates} from '../core/drill/drill.ts';
import {type LiveDrill, type LiveRow, type LiveTimeline, liveTimeline, type SliceKind} from '../core/drill/timeline.ts';
import {formatDuration, formatSeconds} from '../core/quantity.ts';
import type {LayerOf} from '../state/layers.ts';
import {isInProgress, type RunView} from '../state/run-view.ts';
import {cell, type Row, rowWidth, ruleRow, type Size, type Span, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import type {Tone} from './kit/theme.ts';
import {type Page, type PageContext, textPage} from './page.ts';
import {runSign, runTone} from './run-page.ts';

export function drillHead(run: RunView, drill: LiveDrill, style: Style, width: number): readonly Row[] {
  const {spec} = drill;
  const state = run.finished?.result ?? (run.fault === null ? 'running' : 'orphaned');
  const title: Row = [
    span(` ${spec.drill} ${style.read(spec.title)}`, 'strong'),
    span(`  ${style.text('drill.on', {target: spec.target})}`),
  ];
  const right: Row = [span(`${runSign(state, style)} ${style.text(`run.state.${state}`)} `, runTone(state))];
  const line = run.steps[run.plan?.steps[0]?.id ?? '']?.line ?? '';
  return [
    spread(title, right, width, style),
    statesRow(drill, isInProgress(run), style, width),
    faultRow(run, drill, style),
    ...(isInProgress(run) && line !== '' ? [[span(` ${style.read(line)}`, 'dim')] satisfies Row] : []),
  ];
}

/** All states of a drill, with the current one marked. A narrow screen shows only those around the current one. */
function statesRow(drill: LiveDrill, inProgress: boolean, style: Style, width: number): Row {
  const now = drill.state === null ? -1 : drillStates.indexOf(drill.state);
  const words = drillStates.map((state, index): Row => [stateSpan(state, index - now, inProgress, style), span('  ')]);
  const all: Row = [span(' '), ...words.flat()];
  if (rowWidth(all) <= width) return all;
  const around = words.slice(Math.max(0, now - 1), Math.max(0, now - 1) + 4).flat();
  return [span(` ${style.glyphs.ellipsis} `, 'dim'), ...around, span(style.glyphs.ellipsis, 'dim')];
}

function stateSpan(state: DrillState, distance: number, inProgress: boolean, style: Style): Span {
  const {level, running, waiting} = style.glyphs;
  const word = style.text(`drill.state.${state}`);
  if (distance > 0) return span(`${waiting} ${word}`, 'dim');
  if (distance < 0 || (!inProgress && state === 'reported')) return span(`${level.ok} ${word}`, 'ok');
  // The drill was aborted in this state.
  if (!inProgress) return span(`${level.critical} ${word}`, 'critical');
  return span(`${running} ${word}`, 'accent');
}

function faultRow(run: RunView, drill: LiveDrill, style: Style): Row {
  const {spec} = drill;
  const at = (wanted: DrillState): number | null => drill.states.find(({state}) => state === wanted)?.at ?? null;
  const now = Math.max(drill.ticks.at(-1)?.at ?? 0, drill.states.at(-1)?.at ?? 0);
  const [faultAt, restoredAt, armedAt] = [at('inject'), at('restore'), at('armed')];
  if (restoredAt !== null)
    return [span(` ${style.text('drill.restored', {since: formatSeconds(now - restoredAt)})}`, 'ok')];
  if (faultAt === null) return [span(` ${style.text('drill.before')}`, 'dim')];
  const broken = span(` ${style.text('drill.broken', {since: formatSeconds(now - faultAt)})}  `, 'warning');
  if (armedAt === null || spec.injections.length === 0) return [broken];
  // Without a Runner the run log stops, so the remaining time is unknown. The target still reverts automatically.
  if (!isInProgress(run)) return [broken, span(style.text('drill.overdue'), 'warning')];
  const power = spec.injections.some(({via}) => via === 'power');
  const left = formatSeconds(spec.ttlSeconds * 1000 - (now - armedAt));
  const params = {target: spec.target, left};
  return [broken, span(style.text(power ? 'drill.dead-man-power' : 'drill.dead-man', params), 'dim')];
}

/** The result, the Runner's summary, and the command that prints the report. */
export function drillTail(run: RunView, style: Style, width: number): readonly Row[] {
  if (isInProgress(run)) return [];
  const result = style.text(`run.state.${run.finished?.result ?? 'orphaned'}`);
  const seen = Object.values(run.steps).map(({saw}) => saw);
  const texts = [run.fault ?? '', ...seen, run.finished?.account ?? ''].filter((text) => text !== '');
  const lines = texts
    .flatMap((text) => style.read(text).split('\n'))
    .flatMap((text) => wrap(text, Math.max(20, width - 3)));
  return [
    [span(` ${style.text('drill.ended', {result})}`, runTone(run.finished?.result ?? 'orphaned'))],
    ...lines.slice(0, 8).map((line): Row => [span(`   ${line}`)]),
    [span(` ${style.text('drill.report', {run: run.runId})}`, 'dim')],
  ];
}

const label = {service: 11, through: 10, from: 9} as const;
const right = {now: 14, gap: 8, predicted: 9} as const;
const before = 1 + label.service + label.through + label.from;
const behind = 1 + right.now + right.gap + right.predicted;
/** Below this width the observer column is dropped in favour of the measurements. */
const narrow = 90;

function labelsWidth(width: number): number {
  return width < narrow ? before - label.from : before;
}

/** The number of columns available for the timeline. */
export function timelineWidth(width: number): number {
  return Math.max(8, width - labelsWidth(width) - behind - 1);
}

export function headRow(style: Style, width: number): Row {
  const translate = (id: 'service' | 'through' | 'from' | 'now' | 'gap' | 'predicted'): string =>
    style.text(`drill.column.${id}`);
  return [
    span(' '),
    cell(translate('service'), label.service, style, 'dim'),
    cell(translate('through'), label.through, style, 'dim'),
    ...(width < narrow ? [] : [cell(translate('from'), label.from, style, 'dim')]),
    cell('', timelineWidth(width) + 1, style),
    cell(translate('now'), right.now, style, 'dim'),
    cell(translate('gap'), right.gap, style, 'dim', 'right'),
    cell(translate('predicted'), right.predicted, style, 'dim', 'right'),
  ];
}

type RowPosition = {
  readonly spec: DrillSpec;
  /** The first row of a service, which shows the service's name and its expected downtime. */
  readonly first: boolean;
  /** The current status is shown only while the drill is running. */
  readonly goingOn: boolean;
};

export function timelineRow(
  row: LiveRow,
  {spec, first, goingOn: inProgress}: RowPosition,
  style: Style,
  width: number,
): Row {
  const predicted = spec.predicted[row.service] ?? null;
  const from =
    row.vantage === null
      ? style.text('drill.both')
      : row.vantage === 'console'
        ? style.text('drill.here')
        : (spec.vantage ?? '');
  return [
    span(' '),
    cell(first ? row.service : '', label.service, style, 'strong'),
    cell(row.through ?? style.text('drill.both'), label.through, style),
    ...(width < narrow ? [] : [cell(from, label.from, style, 'dim')]),
    ...slices(row.slices, timelineWidth(width), style),
    span(' '),
    inProgress ? nowCell(row, style) : cell('', right.now, style),
    cell(downtimeText(row, style), right.gap, style, downtimeTone(row, predicted), 'right'),
    cell(first ? predictedText(predicted, style) : '', right.predicted, style, 'dim', 'right'),
  ];
}

/** A dash means that the drill is not expected to interrupt this service. */
function predictedText(predicted: number | null, style: Style): string {
  if (predicted === null) return '';
  return predicted === 0 ? style.glyphs.dash : formatDuration(predicted);
}

function nowCell({silentMs, slices: kinds}: LiveRow, style: Style): Span {
  if (silentMs !== null) {
    const since = formatSeconds(silentMs);
    return cell(`${style.glyphs.level.critical} ${style.text('drill.silent', {since})}`, right.now, style, 'critical');
  }
  const last = kinds.at(-1) ?? 'idle';
  const tone = toneOf(last);
  return cell(
    `${last === 'ok' ? style.glyphs.level.ok : style.glyphs.level.warning} ${style.text('drill.acks')}`,
    right.now,
    style,
    tone,
  );
}

function downtimeText({longestMs}: LiveRow, style: Style): string {
  if (longestMs === null) return '';
  return longestMs === 0 ? style.glyphs.dash : formatDuration(longestMs);
}

/**
 * Critical if the downtime exceeds the prediction by the margin that the report uses (docs/services.md#failover-times).
 */
function downtimeTone({longestMs}: LiveRow, predicted: number | null): Tone {
  if (longestMs === null || longestMs === 0) return 'plain';
  return predicted !== null && longestMs > predicted * 1.5 + 500 ? 'critical' : 'warning';
}

function slices(kinds: readonly SliceKind[], width: number, style: Style): readonly Span[] {
  const runs: {kind: SliceKind; length: number}[] = [];
  for (const kind of kinds) {
    const last = runs.at(-1);
    if (last?.kind === kind) last.length += 1;
    else runs.push({kind, length: 1});
  }
  const drawn = runs.map(({kind, length}) => span(sliceSymbol(kind, style).repeat(length), toneOf(kind)));
  return [...drawn, span(' '.repeat(Math.max(0, width - kinds.length)))];
}

/** The symbols differ in density, so that they can be distinguished without colour. */
function sliceSymbol(kind: SliceKind, style: Style): string {
  const {full, empty, dot} = style.glyphs;
  if (style.glyphs.name === 'ascii') return {ok: '#', some: '+', none: '.', idle: ' '}[kind];
  return {ok: full, some: empty, none: dot, idle: ' '}[kind];
}

function toneOf(kind: SliceKind): Tone {
  const tones: Readonly<Record<SliceKind, Tone>> = {ok: 'ok', some: 'warning', none: 'critical', idle: 'dim'};
  return tones[kind];
}

export function marksRow({marks}: LiveTimeline, style: Style, width: number): Row {
  const columns = Array.from({length: timelineWidth(width)}, () => ' ');
  for (const {column, mark} of marks) columns[column] = mark;
  return [cell('', labelsWidth(width), style), span(columns.join('').trimEnd(), 'accent')];
}

export function legendRow({secondsPerColumn}: LiveTimeline, style: Style): Row {
  const params = {
    seconds: secondsPerColumn,
    ok: sliceSymbol('ok', style),
    some: sliceSymbol('some', style),
    none: sliceSymbol('none', style),
  };
  return [span(` ${style.text('drill.legend', params)}`, 'dim')];
}

export function drillPage({state, style, size}: PageContext, layer: LayerOf<'drill'>): Page {
  const {run} = state;
  const drill = run?.runId === layer.runId ? run.drill : null;
  if (run === null || drill === null) {
    const what = span(` ${style.text('run.title', {run: layer.runId})}  ${style.text('run.waiting')}`, 'dim');
    return {rows: [[what]], items: null, last: 0};
  }
  const head = [...drillHead(run, drill, style, size.width), ruleRow(size.width, style)];
  const tail = drillTail(run, style, size.width);
  const body = timeline(drill, isInProgress(run), style, {...size, height: size.height - head.length - tail.length});
  const page = textPage([...body, ...tail], layer.cursor.line, Math.max(1, size.height - head.length));
  return {...page, rows: [...head, ...page.rows].slice(0, size.height)};
}

/** Shows one row per stream if all of them fit, and otherwise one row per service. */
function timeline(drill: LiveDrill, inProgress: boolean, style: Style, {width, height}: Size): readonly Row[] {
  const columns = timelineWidth(width);
  const streams = liveTimeline(drill, columns, 'stream');
  if (streams.rows.length === 0) return [[span(` ${style.text('drill.waiting')}`, 'dim')]];
  const fixed = 3;
  const shown = streams.rows.length + fixed <= height ? streams : liveTimeline(drill, columns, 'service');
  return rowsOf(shown, drill, inProgress, style, width);
}

function rowsOf(
  shown: LiveTimeline,
  drill: LiveDrill,
  inProgress: boolean,
  style: Style,
  width: number,
): readonly Row[] {
  return [
    headRow(style, width),
    ...shown.rows.map((row, index) => {
      const first = shown.rows[index - 1]?.service !== row.service;
      return timelineRow(row, {spec: drill.spec, first, goingOn: inProgress}, style, width);
    }),
    marksRow(shown, style, width),
    legendRow(shown, style),
  ];
}
