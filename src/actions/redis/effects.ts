// Predicts what losing one controller would do to Redis, in Sentinel and in Cluster mode
// (docs/services.md#redis-cluster).

import {isLinked} from '../../cluster/redis.ts';
import {type ClusterNode, lossesTolerated, lossOf, servingNodes} from '../../cluster/redis-cluster.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import type {DrainKind, Make} from '../action.ts';
import {afterSwaps, awayFrom, onControllers} from './cluster-swaps.ts';
import {infoOf, masterBlockers, masterOf, promotable, type RedisNode, redisNodes} from './masters.ts';
import {minimumReplicas} from './settings.ts';

export function redisEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: Make,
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
  make: Make,
  drain: DrainKind,
): readonly Finding[] {
  const nodes = redisNodes(snapshot, config);
  const {master} = masterOf(nodes);
  const rest = nodes.filter((node) => node.host !== host);
  const sentinels = rest.filter(({facts}) => facts?.sentinel?.master != null).length;
  const good = master === undefined ? [] : promotable(rest, master, config);
  const majority = majorityOf(nodes.length);
  const serves = master !== undefined && master.host !== host ? infoOf(master) !== null : good.length > 0;
  if (sentinels < majority || !serves) {
    // A sentinel that was not read is unknown, not absent.
    const isUnread = rest.some((node) => readingOf(snapshot, 'redis', node.host).kind === 'lost');
    return isUnread
      ? [make('redis', 'PartServiceUnknown', 'critical', {service: 'Redis'})]
      : [make('redis', 'PartRedis', 'critical', {left: sentinels, count: nodes.length})];
  }
  const refused = refusedWrites(nodes, host, master?.host === host ? good : [master], config);
  if (refused !== undefined) return [make('redis', 'PartRedisWrites', 'critical', refused)];
  const moves = master?.host === host ? master : undefined;
  const blockers = moves !== undefined && drain === 'orderly' ? masterBlockers(moves, config) : [];
  return [
    ...blockers,
    ...(moves !== undefined ? [make('redis', 'PartMovesRedis', 'info')] : []),
    ...(sentinels === majority ? [make('redis', 'PartNoSpare', 'warning', {service: 'Redis'})] : []),
  ];
}

/** With fewer replicas than `min-replicas-to-write` whoever is master then would take no write; undefined: it would take them. */
function refusedWrites(
  nodes: readonly RedisNode[],
  host: HostName,
  masters: readonly (RedisNode | undefined)[],
  config: ClusterConfig,
): {readonly left: number; readonly wanted: number} | undefined {
  const follow = nodes.filter((node) => {
    const info = infoOf(node);
    return isLinked(info);
  });
  const promoted = masters.some((node) => node !== undefined && follow.includes(node)) ? 1 : 0;
  const left = follow.filter((node) => node.host !== host).length - promoted;
  // Who neither leads nor follows takes no replica along: a dead one may always be taken out.
  if (left === follow.length) return undefined;
  const wanted = Math.max(...masters.map((node) => replicasToWrite(node, config, nodes.length)));
  return left < wanted ? {left, wanted} : undefined;
}

/** As that instance has it now; where it did not say, as phase 3 sets it. */
function replicasToWrite(node: RedisNode | undefined, config: ClusterConfig, controllers: number): number {
  const setting = node?.facts?.instances.find(({port}) => port === 6379)?.config?.['min-replicas-to-write'];
  return setting === undefined ? minimumReplicas(config, controllers) : Number(setting);
}

/** Masters vote: fewer than a majority promote nobody, however many replicas there are. */
function clusterEffects(
  nodes: readonly ClusterNode[] | undefined,
  host: HostName,
  make: Make,
  drain: DrainKind,
): readonly Finding[] {
  if (nodes === undefined) return [make('redis', 'PartRedisUnknown', 'critical')];
  const {left, total, majority, alone: unserved} = lossOf(nodes, [host]);
  // Slots that are gone already, and elsewhere, are not this controller's to answer for.
  const goneBefore = lossOf(nodes, []).alone;
  const alone = unserved.filter((master) => master.host === host || !goneBefore.includes(master));
  const slots = alone.map(({slotRanges}) => slotRanges).join(', ');
  const votes = drain === 'abrupt' && left < majority;
  const stops = [
    ...(votes ? [make('redis', 'PartRedisVotes', 'critical', {left, total, majority})] : []),
    ...(alone.length > 0 ? [make('redis', 'PartRedisAlone', 'critical', {slots})] : []),
  ];
  if (stops.length > 0) return stops;
  const moves = awayFrom(onControllers(nodes), host);
  const spare = lossesTolerated(afterSwaps(nodes, moves).filter((node) => node.host !== host)) > 0;
  const to = moves.map(({replica}) => replica.host).join(', ');
  return [
    ...(moves.length > 0 ? [make('redis', 'PartMovesRedisSlots', 'info', {to})] : []),
    ...(spare ? [] : [make('redis', 'PartNoSpare', 'warning', {service: 'Redis'})]),
  ];
}
