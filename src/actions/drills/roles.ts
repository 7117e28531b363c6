// Determines which controller currently has each role that a drill can target.

import type {Text} from '../../base/core/message.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {vipOwners} from '../../engine/cluster/keepalived.ts';
import {redisHosts} from '../../engine/cluster/redis.ts';
import {clusterView} from '../../engine/cluster/redis-cluster.ts';
import {sentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {slurmView} from '../../engine/cluster/slurm.ts';
import {accountingHosts} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

/** A role is null if no controller has it, if several do, or if it could not be read. */
export type Roles = {
  readonly vipOwner: HostName | null;
  readonly redisMaster: HostName | null;
  readonly slurmControl: HostName | null;
  readonly slurmdbd: HostName | null;
};

/** The display names of the roles. */
export const roleNames: Readonly<Record<keyof Roles, Text>> = {
  vipOwner: 'VIP',
  redisMaster: t('Redis master'),
  slurmControl: 'slurmctld',
  slurmdbd: 'slurmdbd',
};

export function currentRoles(snapshot: Snapshot, config: ClusterConfig): Roles {
  const observed = {snapshot, config};
  const masters = redisMasters(snapshot, config);
  const slurmdbdHosts = accountingHosts(config).map(({hostname}) => hostname);
  return {
    vipOwner: soleHost(vipOwners(observed)),
    // In cluster mode every controller has a master, so the first one is chosen.
    redisMaster: config.redis.mode === 'cluster' ? (masters[0] ?? null) : soleHost(masters),
    slurmControl: slurmView(observed).inControl?.host ?? null,
    slurmdbd:
      slurmdbdHosts.find((host) => isRunning(readingValue(readingOf(snapshot, 'slurm', host))?.slurmdbd)) ?? null,
  };
}

/**
 * The controllers that run a master: one in sentinel mode, and several in cluster mode, where a controller's second
 * instance may also be a master.
 */
export function redisMasters(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const hosts = redisHosts({snapshot, config});
  if (config.redis.mode === 'sentinel') return sentinelView(hosts).claimants.map(({host}) => host);
  const masters = clusterView(hosts).masters.flatMap(({host, alive}) => (host === null || !alive ? [] : [host]));
  return hosts.map(({host}) => host).filter((host) => masters.includes(host));
}

function soleHost(hosts: readonly HostName[]): HostName | null {
  return hosts.length === 1 ? (hosts[0] ?? null) : null;
}
