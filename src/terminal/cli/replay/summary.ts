// Prints the events of a recording as text or JSON, for `replay` without a terminal.

import type {Language} from '../../../base/core/message.ts';
import {translate} from '../../../base/core/message.ts';
import {formatClock} from '../../../base/core/quantity.ts';
import type {VipLocation} from '../../../base/core/vip-location.ts';
import {levelText} from '../../../base/text/commands.ts';
import {uiText} from '../../../base/text/console.ts';
import {incidentText} from '../../../base/text/incidents.ts';
import type {CellSummary, FeedEntry} from '../../state/feed.ts';
import type {Recording} from '../../state/replay-player.ts';
import {ReplayPlayer} from '../../state/replay-player.ts';
import {padTo} from '../run/plan-text.ts';

/** Oldest first. JSON: one document with `schema`, `cluster`, `from`, `until`, `events`. */
export function summariseRecording(
  recording: Recording,
  options: {readonly json: boolean; readonly language: Language},
): string {
  const player = new ReplayPlayer(recording);
  player.seek(player.until);
  const feed = player.world().feed.toReversed();
  const {cluster} = recording.head.summary;
  const iso = (at: number): string => new Date(at).toISOString();
  if (options.json) {
    const events = feed.map((entry) => ({...entry, ...vipOwners(entry), at: iso(entry.at)}));
    return `${JSON.stringify({schema: 1, cluster, from: iso(player.from), until: iso(player.until), events})}\n`;
  }
  const {zoneOffsetMinutes} = recording.head;
  const lines = feed.map(
    (entry) =>
      `${formatClock(entry.at, zoneOffsetMinutes)}  ${padTo(severityText(entry.level, options.language), 9)} ${entryText(entry, options.language)}`,
  );
  return `${[`${cluster}  ${iso(player.from)} – ${iso(player.until)}`, ...lines].join('\n')}\n`;
}

/** In JSON, `from` and `to` are always lists. The level distinguishes an unknown owner from none. */
function vipOwners(entry: FeedEntry): object {
  const listed = (location: VipLocation): readonly string[] => (typeof location === 'string' ? [] : location);
  return entry.kind === 'vip' ? {from: listed(entry.from), to: listed(entry.to)} : {};
}

function severityText(level: FeedEntry['level'], language: Language): string {
  return levelText(language, level === 'none' ? 'info' : level);
}

function vipLocationText(location: VipLocation, language: Language): string {
  return typeof location === 'string' ? uiText(language, `vip-place.${location}`) : location.join('+');
}

function entryText(entry: FeedEntry, language: Language): string {
  const level = (name: 'ok' | 'warning' | 'critical' | 'unknown' | 'none'): string => uiText(language, `level.${name}`);
  const cellText = (cell: CellSummary): string => cell.word[language] || level(cell.level);
  switch (entry.kind) {
    case 'verdict':
      return `${level(entry.from)} → ${level(entry.to)}`;
    case 'vip':
      return `VIP ${vipLocationText(entry.from, language)} → ${vipLocationText(entry.to, language)}`;
    case 'reach':
      return `${entry.host} ${uiText(language, entry.answers ? 'feed.reach-seen' : 'feed.reach-lost')}`;
    case 'incident':
      return `${entry.host} ${incidentText(language, `stage.${entry.stage}`)}`;
    case 'stream':
      return `${entry.host} ${uiText(language, entry.open ? 'feed.stream-open' : 'feed.stream-lost')}`;
    case 'cell':
      return `${entry.host} ${entry.service}: ${cellText(entry.from)} → ${cellText(entry.to)}`;
    case 'run':
      return `${entry.runId} ${translate(entry.title, language)}: ${uiText(language, `run.state.${entry.state}`)}`;
    case 'mode':
      return uiText(language, `mode.${entry.mode}`);
  }
}
