// Stops Redis, sentinels first and masters last; and what the loss of one controller would do to it.

import {redisHosts, sentinelView} from '../../cluster/redis.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding, FindingLevel, FindingParams} from '../../core/finding.ts';
import type {Stage} from '../../core/plan.ts';
import {type HostName, majorityOf, type ServiceId} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import type {ActionContext} from '../action.ts';
import {type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {minimumReplicas} from './deploy-files.ts';
import {infoOf, masterAgainst, masterOf, promotable, type RedisNode, redisNodes} from './masters.ts';
import {afterSwaps, lossOf, type Placed, placedNodes, survives} from './switch-cluster.ts';

const sentinels: Stage = {id: 'stop-sentinels', title: 'stop the sentinels', mode: 'parallel'};
const replicas: Stage = {id: 'stop-redis-replicas', title: 'stop the replicas', mode: 'parallel'};
const masters: Stage = {id: 'stop-redis-masters', title: 'stop the masters', mode: 'parallel'};

const server = 'redis-server.service';
const second = 'redis-server@6380.service';

export function stopRedis({snapshot, config}: ActionContext<StopInput>): StopPart {
  const hosts = controllersOf(config, 'redis').map(({hostname}) => hostname);
  if (config.redis.mode === 'cluster') {
    return {
      stages: [masters],
      steps: [...unitStops({stage: masters, unit: second, hosts}), ...unitStops({stage: masters, unit: server, hosts})],
      against: [],
      decidedBy: {},
    };
  }
  const mastersNow = sentinelView(redisHosts({snapshot, config})).claimants.map(({host}) => host);
  return {
    stages: [sentinels, replicas, masters],
    steps: [
      ...unitStops({stage: sentinels, unit: 'redis-sentinel.service', hosts}),
      ...unitStops({stage: replicas, unit: server, hosts: hosts.filter((host) => !mastersNow.includes(host))}),
      ...unitStops({stage: masters, unit: server, hosts: mastersNow}),
    ],
    against: [],
    decidedBy: {redisMaster: mastersNow.join(' ')},
  };
}

// What the loss of one controller would do to Redis, in either mode (docs/services.md#redis-cluster).

export type Make = (service: ServiceId, code: string, level: FindingLevel, params?: FindingParams) => Finding;

/** `abrupt`: it fails; `orderly`: it is taken out step by step, so that its masters are moved while a majority still decides. */
export type Parting = 'abrupt' | 'orderly';

export function redisEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: Make,
  parting: Parting,
): readonly Finding[] {
  return config.redis.mode === 'cluster'
    ? clusterEffects(placedNodes(snapshot, config), host, make, parting)
    : sentinelEffects(snapshot, config, host, make, parting);
}

function sentinelEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: Make,
  parting: Parting,
): readonly Finding[] {
  const nodes = redisNodes(snapshot, config);
  const {master} = masterOf(nodes);
  const rest = nodes.filter((node) => node.host !== host);
  const sentinels = rest.filter(({facts}) => facts?.sentinel?.master != null).length;
  const good = master === undefined ? [] : promotable(rest, master, config);
  const majority = majorityOf(nodes.length);
  const serves = master !== undefined && master.host !== host ? infoOf(master) !== null : good.length > 0;
  if (sentinels < majority || !serves)
    return [make('redis', 'PartRedis', 'critical', {left: sentinels, count: nodes.length})];
  const refused = refusedWrites(nodes, host, master?.host === host ? good : [master], config);
  if (refused !== undefined) return [make('redis', 'PartRedisWrites', 'critical', refused)];
  const moves = master?.host === host ? master : undefined;
  const against = moves !== undefined && parting === 'orderly' ? masterAgainst(moves, config) : [];
  return [
    ...against,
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
    return info?.['role'] === 'slave' && info['master_link_status'] === 'up';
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
  const told = node?.facts?.instances.find(({port}) => port === 6379)?.config?.['min-replicas-to-write'];
  return told === undefined ? minimumReplicas(config, controllers) : Number(told);
}

/** Masters vote: fewer than a majority promote nobody, however many replicas there are. */
function clusterEffects(
  placed: readonly Placed[] | undefined,
  host: HostName,
  make: Make,
  parting: Parting,
): readonly Finding[] {
  if (placed === undefined) return [make('redis', 'PartRedisUnknown', 'critical')];
  const loss = lossOf(placed, host);
  const {left, total, majority, alone, moves} = loss;
  const slots = alone.map(({slotRanges}) => slotRanges).join(', ');
  const votes = parting === 'abrupt' && left < majority;
  const stops = [
    ...(votes ? [make('redis', 'PartRedisVotes', 'critical', {left, total, majority})] : []),
    ...(alone.length > 0 ? [make('redis', 'PartRedisAlone', 'critical', {slots})] : []),
  ];
  if (stops.length > 0) return stops;
  const after = afterSwaps(placed, moves).filter((node) => node.host !== host);
  const others = [...new Set(after.map((node) => node.host))];
  const spare = others.every((other) => survives(lossOf(after, other)));
  const to = moves.map(({replica}) => replica.host).join(', ');
  return [
    ...(moves.length > 0 ? [make('redis', 'PartMovesRedisSlots', 'info', {to})] : []),
    ...(spare ? [] : [make('redis', 'PartNoSpare', 'warning', {service: 'Redis'})]),
  ];
}
