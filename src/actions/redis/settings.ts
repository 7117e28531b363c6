// The settings of Redis and Sentinel. Both the initial configuration files and the CONFIG SET steps are built from
// them.

import type {ClusterConfig} from '../../engine/config/schema.ts';

/** A directive, with its value as redis.conf takes it (`value`) and as CONFIG GET returns it (`reported`). */
export type Setting = {readonly name: string; readonly value: string; readonly reported: string};

export function setting(name: string, value: string | number, reported: string | number = value): Setting {
  return {name, value: String(value), reported: String(reported)};
}

/**
 * All replicas have the same priority, because Sentinel compares priorities before replication offsets (sentinel.c,
 * compareSlavesForPromotion). With different priorities, a replica that has just booted with old data could be promoted
 * ahead of an up-to-date one.
 */
export const replicaPriority = 100;

/** The settings of one instance that can be changed at run time. */
export function instanceSettings(config: ClusterConfig, controllers: number): readonly Setting[] {
  const common = [
    setting('maxmemory', config.redis.maxmemory, memoryBytes(config.redis.maxmemory)),
    // Sessions and locks must never be evicted (L12, docs/development/services.md#posture-lints).
    setting('maxmemory-policy', 'noeviction'),
    setting('appendonly', 'yes'),
    setting('appendfsync', 'everysec'),
    // Limits the writes that an isolated master accepts. With fewer than three controllers, the limit is off.
    setting('min-replicas-to-write', minimumReplicas(config, controllers)),
    setting('min-replicas-max-lag', 10),
  ];
  if (config.redis.mode === 'sentinel') return [...common, setting('replica-priority', replicaPriority)];
  return [
    ...common,
    setting('cluster-node-timeout', config.redis.cluster.node_timeout),
    setting('cluster-require-full-coverage', 'yes'),
    // Prevents replica migration, which could put a replica on the host of its master
    // (docs/development/services.md#redis-cluster).
    setting('cluster-migration-barrier', 100),
  ];
}

/** In Cluster mode a master has exactly one replica. Requiring it would turn the loss of either one into an outage. */
export function minimumReplicas(config: ClusterConfig, controllers: number): number {
  return config.redis.mode === 'sentinel' && controllers >= 3 ? 1 : 0;
}

/** Settings of the monitored master in every sentinel; SENTINEL MASTER reports them under the same names. */
export function sentinelSettings(config: ClusterConfig): readonly Setting[] {
  return [
    setting('down-after-milliseconds', config.redis.sentinel.down_after),
    setting('failover-timeout', config.redis.sentinel.failover_timeout),
    setting('parallel-syncs', 1),
  ];
}

/** A quorum larger than the number of sentinels could never be reached. */
export function sentinelQuorum(config: ClusterConfig, sentinels: number): number {
  return Math.min(config.redis.sentinel.quorum, sentinels);
}

/** Converts a size such as `512mb` to bytes. In Redis, mb and gb are powers of 1024. */
export function memoryBytes(text: string): number {
  const [, digits = '0', unit] = /^(\d+)(mb|gb)$/.exec(text) ?? [];
  return Number(digits) * 1024 ** (unit === 'gb' ? 3 : 2);
}
