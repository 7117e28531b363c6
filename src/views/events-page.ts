// The events page: unacknowledged alerts first, then all other events.

import {compareLevels, type FindingLevel} from '../base/core/level.ts';
import {formatClock} from '../base/core/quantity.ts';
import type {Instant} from '../base/core/reading.ts';
import type {Alert} from '../terminal/state/alert.ts';
import {countOpenAlerts, isUnacknowledged} from '../terminal/state/alerts.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {FeedEntry} from '../terminal/state/feed.ts';
import type {LayerOf} from '../terminal/state/layers.ts';
import {currentSortOrder} from '../terminal/state/list-order.ts';
import {feedRow} from './kit/feed-rows.ts';
import {filteredList, type ListEntry} from './kit/list.ts';
import {cell, type Row, ruleRow, span, spread} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';
import type {Page, PageContext} from './page.ts';

export function eventsPage({state, style, size}: PageContext, layer: LayerOf<'events'>): Page {
  const ordered = [...alertEntries(state, style, size.width), ...feedEntries(state, style)].sort(orderOfEvents(layer));
  const entries = [...ordered.filter(({open}) => open), ...ordered.filter(({open}) => !open)];
  const {rows, items} = filteredList(entries, layer.cursor, size.height - 2);
  const waitingCount = countOpenAlerts(state);
  const title: Row = [span(` ${style.text('feed.title')}`, 'strong')];
  const waiting: Row =
    waitingCount === 0
      ? [span(style.text('alerts.none'), 'dim')]
      : [span(style.text('alerts.waiting', {count: waitingCount}), 'warning')];
  const clock = formatClock(state.startedAt, state.zoneOffsetMinutes);
  const quiet: readonly Row[] =
    entries.length === 0 ? [[span(`   ${style.text('feed.quiet', {clock})}`, 'dim')]] : noMatchRows(rows, style);
  return {
    rows: [spread(title, [...waiting, span(' ')], size.width, style), ruleRow(size.width, style), ...quiet, ...rows],
    items,
    last: 0,
  };
}

function noMatchRows(rows: readonly Row[], style: Style): readonly Row[] {
  return rows.length > 0 ? [] : [[span(`   ${style.text('filter.nothing')}`, 'dim')]];
}

/** A list entry with its sort keys. `open` marks an unacknowledged alert, which is listed first. */
type Event = ListEntry & {
  readonly at: Instant;
  readonly level: FindingLevel;
  readonly place: string;
  readonly open: boolean;
};

function orderOfEvents(layer: LayerOf<'events'>): (a: Event, b: Event) => number {
  const newest = (a: Event, b: Event): number => b.at - a.at;
  const order = currentSortOrder(layer);
  if (order === 'worst') return (a, b) => compareLevels(a.level, b.level) || newest(a, b);
  return order === 'place' ? (a, b) => a.place.localeCompare(b.place) || newest(a, b) : newest;
}

function alertEntries(state: ConsoleState, style: Style, width: number): readonly Event[] {
  return state.alerts.map((alert) => ({
    ...alertEntry(alert, state, style, width),
    at: alert.acknowledged?.at ?? alert.latestAt,
    level: alert.level,
    place: alert.subject,
    open: isUnacknowledged(alert),
  }));
}

function feedEntries(state: ConsoleState, style: Style): readonly Event[] {
  return state.feed.map((entry, index) => ({
    key: `event:${state.feed.length - index}`,
    at: entry.at,
    level: entry.level === 'none' ? 'info' : entry.level,
    place: locationOf(entry),
    open: false,
    rows: (selected) => [withCursor(feedRow(entry, state, style), selected, style)],
  }));
}

function locationOf(entry: FeedEntry): string {
  return 'host' in entry ? entry.host : '';
}

/** Feed rows start with three blank cells, in which the cursor is drawn. */
function withCursor(row: Row, selected: boolean, style: Style): Row {
  const [first, ...rest] = row;
  if (!selected || first === undefined) return row;
  return [span(` ${style.glyphs.cursor} `, 'accent'), {...first, text: first.text.slice(3)}, ...rest];
}

function alertEntry(alert: Alert, state: ConsoleState, style: Style, width: number): ListEntry {
  const {subject, level, from, finding, acknowledged} = alert;
  const open = isUnacknowledged(alert);
  const name = subject === 'cluster' ? style.text('feed.cluster') : subject;
  const sign = open ? style.glyphs.level[level] : style.glyphs.level.ok;
  const change = `${style.text(`level.${from}`)} ${style.glyphs.arrow} ${style.text(`level.${level}`)}`;
  const repeats = alert.times > 1 ? `, ${style.text('alerts.times', {count: alert.times})}` : '';
  const now = open ? `, ${nowText(alert, state, style)}` : '';
  const text = finding === null ? '' : style.finding(finding);
  const tone = open ? level : 'dim';
  const detail = acknowledged === null ? text : acknowledgedText(alert, state, style);
  return {
    key: `alert:${alert.id}`,
    rows: (selected) => [
      [
        span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
        span(`${formatClock(alert.latestAt, state.zoneOffsetMinutes)}  `, 'dim'),
        span(`${sign} `, tone),
        cell(name, 12, style, open ? 'strong' : 'dim'),
        span(`${change}${repeats}${now}`, tone),
        ...(selected && open ? [span(`  ${style.text('alerts.key')}`, 'accent')] : []),
      ],
      ...wrap(detail, width - 16)
        .filter((line) => line !== '')
        .slice(0, 2)
        .map((line): Row => [span(' '.repeat(13)), span(line, open ? 'plain' : 'dim')]),
    ],
  };
}

/** Shows the current level, because an alert stays open after its problem is resolved. */
function nowText({subject}: Alert, {judgement}: ConsoleState, style: Style): string {
  const level = subject === 'cluster' ? judgement?.level : judgement?.services[subject].level;
  return style.text('alerts.now', {level: style.text(`level.${level ?? 'unknown'}`)});
}

function acknowledgedText({acknowledged}: Alert, state: ConsoleState, style: Style): string {
  if (acknowledged === null) return '';
  const {by, at, comment} = acknowledged;
  return style.text('alerts.acknowledged', {by, clock: formatClock(at, state.zoneOffsetMinutes), comment});
}
