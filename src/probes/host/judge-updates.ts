// Reports pending security updates and reboots, with one finding of each kind for all hosts.

import type {Finding} from '../../base/core/finding.ts';
import {abbreviateList} from '../../base/core/quantity.ts';
import {type Instant, readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist, hostlistItems} from '../../base/core/slurm-hostlist.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {JudgeInput} from '../judge-types.ts';
import {daysSince, doubtAbout, overdueDays, updatesView} from './updates-view.ts';

/** Every node reports once an hour. */
const reportsDueMs = 2 * 3_600_000;
const base = {where: 'cluster', service: 'host'} as const;

export function updateFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  const now = snapshot.at;
  const collected = config.nodes.controllers.flatMap(
    ({hostname}) => readingValue(readingOf(snapshot, 'host', hostname))?.updates ?? [],
  );
  if (collected.length === 0) return [];
  const {groups, unreported} = updatesView(collected, config);
  const areDue = collected.some(({collectingSince}) => now - collectingSince > reportsDueMs);
  // A controller that cannot be read has findings of its own.
  const isRead = (host: HostName): boolean => readingOf(snapshot, 'host', host).kind !== 'lost';
  const doubts = [
    ...groups.map((group) => ({hosts: group.hosts, why: doubtAbout(group, now)})),
    {hosts: areDue ? unreported.filter(isRead) : [], why: t('no recent report')},
  ].filter(({hosts, why}) => hosts.length > 0 && why !== undefined);
  const why = doubts[0]?.why;
  const security = groups.map(({hosts, securitySince: since, securityPackages: names}) => ({hosts, since, names}));
  const reboots = groups.map(({hosts, rebootSince: since, rebootReasons: names}) => ({hosts, since, names}));
  return [
    ...pending('SecurityUpdatesPending', security, now),
    ...pending('RebootNeeded', reboots, now),
    ...(why === undefined
      ? []
      : [{...base, code: 'UpdatesUnknown', level: 'info', params: {hosts: hostsText(doubts), why}} as const]),
  ];
}

type Pending = {readonly hosts: readonly HostName[]; readonly since: Instant | null; readonly names: readonly string[]};

function pending(
  code: 'SecurityUpdatesPending' | 'RebootNeeded',
  all: readonly Pending[],
  now: Instant,
): readonly Finding[] {
  const groups = all.filter(({since}) => since !== null);
  if (groups.length === 0) return [];
  const days = daysSince(Math.min(...groups.map(({since}) => since ?? now)), now);
  const names = abbreviateList([...new Set(groups.flatMap((group) => group.names))], 5);
  const level = days >= overdueDays ? 'warning' : 'info';
  return [
    {...base, code, level, params: {hosts: hostsText(groups), names, days}, remedy: 'upgrade --reboot --if-needed'},
  ];
}

function hostsText(groups: readonly Pick<Pending, 'hosts'>[]): string {
  return abbreviateList(hostlistItems(compressHostlist(groups.flatMap(({hosts}) => hosts).sort())), 8);
}
