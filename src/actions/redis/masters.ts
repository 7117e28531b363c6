// Finds the Redis master in Sentinel mode, and what prevents a replica from being promoted.

import {isLinked, isReplica, type RedisHost, redisHosts, sentinelView} from '../../cluster/redis.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';

export type RedisNode = RedisHost & {
  /** Why it was not seen; null: it was. */
  readonly why: Text | null;
};

export function redisNodes(snapshot: Snapshot, config: ClusterConfig): readonly RedisNode[] {
  return redisHosts({snapshot, config}).map((node) => ({...node, why: whyUnseen(node)}));
}

function whyUnseen({reading}: RedisHost): Text | null {
  if (reading.kind === 'seen') return null;
  return reading.kind === 'lost' ? reading.error.what : t('Redis is not deployed on this host');
}

export function infoOf(node: RedisNode): Readonly<Record<string, string>> | null {
  return node.facts?.instances.find(({port}) => port === 6379)?.info ?? null;
}

/** The master that all sentinels and all instances name alike; undefined while anything contradicts. */
export function masterOf(nodes: readonly RedisNode[]): {
  readonly master: RedisNode | undefined;
  readonly named: readonly string[];
} {
  const view = sentinelView(nodes);
  const undisputed = view.named.length === 1 && view.claimants.length === 1 ? view.master : null;
  return {master: nodes.find(({host}) => host === undisputed?.host), named: view.named};
}

/**
 * Replicas that nothing speaks against, the preferred one first: by the controllers' order, never by who is some bytes further. No
 * two instances are asked at the same instant, so under writes that differs from look to look, and the plan that was shown would
 * not be the one that is confirmed. Whoever is really behind (`thresholds.redis_lag_bytes`) is none of them, and none is promoted
 * before it has every write.
 */
export function promotable(
  nodes: readonly RedisNode[],
  master: RedisNode,
  config: ClusterConfig,
): readonly RedisNode[] {
  return nodes.filter(
    (node) =>
      node.host !== master.host && replicaBlockers(node, master, config.thresholds.redis_lag_bytes).length === 0,
  );
}

/** Everything that keeps a replica from being promoted without loss, not only the first. */
export function replicaBlockers(node: RedisNode, master: RedisNode, lagBytes: number): readonly Finding[] {
  const blocker = <Code extends FindingCode>(code: Code, params: FindingParams<Code>): Finding =>
    asFinding({
      code,
      level: 'critical',
      where: node.host,
      service: 'redis',
      params,
    });
  if (node.facts === null) return [blocker('RedisTargetUnseen', {why: node.why ?? '?'})];
  const info = infoOf(node);
  if (info === null) return [blocker('RedisTargetSilent', {})];
  const {sentinel} = node.facts;
  const behind = Number(infoOf(master)?.['master_repl_offset'] ?? '0') - Number(info['slave_repl_offset'] ?? '0');
  return [
    ...(isReplica(info) ? [] : [blocker('RedisTargetNoReplica', {role: info['role'] ?? '?'})]),
    ...(isReplica(info) && !isLinked(info)
      ? [blocker('RedisTargetLink', {state: info['master_link_status'] ?? '?'})]
      : []),
    ...(info['slave_priority'] === '0' ? [blocker('RedisTargetNever', {})] : []),
    // Its own sentinel is the one that is asked to move the master.
    ...(sentinel?.master == null ? [blocker('RedisSentinelUnfit', {why: sentinel?.error ?? t('no response')})] : []),
    ...(behind > lagBytes ? [blocker('RedisTargetBehind', {bytes: behind})] : []),
  ];
}

/**
 * Writes can be held back while the master moves only since Redis 6.2 (CLIENT PAUSE … WRITE, CLIENT UNPAUSE); Ubuntu 22.04 has 6.0.
 * The older pause stops sentinels and our own looks as well, so that nobody could see the replica arrive.
 */
export function masterBlockers(master: RedisNode, config: ClusterConfig): readonly Finding[] {
  const version = infoOf(master)?.['redis_version'];
  const [major = 0, minor = 0] = (version ?? '').split('.').map(Number);
  if (version === undefined || major > 6 || (major === 6 && minor >= 2)) return [];
  const params = {version, name: config.redis.sentinel.master_name};
  return [{code: 'RedisCannotPause', level: 'critical', where: master.host, service: 'redis', params}];
}
