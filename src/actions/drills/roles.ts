// Determines which controller currently has each role that a drill can target.

import {vipOwners} from '../../cluster/keepalived.ts';
import {redisHosts, sentinelView} from '../../cluster/redis.ts';
import {clusterView} from '../../cluster/redis-cluster.ts';
import {slurmView} from '../../cluster/slurm.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {accountingHosts} from '../slurm/paths.ts';

/** null: nobody, several, or it could not be seen. */
export type Roles = {
  readonly vipOwner: HostName | null;
  readonly redisMaster: HostName | null;
  readonly slurmControl: HostName | null;
  readonly slurmdbd: HostName | null;
};

/** The roles as people name them, the same in both languages. */
export const roleNames: Readonly<Record<keyof Roles, Text>> = {
  vipOwner: 'VIP',
  redisMaster: t('Redis master'),
  slurmControl: 'slurmctld',
  slurmdbd: 'slurmdbd',
};

export function rolesOf(snapshot: Snapshot, config: ClusterConfig): Roles {
  const observed = {snapshot, config};
  const masters = redisMasters(snapshot, config);
  const dbds = accountingHosts(config).map(({hostname}) => hostname);
  return {
    vipOwner: only(vipOwners(observed)),
    // In cluster mode every controller has a master: the first is as good as any.
    redisMaster: config.redis.mode === 'cluster' ? (masters[0] ?? null) : only(masters),
    slurmControl: slurmView(observed).inControl?.host ?? null,
    slurmdbd: dbds.find((host) => isRunning(seenValue(readingOf(snapshot, 'slurm', host))?.slurmdbd)) ?? null,
  };
}

/** Controllers whose loss is the loss of a master: one with sentinels, each of a cluster's (its second instance may be one too). */
export function redisMasters(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const hosts = redisHosts({snapshot, config});
  if (config.redis.mode === 'sentinel') return sentinelView(hosts).claimants.map(({host}) => host);
  const masters = clusterView(hosts).masters.flatMap(({host, alive}) => (host === null || !alive ? [] : [host]));
  return hosts.map(({host}) => host).filter((host) => masters.includes(host));
}

function only(hosts: readonly HostName[]): HostName | null {
  return hosts.length === 1 ? (hosts[0] ?? null) : null;
}
