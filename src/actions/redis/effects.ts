// Predicts what losing one controller would do to Redis, in Sentinel and in Cluster mode
// (docs/development/services.md#redis-cluster).

import type {Finding} from '../../base/core/finding.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {isLinked} from '../../engine/cluster/redis.ts';
import {type ClusterNode, lossesTolerated, lossOf, servingNodes} from '../../engine/cluster/redis-cluster.ts';
import {knownSentinels, neededSentinels, sentinelView, usableSentinels} from '../../engine/cluster/redis-sentinel.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {DrainKind, MakeFinding} from '../drain.ts';
import {afterSwaps, onControllers, swapsAwayFrom} from './cluster-swaps.ts';
import {agreedMaster, masterBlockers, promotableReplicas, type RedisNode, redisNodes, serverInfo} from './masters.ts';
import {minimumReplicas} from './settings.ts';

export function redisEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: MakeFinding,
  drain: DrainKind,
): readonly Finding[] {
  return config.redis.mode === 'cluster'
    ? clusterEffects(servingNodes({snapshot, config}), host, make, drain)
    : sentinelEffects(snapshot, config, host, make, drain);
}

function sentinelEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: MakeFinding,
  drain: DrainKind,
): readonly Finding[] {
  const nodes = redisNodes(snapshot, config);
  const {master} = agreedMaster(nodes);
  const otherNodes = nodes.filter((node) => node.host !== host);
  const remainingSentinels = otherNodes.filter(({facts}) => facts?.sentinel?.master != null).length;
  const successors = master === undefined ? [] : promotableReplicas(otherNodes, master, config);
  const majority = majorityOf(nodes.length);
  const keepsMaster =
    master !== undefined && master.host !== host ? serverInfo(master) !== null : successors.length > 0;
  const keepsSentinelMajority = remainingSentinels >= majority;
  if (!keepsSentinelMajority || !keepsMaster) {
    // A sentinel that was not read is unknown, not absent.
    const isUnread = otherNodes.some((node) => readingOf(snapshot, 'redis', node.host).kind === 'lost');
    return isUnread
      ? [make('redis', 'PartServiceUnknown', 'critical', {service: 'Redis'})]
      : [make('redis', 'PartRedis', 'critical', {left: remainingSentinels, count: nodes.length})];
  }
  const refused = refusedWrites(nodes, host, master?.host === host ? successors : [master], config);
  if (refused !== undefined) return [make('redis', 'PartRedisWrites', 'critical', refused)];
  const movingMaster = master?.host === host ? master : undefined;
  const failedElection = movingMaster !== undefined && drain === 'abrupt' ? missingVotes(nodes, otherNodes) : undefined;
  if (failedElection !== undefined) return [make('redis', 'PartRedis', 'critical', failedElection)];
  const blockers = movingMaster !== undefined && drain === 'orderly' ? masterBlockers(movingMaster, config) : [];
  return [
    ...blockers,
    ...(movingMaster !== undefined ? [make('redis', 'PartMovesRedis', 'info')] : []),
    ...(remainingSentinels === majority ? [make('redis', 'PartNoSpare', 'warning', {service: 'Redis'})] : []),
  ];
}

/**
 * Checks whether the next master would have fewer replicas than `min-replicas-to-write`, and so refuse writes. Returns
 * undefined if it would accept them.
 */
function refusedWrites(
  nodes: readonly RedisNode[],
  host: HostName,
  masters: readonly (RedisNode | undefined)[],
  config: ClusterConfig,
): {readonly left: number; readonly wanted: number} | undefined {
  const linkedReplicas = nodes.filter((node) => {
    const info = serverInfo(node);
    return isLinked(info);
  });
  const promoted = masters.some((node) => node !== undefined && linkedReplicas.includes(node)) ? 1 : 0;
  const remaining = linkedReplicas.filter((node) => node.host !== host).length - promoted;
  // Removing a node that is neither the master nor a linked replica changes nothing, so a failed node can always be
  // removed.
  if (remaining === linkedReplicas.length) return undefined;
  const required = Math.max(...masters.map((node) => replicasToWrite(node, config, nodes.length)));
  return remaining < required ? {left: remaining, wanted: required} : undefined;
}

/** Undefined if the remaining sentinels can elect a leader for a failover. A planned switchover needs no election. */
function missingVotes(
  nodes: readonly RedisNode[],
  remaining: readonly RedisNode[],
): {readonly left: number; readonly count: number} | undefined {
  const all = sentinelView(nodes);
  const left = usableSentinels(sentinelView(remaining));
  return left < neededSentinels(all) ? {left, count: knownSentinels(all)} : undefined;
}

/** The instance's current value, or the value that phase 3 sets if the instance did not report one. */
function replicasToWrite(node: RedisNode | undefined, config: ClusterConfig, controllers: number): number {
  const setting = node?.facts?.instances.find(({port}) => port === 6379)?.config?.['min-replicas-to-write'];
  return setting === undefined ? minimumReplicas(config, controllers) : Number(setting);
}

/** Only masters vote. Without a majority of them, no replica is promoted, however many replicas there are. */
function clusterEffects(
  nodes: readonly ClusterNode[] | undefined,
  host: HostName,
  make: MakeFinding,
  drain: DrainKind,
): readonly Finding[] {
  if (nodes === undefined) return [make('redis', 'PartRedisUnknown', 'critical')];
  const {left: remaining, total, majority, alone: unserved} = lossOf(nodes, [host]);
  // Slots that are already unserved on other controllers are not an effect of losing this one.
  const alreadyUnserved = lossOf(nodes, []).alone;
  const lostMasters = unserved.filter((master) => master.host === host || !alreadyUnserved.includes(master));
  const slots = lostMasters.map(({slotRanges}) => slotRanges).join(', ');
  const losesMajority = drain === 'abrupt' && remaining < majority;
  const outages = [
    ...(losesMajority ? [make('redis', 'PartRedisVotes', 'critical', {left: remaining, total, majority})] : []),
    ...(lostMasters.length > 0 ? [make('redis', 'PartRedisAlone', 'critical', {slots})] : []),
  ];
  if (outages.length > 0) return outages;
  const swaps = swapsAwayFrom(onControllers(nodes), host);
  const toleratesAnotherFailure = lossesTolerated(afterSwaps(nodes, swaps).filter((node) => node.host !== host)) > 0;
  const to = swaps.map(({replica}) => replica.host).join(', ');
  return [
    ...(swaps.length > 0 ? [make('redis', 'PartMovesRedisSlots', 'info', {to})] : []),
    ...(toleratesAnotherFailure ? [] : [make('redis', 'PartNoSpare', 'warning', {service: 'Redis'})]),
  ];
}
