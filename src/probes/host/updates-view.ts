// The pending updates of all hosts, merged from what the controllers have collected.

import type {UpdateFacts, UpdateGroup} from '../../base/core/facts/updates.ts';
import type {Text} from '../../base/core/message.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

export type HostUpdates = Omit<UpdateGroup, 'hosts'> & {readonly hosts: readonly HostName[]};

export type UpdatesView = {readonly groups: readonly HostUpdates[]; readonly unreported: readonly HostName[]};

/** With a weekly upgrade, nothing is pending for this long, even on a node that had to wait for long jobs. */
export const overdueDays = 14;

export function daysSince(since: Instant, now: Instant): number {
  return Math.max(0, Math.floor((now - since) / 86_400_000));
}

/** The newest report of each host counts. Hosts that have left the configuration are ignored. */
export function updatesView(collected: readonly UpdateFacts[], config: ClusterConfig): UpdatesView {
  const {controllers, compute_nodes: nodes} = config.nodes;
  const left = new Map([...controllers, ...nodes].map(({hostname}) => [shortName(hostname), hostname]));
  const take = (name: string): readonly HostName[] => {
    const host = left.get(name);
    left.delete(name);
    return host === undefined ? [] : [host];
  };
  const groups = collected
    .flatMap((facts) => facts.groups)
    .toSorted((a, b) => b.reportedAt - a.reportedAt)
    .map((group) => ({...group, hosts: expandHostlist(group.hosts).flatMap(take)}));
  return {groups: groups.filter(({hosts}) => hosts.length > 0), unreported: [...left.values()]};
}

/** Why these hosts may lack security updates that their report does not show. */
export function doubtAbout({error, listsAt}: HostUpdates, now: Instant): Text | undefined {
  if (error !== null) return error;
  const days = listsAt === null ? 0 : daysSince(listsAt, now);
  return days < overdueDays ? undefined : t('the list of security updates is {days} days old', {days});
}
