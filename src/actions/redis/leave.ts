// Leaving Redis: all of it, sentinels first; or one controller for a while, with what that costs and its way back.

import {isLinked, redisHosts, sentinelView} from '../../cluster/redis.ts';
import {type ClusterNode, lossesTolerated, lossOf, servingNodes} from '../../cluster/redis-cluster.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext, Drain, DrainKind, Make} from '../action.ts';
import {check, checkOn, step} from '../step.ts';
import {back, down, type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {minimumReplicas} from './deploy-files.ts';
import {infoOf, masterBlockers, masterOf, promotable, type RedisNode, redisNodes} from './masters.ts';
import {afterSwaps, awayFrom, onControllers} from './switch-cluster.ts';
import {priorityStep, usualPriority} from './switch-redis.ts';

const sentinels: Stage = {id: 'stop-sentinels', title: t('stop the sentinels'), mode: 'parallel'};
const replicas: Stage = {id: 'stop-redis-replicas', title: t('stop the replicas'), mode: 'parallel'};
const masters: Stage = {id: 'stop-redis-masters', title: t('stop the masters'), mode: 'parallel'};

const server = 'redis-server.service';
const second = 'redis-server@6380.service';

export function stopRedis({snapshot, config}: ActionContext<StopInput>): StopPart {
  const hosts = controllersOf(config, 'redis').map(({hostname}) => hostname);
  if (config.redis.mode === 'cluster') {
    return {
      stages: [masters],
      steps: [...unitStops({stage: masters, unit: second, hosts}), ...unitStops({stage: masters, unit: server, hosts})],
      blockers: [],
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
    blockers: [],
    decidedBy: {redisMaster: mastersNow.join(' ')},
  };
}

// What the loss of one controller would do to Redis, in either mode (docs/services.md#redis-cluster).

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

function leaveRedis(on: HostName, config: ClusterConfig): readonly Step[] {
  if (config.redis.mode === 'cluster') {
    // Whoever still owns slots would take them along; its masters have been moved before.
    const replica = (port: number) => ({before: [check('redis-role', {role: 'slave', port})]});
    return [
      down('leave-redis', on, 'redis-server@6380.service', replica(6380)),
      down('leave-redis', on, 'redis-server.service', replica(6379)),
    ];
  }
  return [down('leave-redis', on, 'redis-sentinel.service'), down('leave-redis', on, 'redis-server.service')];
}

export function returnRedis(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Step[] {
  return config.redis.mode === 'cluster' ? returnInstances(on) : returnReplica(on, config, snapshot);
}

function returnInstances(on: HostName): readonly Step[] {
  return [
    back('return-redis', on, 'redis-server.service', [check('redis-answers', {port: 6379})]),
    back('return-redis', on, 'redis-server@6380.service', [check('redis-answers', {port: 6380})]),
    followStep(on, [6379, 6380], 0),
  ];
}

/**
 * The sentinel before its server is in step: where the master has died meanwhile, it is the one whose vote the others lack. What
 * lies here is as old as the maintenance, and the sentinels choose by priority before they look who is further (Redis, sentinel.c,
 * compareSlavesForPromotion): so this one cannot be chosen until it follows.
 */
function returnReplica(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Step[] {
  const stage = 'return-redis';
  const nodes = redisNodes(snapshot, config);
  const others = nodes.filter(({host}) => host !== on);
  const agrees = [check('sentinel-agrees', {name: config.redis.sentinel.master_name, others: others.length})];
  if (takesPart(on, nodes)) {
    const settled = [check('redis-settled', {port: 6379, replicas: 0})];
    return [back(stage, on, 'redis-server.service', settled), back(stage, on, 'redis-sentinel.service', agrees)];
  }
  const sentinels = others.filter(({facts}) => facts?.sentinel?.master != null);
  const name = config.redis.sentinel.master_name;
  const address = controllersOf(config, 'redis').find(({hostname}) => hostname === on)?.ip_address ?? on;
  const seen = sentinels.map(({host}) => checkOn(host, 'sentinel-sees-priority', {name, address, priority: 0}));
  return [
    back(stage, on, 'redis-server.service', [check('redis-answers', {port: 6379})]),
    priorityStep({stage, on, title: t('prevent promotion while its data is stale'), value: '0', after: seen}),
    // Elections without a winner are held again after twice failover-timeout.
    back(stage, on, 'redis-sentinel.service', agrees, 300_000),
    followStep(on, [6379], others.length),
    priorityStep({
      ...{stage, on, title: t('reset replica-priority')},
      ...{value: usualPriority, after: []},
    }),
  ];
}

/** It is the master or follows it, and may be promoted: as good as back. */
function takesPart(on: HostName, nodes: readonly RedisNode[]): boolean {
  const own = nodes.find(({host}) => host === on);
  const info = own === undefined ? null : infoOf(own);
  const follows = info?.['master_link_status'] === 'up' && info['slave_priority'] !== '0';
  return masterOf(nodes).master?.host === on || follows;
}

function followStep(on: HostName, ports: readonly number[], replicas: number): Step {
  return step({
    stage: 'return-redis',
    on,
    title: t('wait until Redis is in sync'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: ports.map((port) => check('redis-settled', {port, replicas})),
    timeoutMs: 600_000,
  });
}

/** Masters of a Redis cluster that share a machine since this one left: one of them moves back. */
export const spreadStage: Stage = {
  ...{id: 'return-masters', title: t('move a Redis master back to the controller'), mode: 'rolling', group: 'redis'},
};

export const redisDrain: Drain = {
  effects: redisEffects,
  out: {stages: [{id: 'leave-redis', title: t('stop Redis on the controller'), mode: 'rolling'}], steps: leaveRedis},
  back: {
    stages: [
      {id: 'return-redis', title: t('start Redis on the controller'), mode: 'rolling', group: 'redis'},
      spreadStage,
    ],
    steps: returnRedis,
  },
};
