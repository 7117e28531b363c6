// Finds the Redis master in Sentinel mode, and what prevents a replica from being promoted.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isLinked, isReplica, type RedisHost, redisHosts} from '../../engine/cluster/redis.ts';
import {sentinelView} from '../../engine/cluster/redis-sentinel.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

export type RedisNode = RedisHost & {
  /** Why the node could not be read, or null if it was read. */
  readonly why: Text | null;
};

export function redisNodes(snapshot: Snapshot, config: ClusterConfig): readonly RedisNode[] {
  return redisHosts({snapshot, config}).map((node) => ({...node, why: whyUnseen(node)}));
}

function whyUnseen({reading}: RedisHost): Text | null {
  if (reading.kind === 'seen') return null;
  return reading.kind === 'lost' ? reading.error.what : t('Redis is not deployed on this host');
}

export function serverInfo(node: RedisNode): Readonly<Record<string, string>> | null {
  return node.facts?.instances.find(({port}) => port === 6379)?.info ?? null;
}

/** The master on which all sentinels and all instances agree. It is undefined while any of them disagrees. */
export function agreedMaster(nodes: readonly RedisNode[]): {
  readonly master: RedisNode | undefined;
  readonly named: readonly string[];
} {
  const view = sentinelView(nodes);
  const sentinelsAgree = view.named.length === 1;
  const onlyOneClaimsMaster = view.claimants.length === 1;
  const undisputed = sentinelsAgree && onlyOneClaimsMaster ? view.master : null;
  return {master: nodes.find(({host}) => host === undisputed?.host), named: view.named};
}

/**
 * The replicas that have no blockers, in the order of the controllers. They are never sorted by offset: instances are
 * not queried at the same instant, so under load that order would change between probes, and the confirmed plan would
 * differ from the one shown. A replica that lags by more than `thresholds.redis_lag_bytes` is excluded, and none is
 * promoted before it has every write.
 */
export function promotableReplicas(
  nodes: readonly RedisNode[],
  master: RedisNode,
  config: ClusterConfig,
): readonly RedisNode[] {
  return nodes.filter(
    (node) =>
      node.host !== master.host && replicaBlockers(node, master, config.thresholds.redis_lag_bytes).length === 0,
  );
}

/** All the reasons why a replica cannot be promoted without losing writes. */
export function replicaBlockers(node: RedisNode, master: RedisNode, maxLagBytes: number): readonly Finding[] {
  const blocker = <Code extends FindingCode>(code: Code, params: FindingParams<Code>): Finding =>
    asFinding({
      code,
      level: 'critical',
      where: node.host,
      service: 'redis',
      params,
    });
  if (node.facts === null) return [blocker('RedisTargetUnseen', {why: node.why ?? '?'})];
  const info = serverInfo(node);
  if (info === null) return [blocker('RedisTargetSilent', {})];
  const {sentinel} = node.facts;
  const bytesBehind =
    Number(serverInfo(master)?.['master_repl_offset'] ?? '0') - Number(info['slave_repl_offset'] ?? '0');
  return [
    ...(isReplica(info) ? [] : [blocker('RedisTargetNoReplica', {role: info['role'] ?? '?'})]),
    ...(isReplica(info) && !isLinked(info)
      ? [blocker('RedisTargetLink', {state: info['master_link_status'] ?? '?'})]
      : []),
    ...(info['slave_priority'] === '0' ? [blocker('RedisTargetNever', {})] : []),
    // SENTINEL FAILOVER is sent to the target's own sentinel.
    ...(sentinel?.master == null ? [blocker('RedisSentinelUnfit', {why: sentinel?.error ?? t('no response')})] : []),
    ...(bytesBehind > maxLagBytes ? [blocker('RedisTargetBehind', {bytes: bytesBehind})] : []),
  ];
}

/**
 * Pausing only the writes (CLIENT PAUSE … WRITE, CLIENT UNPAUSE) needs Redis 6.2, and Ubuntu 22.04 has 6.0. The older
 * pause also blocks the sentinels and our probes, so nothing could confirm that the replica has caught up.
 */
export function masterBlockers(master: RedisNode, config: ClusterConfig): readonly Finding[] {
  const version = serverInfo(master)?.['redis_version'];
  const [major = 0, minor = 0] = (version ?? '').split('.').map(Number);
  const canPauseWrites = major > 6 || (major === 6 && minor >= 2);
  if (version === undefined || canPauseWrites) return [];
  const params = {version, name: config.redis.sentinel.master_name};
  return [{code: 'RedisCannotPause', level: 'critical', where: master.host, service: 'redis', params}];
}
