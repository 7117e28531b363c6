// The matrix of the overview: one row per service, one column per controller, and each service's fault tolerance.

import {type HostName, type ServiceId, services} from '../base/core/service.ts';
import type {Cell, ServiceVerdict} from '../base/core/verdict.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {cellKey} from '../terminal/state/last-seen.ts';
import {cell, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';
import {toneOfLevel} from './kit/theme.ts';
import {cellSpans} from './matrix-cell.ts';
import {factSummary} from './services/facts.ts';

const labelWidth = 14;
const toleranceWidth = 9;
const minColumnWidth = 6;
const maxColumnWidth = 40;
const minSummaryWidth = 8;
/** A constant, so that the columns do not move when a summary changes. */
const typicalSummaryWidth = 52;
/** From this width on, a failed cell has room for both its age and its last known label. */
const minWidthForStaleAge = 150;

export type MatrixColumns = {
  readonly hosts: readonly HostName[];
  readonly hidden: number;
  readonly width: number;
  /** The width left for the service's summary, or 0 if there is no room for it. */
  readonly line: number;
};

/**
 * All controller columns have the same width. If even narrow ones do not fit, the last controllers are replaced by a
 * count. `wanted` is the width of the widest label. Extra space goes to the service's summary, which is the most
 * informative part.
 */
export function matrixColumns(
  hosts: readonly HostName[],
  width: number,
  wanted: number,
  summaryWidth = 0,
): MatrixColumns {
  const room = width - labelWidth - toleranceWidth;
  const capacity = Math.max(1, Math.floor(room / minColumnWidth));
  const shownHosts = hosts.length <= capacity ? hosts : hosts.slice(0, capacity - 1);
  const hidden = hosts.length - shownHosts.length;
  const count = Math.max(1, shownHosts.length);
  const forHosts = hidden > 0 ? room - minColumnWidth : room;
  const fair = Math.floor(forHosts / count);
  const wantedLine =
    width >= 76
      ? Math.max(minSummaryWidth, Math.floor(width / 4), Math.min(summaryWidth, Math.floor(width / 2))) + 2
      : 0;
  // Space goes to the labels first, then to the summary, then to extra facts in the cells.
  const each = Math.min(maxColumnWidth, Math.max(Math.min(wanted, fair), Math.floor((forHosts - wantedLine) / count)));
  const line = room - each * shownHosts.length - (hidden > 0 ? minColumnWidth : 0) - 1;
  return {hosts: shownHosts, hidden, width: Math.max(1, each), line: line >= minSummaryWidth ? line : 0};
}

/** Exactly eight rows: the header and the seven services. `selected` is the service under the cursor. */
export function matrixRows(
  state: ConsoleState,
  style: Style,
  width: number,
  selected: ServiceId | null,
  column: number,
): readonly Row[] {
  const columns = matrixColumns(
    state.summary.controllers,
    width,
    wantedWidth(state, style, width),
    typicalSummaryWidth,
  );
  return [headRow(state, style, columns), ...services.map((service) => serviceRow(service))];

  function serviceRow(service: ServiceId): Row {
    const verdict = state.judgement?.services[service];
    const here = service === selected;
    return [
      span(here ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
      cell(service, labelWidth - 4, style, here ? 'strong' : 'plain'),
      ...columns.hosts.flatMap((host, index) => [
        span(here && column === index + 1 ? style.glyphs.cursor : ' ', 'accent'),
        // The trailing blank of a cell is replaced by the cursor position of the next one.
        ...hostCell(service, host, verdict?.controllers[host]).slice(0, -1),
      ]),
      span(' '),
      ...(columns.hidden > 0 ? [cell('', minColumnWidth, style)] : []),
      ...toleranceCells(service, verdict, columns, style),
    ];
  }

  function hostCell(service: ServiceId, host: HostName, seen: Cell | undefined): Row {
    return cellSpans(seen, {
      lastLabel: state.lastLabels[cellKey(service, host)],
      now: state.now,
      style,
      width: columns.width,
      more: columns.width > 24 ? factSummary(service, seen, style) : '',
    });
  }
}

function headRow(state: ConsoleState, style: Style, columns: MatrixColumns): Row {
  const names = columns.hosts.map((host) => hostHead(state, style, host, columns.width));
  const hidden =
    columns.hidden > 0
      ? [cell(style.text('matrix.more-controllers', {count: columns.hidden}), minColumnWidth, style, 'dim')]
      : [];
  return [
    span(' '.repeat(labelWidth)),
    ...names.flat(),
    ...hidden,
    cell(style.text('matrix.may-lose'), toleranceWidth, style, 'dim', 'right'),
  ];
}

/**
 * Marks an unreachable controller in the header, so that a host failure is easy to distinguish from a service failure.
 */
function hostHead(state: ConsoleState, style: Style, host: HostName, width: number): Row {
  const controller = state.judgement?.controllers[host];
  if (controller?.reach !== 'lost') return [cell(host, width - 1, style, 'strong'), span(' ')];
  const level = controller.confirmedLost ? 'critical' : 'unknown';
  return [cell(`${style.glyphs.level[level]} ${host}`, width - 1, style, level), span(' ')];
}

function toleranceCells(
  service: ServiceId,
  verdict: ServiceVerdict | undefined,
  columns: MatrixColumns,
  style: Style,
): Row {
  const tolerance = verdict?.tolerance ?? null;
  const text = tolerance === null ? style.glyphs.dash : String(tolerance);
  const off = verdict === undefined || verdict.level === 'none';
  const tone = tolerance === 0 && !off ? 'warning' : tolerance === null ? 'dim' : 'plain';
  const meter = tolerance === null ? '' : toleranceMeter(tolerance, bestTolerance(service, verdict), style);
  const number = [cell(text, 2, style, tone, 'right'), span(' '), cell(meter, toleranceWidth - 4, style, tone)];
  if (columns.line === 0) return number;
  const lineTone = verdict === undefined || verdict.level === 'ok' ? 'dim' : toneOfLevel(verdict.level);
  const line = verdict === undefined ? '' : wholeClauses(style.read(verdict.line), columns.line);
  return [...number, span(' '), cell(line, columns.line, style, lineTone)];
}

/**
 * The width of the longest label, with its symbol and trailing blank. A wide screen also reserves the space that a
 * failed cell needs, so that the columns do not move when something fails.
 */
function wantedWidth({judgement}: ConsoleState, style: Style, width: number): number {
  const words = Object.values(judgement?.services ?? {}).flatMap(({controllers}) =>
    Object.values(controllers).flatMap(({word, level}) => (level === 'none' ? [] : [widthOf(style.read(word))])),
  );
  const lost = width < minWidthForStaleAge ? 0 : widthOf(style.text('cell.lost', {age: '59m'})) + 1;
  return Math.max(8, ...words) + 3 + lost;
}

/**
 * Keeps as many complete clauses as fit. The first clause is the diagnosis and is always shown, even if it has to be
 * cut: `3 of 3 responding` without the preceding `no Primary component` would suggest the opposite.
 */
function wholeClauses(line: string, width: number): string {
  const [first = '', ...others] = line.split(', ');
  let shown = first;
  for (const clause of others) {
    const longer = `${shown}, ${clause}`;
    if (widthOf(longer) > width) break;
    shown = longer;
  }
  return shown;
}

/**
 * A meter with a filled symbol for each controller failure that is still tolerated, and an empty one for each that a
 * healthy service would tolerate in addition. Above four, only the number is shown.
 */
function toleranceMeter(left: number, best: number, style: Style): string {
  const capacity = Math.max(left, best);
  if (capacity > toleranceWidth - 5) return '';
  return style.glyphs.pip.left.repeat(left) + style.glyphs.pip.gone.repeat(Math.max(0, capacity - left));
}

/**
 * The fault tolerance of a healthy service: all but one controller for services with standbys, otherwise a minority.
 */
function bestTolerance(service: ServiceId, verdict: ServiceVerdict | undefined): number {
  const members = Object.values(verdict?.controllers ?? {}).filter((cell) => cell.level !== 'none').length;
  const takesOver = service === 'slurm' || service === 'keepalived' || service === 'web';
  return Math.max(0, takesOver ? members - 1 : Math.floor((members - 1) / 2));
}
