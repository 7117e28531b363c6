// A table with one column per controller. If a probe fails, its last known values are shown dimmed and marked.

import {formatAge} from '../../base/core/quantity.ts';
import {notAsked, type Reading} from '../../base/core/reading.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import {type PerHostFacts, type PerHostProbe, readingOf} from '../../base/core/snapshot.ts';
import type {ConsoleState} from '../../terminal/state/console-state.ts';
import {cellKey, staleMs} from '../../terminal/state/last-seen.ts';
import {anyHost, readingItem} from '../../terminal/state/reading-items.ts';
import {cell, type Row, span} from '../kit/row.ts';
import type {Line} from '../kit/sections.ts';
import type {Style} from '../kit/style.ts';
import {widthOf} from '../kit/text-width.ts';
import {cellSpans} from '../matrix-cell.ts';
import type {FactText} from './facts.ts';

export type HostTableContext<P extends PerHostProbe> = {
  readonly state: ConsoleState;
  readonly style: Style;
  readonly service: ServiceId;
  readonly probe: P;
  readonly hosts: readonly HostName[];
  /** The selected column, or 0 for the whole row. */
  readonly column: number;
};

/** One row: its title, and a formatter for the facts of a controller that returns null if the fact does not apply. */
export type HostRow<P extends PerHostProbe> = {
  readonly id: string;
  readonly title: string;
  /** `room` is the available width. A value may add a bar or a sparkline if that fits. */
  readonly show: (facts: PerHostFacts[P], host: HostName, room: number) => FactText | null;
};

const minColumnWidth = 9;
const maxColumnWidth = 34;
const maxLabelWidth = 24;

/**
 * The header, the status row (if `options.state` is set), and one line per row of facts. A row for which no controller
 * has a value is omitted.
 */
export function hostTableLines<P extends PerHostProbe>(
  context: HostTableContext<P>,
  rows: readonly HostRow<P>[],
  options: {readonly state: boolean} = {state: true},
): readonly Line[] {
  const {style, service} = context;
  const label = Math.min(maxLabelWidth, Math.max(10, ...rows.map(({title}) => widthOf(title)))) + 2;
  const line = (id: string, title: string, show: (host: HostName, width: number) => Row): Line => ({
    key: readingItem(service, anyHost, id),
    row: (width, here) => {
      const shown = shownHosts(context, width - label);
      return [
        cell(title, label - 1, style, here ? 'strong' : 'dim'),
        ...shown.hosts.flatMap((host) => [cursorMark(context, host, here), ...show(host, shown.width)]),
      ];
    },
  });
  const head: Line = {
    key: null,
    row: (width) => {
      const shown = shownHosts(context, width - label);
      const more = context.hosts.length - shown.hosts.length;
      return [
        cell(more > 0 ? style.text('matrix.more-controllers', {count: more}) : '', label, style, 'dim'),
        ...shown.hosts.flatMap((host) => [span(' '), headCell(context, host, shown.width - 1)]),
      ];
    },
  };
  const known = rows.filter((row) =>
    context.hosts.some((host) => shownFact(context, row, host, maxColumnWidth) !== null),
  );
  if (known.length === 0 && !options.state) return [];
  return [
    head,
    ...(options.state
      ? [line('state', style.text('service.state'), (host, width) => stateCell(context, host, width).slice(0, -1))]
      : []),
    ...known.map((row) =>
      line(row.id, row.title, (host, width) => {
        const {text, tone} = shownFact(context, row, host, width - 1) ?? {text: style.glyphs.dash, tone: 'dim'};
        return [cell(text, width - 1, style, tone)];
      }),
    ),
  ];
}

/** The cursor is drawn in front of the selected cell. */
function cursorMark<P extends PerHostProbe>(
  {column, hosts, style}: HostTableContext<P>,
  host: HostName,
  here: boolean,
) {
  const on = here && column > 0 && hosts[column - 1] === host;
  return span(on ? style.glyphs.cursor : ' ', 'accent');
}

/** As many controllers as fit, always including the selected one. */
function shownHosts<P extends PerHostProbe>(
  {hosts, column}: HostTableContext<P>,
  room: number,
): {readonly hosts: readonly HostName[]; readonly width: number} {
  const capacity = Math.max(1, Math.floor(room / minColumnWidth));
  const first = Math.max(0, Math.min(column - capacity, hosts.length - capacity));
  const shown = hosts.slice(first, first + capacity);
  return {hosts: shown, width: Math.max(1, Math.min(maxColumnWidth, Math.floor(room / Math.max(1, shown.length))))};
}

/** A controller whose probe failed is marked in the header, with the age of its last result. */
function headCell<P extends PerHostProbe>(context: HostTableContext<P>, host: HostName, width: number) {
  const {state, style} = context;
  const reading = readingAt(context, host);
  if (reading.kind === 'seen' && state.now - reading.at >= staleMs) {
    return cell(`${host} ${formatAge(state.now - reading.at)}`, width, style, 'unknown');
  }
  if (reading.kind !== 'lost') return cell(host, width, style, 'strong');
  const isConfirmedDown = state.judgement?.controllers[host]?.confirmedLost === true;
  const tone = isConfirmedDown ? 'critical' : 'unknown';
  const age = reading.last === undefined ? '' : ` ${formatAge(Math.max(0, state.now - reading.last.at))}`;
  return cell(`${style.glyphs.level[tone]} ${host}${age}`, width, style, tone);
}

function stateCell<P extends PerHostProbe>(
  {state, style, service}: HostTableContext<P>,
  host: HostName,
  width: number,
): Row {
  const seen = state.judgement?.services[service].controllers[host];
  return cellSpans(seen, {now: state.now, style, width, lastLabel: state.lastLabels[cellKey(service, host)]});
}

function readingAt<P extends PerHostProbe>(
  {state, probe}: HostTableContext<P>,
  host: HostName,
): Reading<PerHostFacts[P]> {
  return state.snapshot === null ? notAsked : readingOf(state.snapshot, probe, host);
}

/**
 * Returns null if there is no value. A value from before the probe failed is dimmed and starts with a question mark.
 */
function shownFact<P extends PerHostProbe>(
  context: HostTableContext<P>,
  {show}: HostRow<P>,
  host: HostName,
  room: number,
): FactText | null {
  const reading = readingAt(context, host);
  const unknown = context.style.glyphs.level.unknown;
  switch (reading.kind) {
    case 'none':
      return null;
    case 'seen':
      return show(reading.value, host, room);
    case 'lost': {
      if (reading.last === undefined) return {text: unknown, tone: 'unknown'};
      const last = show(reading.last.value, host, room - 2);
      return last === null ? null : {text: `${unknown} ${last.text}`, tone: 'dim'};
    }
  }
}
