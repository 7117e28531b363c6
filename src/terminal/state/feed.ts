// The event feed: short entries for what changed between two judgements, or between two listings of runs.

import type {IncidentStage} from '../../base/core/incident.ts';
import {currentStage, isPlannedIncident} from '../../base/core/incident.ts';
import type {CellLevel} from '../../base/core/level.ts';
import type {Message, Text} from '../../base/core/message.ts';
import type {Instant} from '../../base/core/reading.ts';
import {type HostName, type ServiceId, services} from '../../base/core/service.ts';
import type {Cell, Judgement} from '../../base/core/verdict.ts';
import {locateVip, type VipLocation} from '../../base/core/vip-location.ts';
import type {RunState, RunSummary} from './summaries.ts';

export type CellSummary = {readonly level: CellLevel; readonly reading: Cell['reading']; readonly word: Message};

export type FeedEntry = {readonly at: Instant; readonly level: CellLevel} & (
  | {readonly kind: 'verdict'; readonly from: CellLevel; readonly to: CellLevel}
  | {readonly kind: 'vip'; readonly from: VipLocation; readonly to: VipLocation}
  | {readonly kind: 'reach'; readonly host: HostName; readonly answers: boolean}
  | {
      readonly kind: 'cell';
      readonly host: HostName;
      readonly service: ServiceId;
      readonly from: CellSummary;
      readonly to: CellSummary;
    }
  | {readonly kind: 'stream'; readonly host: HostName; readonly open: boolean}
  | {readonly kind: 'run'; readonly runId: string; readonly title: Text; readonly state: RunState}
  | {readonly kind: 'incident'; readonly host: HostName; readonly id: string; readonly stage: IncidentStage}
  | {readonly kind: 'mode'; readonly mode: 'watch' | 'operate'}
);

/** Entries for the changes, in this order: health, VIP, reachability, cells. The first judgement produces none. */
export function judgementFeedEntries(before: Judgement | null, after: Judgement): readonly FeedEntry[] {
  if (before === null) return [];
  const entries: FeedEntry[] = [];
  const at = after.at;
  if (before.level !== after.level) {
    entries.push({at, level: after.level, kind: 'verdict', from: before.level, to: after.level});
  }
  entries.push(...vipEntries(locateVip(before), locateVip(after), at));
  for (const host of Object.keys(after.controllers)) entries.push(...hostEntries(host, before, after));
  for (const incident of after.incidents ?? []) {
    const {id, level, confirmed, cause} = incident;
    const stage = currentStage(incident);
    const isKnown = before.incidents?.some((old) => old.id === id && currentStage(old) === stage) === true;
    if (confirmed && stage !== 'holds' && !isKnown && !isPlannedIncident(incident))
      entries.push({at, level, kind: 'incident', host: cause.where, id, stage});
  }
  return entries;
}

/** An unknown VIP owner is not reported as an outage, because the owner may still hold the VIP. */
function vipEntries(from: VipLocation, to: VipLocation, at: Instant): readonly FeedEntry[] {
  // While the VIP is being deployed, nothing is reported until a controller holds it.
  if (String(from) === String(to) || (from === 'unused' && typeof to === 'string')) return [];
  const levels = {nowhere: 'critical', unknown: 'unknown', unused: 'none'} as const;
  const level = typeof to === 'string' ? levels[to] : to.length === 1 ? 'ok' : 'critical';
  return [{at, level, kind: 'vip', from, to}];
}

function hostEntries(host: HostName, before: Judgement, after: Judgement): readonly FeedEntry[] {
  const was = before.controllers[host]?.reach;
  const is = after.controllers[host]?.reach;
  if (is === 'lost' && was !== 'lost') {
    return [{at: after.at, level: 'critical', kind: 'reach', host, answers: false}];
  }
  const recovered: readonly FeedEntry[] =
    is === 'seen' && was === 'lost' ? [{at: after.at, level: 'ok', kind: 'reach', host, answers: true}] : [];
  // The cells of an unreachable controller would only repeat that it is unreachable.
  return is === 'lost'
    ? []
    : [...recovered, ...services.flatMap((service) => cellEntries(host, service, before, after))];
}

function cellEntries(host: HostName, service: ServiceId, before: Judgement, after: Judgement): readonly FeedEntry[] {
  const was = before.services[service]?.controllers[host];
  const is = after.services[service]?.controllers[host];
  if (was === undefined || is === undefined || !isChange(was, is, service)) return [];
  return [{at: after.at, level: is.level, kind: 'cell', host, service, from: summarise(was), to: summarise(is)}];
}

/**
 * A changed number inside a label, such as a lag, is not an event. A changed first word is one, except in the host row,
 * whose labels are measurements.
 */
function isChange(was: Cell, is: Cell, service: ServiceId): boolean {
  // The first probe result is not an event, and a disabled service has none.
  if (was.reading === 'none' && (is.reading === 'none' || was.word.en === '')) return false;
  if (was.word.en === is.word.en) return false;
  if (was.level !== is.level || was.reading !== is.reading) return true;
  return service !== 'host' && firstWord(was.word.en) !== firstWord(is.word.en);
}

function firstWord(word: string): string {
  return word.split(' ', 1)[0] ?? '';
}

function summarise(cell: Cell): CellSummary {
  return {level: cell.level, reading: cell.reading, word: cell.word};
}

/** Entries for runs that started or finished since the previous listing. The first listing produces none. */
export function runFeedEntries(
  before: readonly RunSummary[] | null,
  after: readonly RunSummary[],
  at: Instant,
): readonly FeedEntry[] {
  if (before === null) return [];
  const known = new Map(before.map((run) => [run.runId, run.state]));
  return after
    .filter((run) => known.get(run.runId) !== run.state)
    .map((run) => ({
      at,
      level: levelOfRun(run.state),
      kind: 'run',
      runId: run.runId,
      title: run.title,
      state: run.state,
    }));
}

export function levelOfRun(state: RunState): CellLevel {
  const levels = {
    running: 'none',
    done: 'ok',
    cancelled: 'warning',
    orphaned: 'warning',
    failed: 'critical',
    unknown: 'unknown',
  } as const;
  return levels[state];
}
