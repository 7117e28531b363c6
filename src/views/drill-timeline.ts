// The rows of a drill's timeline: one per canary stream or service, the fault and restore marks, and the legend.

import type {DrillSpec} from '../base/core/drill/drill.ts';
import type {LiveRow, LiveTimeline} from '../base/core/drill/live-timeline.ts';
import type {SliceKind} from '../base/core/drill/timeline.ts';
import {formatDuration, formatSeconds} from '../base/core/quantity.ts';
import {cell, type Row, type Span, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import type {Tone} from './kit/theme.ts';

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
 * Critical if the downtime exceeds the prediction by the margin that the report uses
 * (docs/development/services.md#failover-times).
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
