// Who does what now, and how long a recovery from its loss will take by what is configured.

import {vipOwners} from '../../cluster/keepalived.ts';
import {redisHosts, sentinelView} from '../../cluster/redis.ts';
import {clusterView} from '../../cluster/redis-cluster.ts';
import {slurmView} from '../../cluster/slurm.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Predictions} from '../../core/drill/drill.ts';
import {option, periodSeconds} from '../../core/galera.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {accountingHosts} from '../slurm/paths.ts';

/** null: nobody, several, or it could not be seen. */
export type Roles = {
  readonly vipOwner: HostName | null;
  readonly redisMaster: HostName | null;
  readonly slurmControl: HostName | null;
  readonly slurmdbd: HostName | null;
};

/** The roles as people name them, the same in both languages. */
export const roleNames: Readonly<Record<keyof Roles, string>> = {
  vipOwner: 'VIP',
  redisMaster: 'Redis master',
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
    slurmdbd: dbds.find((host) => seenValue(readingOf(snapshot, 'slurm', host))?.slurmdbd.active === 'active') ?? null,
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

// Predicts recovery times from what is configured, before anything is broken (docs/services.md#failover-times).

/** Milliseconds a component takes to notice and to act when its part on `target` vanishes; 0 where the target has no part. */
export function predictLoss(config: ClusterConfig, snapshot: Snapshot, roles: Roles, target: HostName): Predictions {
  const mastersLost = roles.redisMaster === target || redisMasters(snapshot, config).includes(target);
  return {
    keepalived: roles.vipOwner === target ? vipTakeover(config, target) : 0,
    mariadb: galeraSuspect(snapshot),
    glusterfs: glusterPing(config, snapshot),
    redis: mastersLost ? redisFailover(config) : 0,
    // Its state is on the volume: while that waits for a lost brick, no submission is acknowledged (seen by D12).
    slurm: roles.slurmControl === target ? slurmTakeover(config) : glusterPing(config, snapshot),
  };
}

/** VRRPv3: three adverts missed, and the skew of the best remaining priority. */
export function vipTakeover(config: ClusterConfig, owner: HostName): number {
  const advert = config.network.advert_interval * 1000;
  const backups = config.nodes.controllers.filter(({hostname, services}) => services.keepalived && hostname !== owner);
  const best = Math.max(...backups.map(({priority}) => priority), 1);
  return Math.round(3 * advert + ((256 - best) / 256) * advert);
}

/**
 * What the running nodes say of evs.suspect_timeout; 1.5 s, as phase 2 writes it, where none says. A killed mariadbd takes as long
 * as a lost controller: measured, its closed sockets do not shorten it (docs/decisions/0015).
 */
export function galeraSuspect(snapshot: Snapshot): number {
  for (const reading of Object.values(snapshot.hosts.mariadb)) {
    const options = seenValue(reading)?.variables?.['wsrep_provider_options'] ?? '';
    const seconds = periodSeconds(option(options, 'evs.suspect_timeout') ?? '');
    // The view change takes a join round and one check interval more.
    if (seconds !== null) return Math.round(seconds * 1000 + 1_000);
  }
  return 2_500;
}

export function glusterPing(config: ClusterConfig, snapshot: Snapshot): number {
  const volume = seenValue(snapshot.shared.glusterVolume)?.volume ?? null;
  const told = Number(volume?.options['network.ping-timeout'] ?? Number.NaN);
  const timeout = Number.isFinite(told) ? told : config.storage.gluster.ping_timeout;
  // The timer looks once a second.
  return timeout * 1000 + 1_000;
}

/** Down, agreed, elected, promoted: 1 to 2 s beyond the time-out on an idle network. */
export function redisFailover(config: ClusterConfig): number {
  const detect =
    config.redis.mode === 'sentinel' ? config.redis.sentinel.down_after : config.redis.cluster.node_timeout;
  return detect + 1_500;
}

/** The time-out, the standby's own ping period, and reading the state. */
export function slurmTakeover(config: ClusterConfig): number {
  return config.slurm.controller_timeout * 1000 + 4_000;
}
