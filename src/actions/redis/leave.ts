// Takes one controller out of Redis for maintenance, and lets it rejoin.

import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {errorOnReachableHost, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isLinked} from '../../engine/cluster/redis.ts';
import {replicationAddressOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {Drain} from '../drain.ts';
import {check, checkOn, step} from '../step.ts';
import {stopAndMaskUnitStep, unmaskAndStartUnitStep} from '../unit-steps.ts';
import {redisEffects} from './effects.ts';
import {agreedMaster, type RedisNode, redisNodes, serverInfo} from './masters.ts';
import {defaultPriority, priorityStep} from './switch-sentinel-steps.ts';

const syncTimeoutMs = 600_000;

function leaveRedis(on: HostName, config: ClusterConfig): readonly Step[] {
  if (config.redis.mode === 'cluster') {
    // Stopping a master would make its slots unavailable. Earlier steps have moved the masters, and this check confirms
    // it.
    const mustBeReplica = (port: number) => ({before: [check('redis-role', {role: 'slave', port})]});
    return [
      stopAndMaskUnitStep('leave-redis', on, 'redis-server@6380.service', mustBeReplica(6380)),
      stopAndMaskUnitStep('leave-redis', on, 'redis-server.service', mustBeReplica(6379)),
    ];
  }
  return [
    stopAndMaskUnitStep('leave-redis', on, 'redis-sentinel.service'),
    stopAndMaskUnitStep('leave-redis', on, 'redis-server.service'),
  ];
}

export function returnRedis(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Step[] {
  return config.redis.mode === 'cluster' ? returnInstances(on) : returnReplica(on, config, snapshot);
}

function returnInstances(on: HostName): readonly Step[] {
  return [
    unmaskAndStartUnitStep('return-redis', on, 'redis-server.service', [check('redis-answers', {port: 6379})]),
    unmaskAndStartUnitStep('return-redis', on, 'redis-server@6380.service', [check('redis-answers', {port: 6380})]),
    awaitSyncStep(on, [6379, 6380], 0),
  ];
}

/**
 * The sentinel starts before its server is in sync, because the others may need its vote if the master has failed
 * meanwhile. The local data is as old as the maintenance, and Sentinel compares priorities before offsets (sentinel.c,
 * compareSlavesForPromotion). So the server has priority 0, which prevents its promotion, until it is in sync.
 */
function returnReplica(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Step[] {
  const stage = 'return-redis';
  const nodes = redisNodes(snapshot, config);
  const others = nodes.filter(({host}) => host !== on);
  const agrees = [check('sentinel-agrees', {name: config.redis.sentinel.master_name, others: others.length})];
  if (rejoinsUnaided(on, nodes)) {
    const settled = [check('redis-settled', {port: 6379, replicas: 0})];
    return [
      unmaskAndStartUnitStep(stage, on, 'redis-server.service', settled, syncTimeoutMs),
      unmaskAndStartUnitStep(stage, on, 'redis-sentinel.service', agrees),
    ];
  }
  const sentinels = others.filter(
    ({host, facts}) => facts?.sentinel?.master != null || errorOnReachableHost(snapshot, 'redis', host) !== undefined,
  );
  const name = config.redis.sentinel.master_name;
  const address = replicationAddressOf(config, on);
  const sentinelsSeePriorityZero = sentinels.map(({host}) =>
    checkOn(host, 'sentinel-sees-priority', {name, address, priority: 0}),
  );
  return [
    unmaskAndStartUnitStep(stage, on, 'redis-server.service', [check('redis-answers', {port: 6379})]),
    priorityStep({
      stage,
      on,
      title: t('prevent promotion while its data is stale'),
      value: '0',
      after: sentinelsSeePriorityZero,
    }),
    // An election without a winner is repeated after twice the failover-timeout.
    unmaskAndStartUnitStep(stage, on, 'redis-sentinel.service', agrees, 300_000),
    awaitSyncStep(on, [6379], others.length),
    priorityStep({
      ...{stage, on, title: t('reset replica-priority')},
      ...{value: defaultPriority, after: []},
    }),
  ];
}

/**
 * After a reboot that follows an interrupted return, the replica syncs with a running master without our help. The plan
 * must not depend on how far that has got, or it would change between its confirmation and its run.
 */
function rejoinsUnaided(on: HostName, nodes: readonly RedisNode[]): boolean {
  const {master} = agreedMaster(nodes);
  if (master?.host === on) return true;
  const own = nodes.find(({host}) => host === on);
  const info = own === undefined ? null : serverInfo(own);
  const needsPriorityReset = info?.['slave_priority'] === '0';
  const startsAtBoot = own?.facts?.sentinel?.unit.enabled === 'enabled';
  return !needsPriorityReset && (isLinked(info) || (startsAtBoot && master !== undefined));
}

function awaitSyncStep(on: HostName, ports: readonly number[], replicas: number): Step {
  return step({
    stage: 'return-redis',
    on,
    title: t('wait until Redis is in sync'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: ports.map((port) => check('redis-settled', {port, replicas})),
    timeoutMs: syncTimeoutMs,
  });
}

/** Two masters of a Redis cluster have shared a controller since this one left. This stage moves one of them back. */
export const spreadStage: Stage = {
  ...{id: 'return-masters', title: t('move a Redis master back to the controller'), mode: 'rolling', group: 'redis'},
};

export const redisDrain: Drain = {
  effects: redisEffects,
  leave: {stages: [{id: 'leave-redis', title: t('stop Redis on the controller'), mode: 'rolling'}], steps: leaveRedis},
  rejoin: {
    stages: [
      {id: 'return-redis', title: t('start Redis on the controller'), mode: 'rolling', group: 'redis'},
      spreadStage,
    ],
    steps: returnRedis,
  },
};
