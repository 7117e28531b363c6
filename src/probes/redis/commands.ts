// The units and read-only queries of Redis and its sentinels.

import type {ReadCommand} from '../../base/core/read-command.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {unitShowCommand} from '../units.ts';

export type RedisQuery = readonly [string, ...string[]];

/**
 * The settings that decide how much data a failure loses (docs/development/services.md#loss-windows). Passwords are
 * never read.
 */
export const redisSettings = [
  'maxmemory-policy',
  'min-replicas-to-write',
  'appendonly',
  'save',
  'stop-writes-on-bgsave-error',
  'cluster-require-full-coverage',
] as const;

/** Each setting has its own query, because CONFIG GET accepts several patterns only since Redis 7. */
export function redisSettingQuery(setting: (typeof redisSettings)[number]): RedisQuery {
  return ['CONFIG', 'GET', setting];
}

export const redisInfoQuery: RedisQuery = ['INFO'];
export const redisClusterInfoQuery: RedisQuery = ['CLUSTER', 'INFO'];
export const redisClusterNodesQuery: RedisQuery = ['CLUSTER', 'NODES'];

export const sentinelInfoQuery: RedisQuery = ['INFO', 'sentinel'];

export function sentinelQuery(word: 'MASTER' | 'SENTINELS' | 'REPLICAS' | 'CKQUORUM', master: string): RedisQuery {
  return ['SENTINEL', word, master];
}

/**
 * The unit names of the Debian and Ubuntu packages. Cluster mode's second instance uses the package's template unit.
 */
export const redisServerUnit = 'redis-server.service';
export const redisSentinelUnit = 'redis-sentinel.service';
export const redisSecondUnit = 'redis-server@6380.service';

export function redisUnits(config: ClusterConfig): readonly [string, ...string[]] {
  return [redisServerUnit, config.redis.mode === 'cluster' ? redisSecondUnit : redisSentinelUnit];
}

export function redisUnitsCommand(config: ClusterConfig): ReadCommand {
  return unitShowCommand('redis-units', redisUnits(config));
}
