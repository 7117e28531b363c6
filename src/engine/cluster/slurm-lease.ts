// The Slurm lease as the controllers report it: the voters, the holder, and the saved generations of the state.

import type {GenerationSummary, LostJobsReport, StoreStatus} from '../../base/core/facts/slurm-lease.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import {leaseVoters} from '../config/hosts.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {ServiceHost} from './service-hosts.ts';

export type LeaseView = {
  /** The state stores that were read. A witness is known only through them. */
  readonly stores: readonly (StoreStatus & {readonly host: HostName})[];
  /** Some store that was read reaches a majority of etcd. */
  readonly hasQuorum: boolean;
  /** The voters whose state store responds and whose etcd member is part of the majority. */
  readonly votingHosts: readonly HostName[];
  readonly votes: {readonly voting: number; readonly needed: number; readonly total: number};
  readonly holder: HostName | null;
  readonly head: GenerationSummary | null;
  readonly lostJobs: readonly LostJobsReport[];
};

/** Null for a cluster with Slurm's own backup controllers, or with a single controller. */
export function leaseView(hosts: readonly ServiceHost<'slurm'>[], config: ClusterConfig): LeaseView | null {
  if (hosts.every(({facts}) => facts?.lease === undefined)) return null;
  const stores = hosts
    .toSorted((a, b) => (b.at ?? 0) - (a.at ?? 0))
    .flatMap(({host, facts}) => (facts?.lease?.store == null ? [] : [{...facts.lease.store, host}]));
  const withQuorum = stores.filter(({quorumError}) => quorumError === null);
  const votingHosts = [...new Set(stores.flatMap((store) => store.votingHosts))];
  const total = leaseVoters(config).length;
  return {
    stores: stores.toSorted((a, b) => a.host.localeCompare(b.host)),
    hasQuorum: withQuorum.length > 0,
    votingHosts,
    votes: {voting: votingHosts.length, needed: majorityOf(total), total},
    holder: withQuorum[0]?.leaseHolder ?? null,
    head: withQuorum.flatMap(({head}) => head ?? []).toSorted(byNewest)[0] ?? null,
    lostJobs: (withQuorum[0] ?? stores[0])?.lostJobs ?? [],
  };
}

/** Slurm needs a majority of hosts that both vote and can store its state. */
function healthyVoters({votingHosts, stores}: LeaseView): readonly HostName[] {
  return votingHosts.filter((host) => !stores.some((store) => store.host === host && store.replicaError !== null));
}

/** The healthy voters beyond a majority once the `stopped` hosts are down. It is negative without a majority. */
export function spareVoters(lease: LeaseView, stopped: readonly HostName[] = []): number {
  return healthyVoters(lease).filter((host) => !stopped.includes(host)).length - lease.votes.needed;
}

function byNewest(a: GenerationSummary, b: GenerationSummary): number {
  return b.name.localeCompare(a.name, 'en', {numeric: true});
}

/** Newest first, each with the hosts that have it. */
export function generationsOnDisks({
  stores,
}: LeaseView): readonly (GenerationSummary & {readonly hosts: readonly HostName[]})[] {
  const all = stores.flatMap(({host, generations}) => generations.map((generation) => ({host, generation})));
  return [...Map.groupBy(all, ({generation}) => generation.name).values()]
    .flatMap((same) => {
      const complete = same.filter(({generation}) => generation.isIncomplete !== true);
      const best = complete.length > 0 ? complete : same;
      return best.slice(0, 1).map(({generation}) => ({...generation, hosts: best.map(({host}) => host)}));
    })
    .toSorted(byNewest);
}
