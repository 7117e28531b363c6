// Draws an entry of the event feed as one line: its time, its location and the change.

import {formatClock} from '../../base/core/quantity.ts';
import type {VipLocation} from '../../base/core/vip-location.ts';
import {incidentText} from '../../base/text/incidents.ts';
import type {ConsoleState} from '../../terminal/state/console-state.ts';
import type {CellSummary, FeedEntry} from '../../terminal/state/feed.ts';
import {cell, type Row, span} from './row.ts';
import type {Style} from './style.ts';
import type {Tone} from './theme.ts';

export function feedRow(entry: FeedEntry, state: ConsoleState, style: Style): Row {
  const tone: Tone = entry.level === 'ok' || entry.level === 'none' ? 'plain' : entry.level;
  return [
    span(`   ${formatClock(entry.at, state.zoneOffsetMinutes)}  `, 'dim'),
    cell(whereOf(entry, style), whereWidth(state), style),
    span('  '),
    span(whatOf(entry, style), tone),
  ];
}

function whereWidth(state: ConsoleState): number {
  return Math.min(16, Math.max(8, ...state.summary.controllers.map((host) => host.length)));
}

function whereOf(entry: FeedEntry, style: Style): string {
  switch (entry.kind) {
    case 'verdict':
    case 'mode':
      return style.text('feed.cluster');
    case 'vip':
      return 'VIP';
    case 'reach':
    case 'cell':
    case 'incident':
    case 'stream':
      return entry.host;
    case 'run':
      return `${style.text('run.title', {run: entry.runId})}`;
  }
}

function whatOf(entry: FeedEntry, style: Style): string {
  switch (entry.kind) {
    case 'verdict':
      return style.text('feed.verdict', {
        from: style.text(`level.${entry.from}`),
        to: style.text(`level.${entry.to}`),
      });
    case 'vip':
      return style.text('feed.verdict', {from: vipText(entry.from, style), to: vipText(entry.to, style)});
    case 'reach':
      return style.text(entry.answers ? 'feed.reach-seen' : 'feed.reach-lost');
    case 'cell':
      return style.text('feed.cell', {
        service: entry.service,
        from: cellWord(entry.from, style),
        to: cellWord(entry.to, style),
      });
    case 'incident':
      return incidentText(style.language, `stage.${entry.stage}`);
    case 'stream':
      return style.text(entry.open ? 'feed.stream-open' : 'feed.stream-lost');
    case 'run':
      return style.text('feed.run', {title: style.read(entry.title), state: style.text(`run.state.${entry.state}`)});
    case 'mode':
      return style.text('feed.mode', {mode: style.text(`mode.${entry.mode}`)});
  }
}

export function vipText(location: VipLocation, style: Style): string {
  return typeof location === 'string' ? style.text(`vip-place.${location}`) : location.join(' + ');
}

function cellWord(cell: CellSummary, style: Style): string {
  return `${style.glyphs.level[cell.level]} ${cell.reading === 'lost' ? style.text('cell.lost-never') : style.read(cell.word)}`;
}
