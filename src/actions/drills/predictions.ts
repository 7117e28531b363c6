// Predicts recovery times in milliseconds from the configured timeouts, before any fault is injected
// (docs/development/services.md#failover-times).

import type {Predictions} from '../../base/core/drill/drill.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {leaseSeconds} from '../../base/core/slurm-lease.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {periodSeconds, providerOption} from '../../engine/cluster/galera-options.ts';
import {hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {Roles} from './roles.ts';
import {redisMasters} from './roles.ts';

/** The downtime of each service if `target` fails. It is 0 for a service in which the target has no role. */
export function predictControllerFailure(
  config: ClusterConfig,
  snapshot: Snapshot,
  roles: Roles,
  target: HostName,
): Predictions {
  const runsRedisMaster = roles.redisMaster === target || redisMasters(snapshot, config).includes(target);
  return {
    keepalived: roles.vipOwner === target ? vipFailoverMs(config, target) : 0,
    mariadb: galeraViewChangeMs(snapshot),
    glusterfs: glusterPingTimeoutMs(config, snapshot),
    redis: runsRedisMaster ? redisFailoverMs(config) : 0,
    // The Slurm state is on the volume, so no submission is acknowledged while the volume waits for a dead brick
    // (observed in D12).
    slurm: roles.slurmControl === target ? slurmFailoverMs(config) : glusterPingTimeoutMs(config, snapshot),
  };
}

/** VRRPv3: three missed advertisements, plus the skew time of the highest remaining priority. */
export function vipFailoverMs(config: ClusterConfig, owner: HostName): number {
  const advert = config.network.advert_interval * 1000;
  const backups = config.nodes.controllers.filter(({hostname, services}) => services.keepalived && hostname !== owner);
  const highestPriority = Math.max(...backups.map(({priority}) => priority), 1);
  return Math.round(3 * advert + ((256 - highestPriority) / 256) * advert);
}

/**
 * Uses the evs.suspect_timeout that the running nodes report, or else the 1.5 s that phase 2 writes. A killed mariadbd
 * was measured to take as long as a failed controller: its closed sockets do not shorten the timeout
 * (docs/decisions/0015).
 */
export function galeraViewChangeMs(snapshot: Snapshot): number {
  for (const reading of Object.values(snapshot.hosts.mariadb)) {
    const options = readingValue(reading)?.variables?.['wsrep_provider_options'] ?? '';
    const seconds = periodSeconds(providerOption(options, 'evs.suspect_timeout') ?? '');
    // The view change adds one join round and one check interval.
    if (seconds !== null) return Math.round(seconds * 1000 + 1_000);
  }
  return 2_500;
}

function glusterPingTimeoutMs(config: ClusterConfig, snapshot: Snapshot): number {
  const volume = readingValue(snapshot.shared.glusterVolume)?.volume ?? null;
  const seconds = Number(volume?.options['network.ping-timeout'] ?? Number.NaN);
  const timeout = Number.isFinite(seconds) ? seconds : config.storage.gluster.ping_timeout;
  // The ping timer is checked once per second.
  return timeout * 1000 + 1_000;
}

/**
 * Sentinel's agreement, election and promotion take 1 to 2 s after its timeout. For Redis Cluster, the formula is
 * fitted to the measured medians.
 */
export function redisFailoverMs({redis}: ClusterConfig): number {
  return redis.mode === 'sentinel' ? redis.sentinel.down_after + 1_500 : redis.cluster.node_timeout * 1.5 + 500;
}

/**
 * Cluster nodes ping each other at least every half node_timeout (cluster.c, clusterCron). The timeout starts with the
 * first unanswered ping, and the suspicion reaches the other masters with a later one. The replica then waits up to 1 s
 * before its election.
 */
export function slowestRedisClusterFailoverMs({redis}: ClusterConfig): number {
  return redis.cluster.node_timeout * 2 + 1_500;
}

/**
 * With the lease: its expiry, a standby's next query, and the start of slurmctld. Without: SlurmctldTimeout, the standby's
 * ping interval, and loading the state.
 */
export function slurmFailoverMs(config: ClusterConfig): number {
  const timeout = config.slurm.controller_timeout;
  return hasSlurmLease(config) ? leaseSeconds(timeout) * 1000 + 2_000 : timeout * 1000 + 4_000;
}
