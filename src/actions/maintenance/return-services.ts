// Steps that bring the database, Redis and Slurm of a controller back, also while another controller is dead.

import {galeraEvidence, isPrimary} from '../../cluster/galera-bootstrap/evidence.ts';
import {brickControllers, controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {infoOf, masterOf, type RedisNode, redisNodes} from '../redis/masters.ts';
import {priorityStep, usualPriority} from '../redis/switch-redis.ts';
import {accountingHosts, slurmPlaces} from '../slurm/paths.ts';
import {awaitsTransfer, check, checkOn, step} from '../step.ts';
import {back} from '../unit-steps.ts';

/** Whom its database would join; `nobody`: others have one, and none was seen in a Primary component. */
export type Peer = {readonly kind: 'alone' | 'nobody'} | {readonly kind: 'member'; readonly host: HostName};

export function databasePeer(on: HostName, config: ClusterConfig, snapshot: Snapshot): Peer {
  const others = galeraEvidence(snapshot, config).filter(({host}) => host !== on);
  const member = others.find((each) => each.kind === 'seen' && isPrimary(each.facts));
  if (member !== undefined) return {kind: 'member', host: member.host};
  return {kind: others.length === 0 ? 'alone' : 'nobody'};
}

export function returnDatabase(on: HostName, peer: Peer): Step {
  const unit = 'mariadb.service';
  // Started without a component to join it would only fail: whoever recovers Galera starts it too.
  if (peer.kind === 'nobody') {
    const operation = {kind: 'unit', unit, masked: false} as const;
    return step({stage: 'return-mariadb', on, title: 'unmask mariadb', operation});
  }
  const same = peer.kind === 'member' ? [check('galera-same-cluster', {as: peer.host})] : [];
  return {...back('return-mariadb', on, unit, [check('galera-synced'), ...same]), ...awaitsTransfer};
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
    priorityStep({stage, on, title: 'keep it from being promoted with old data', value: '0', after: seen}),
    // Elections without a winner are held again after twice failover-timeout.
    back(stage, on, 'redis-sentinel.service', agrees, 300_000),
    followStep(on, [6379], others.length),
    priorityStep({
      ...{stage, on, title: 'be a replica like the others again'},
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
    title: 'see Redis in step again',
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: ports.map((port) => check('redis-settled', {port, replicas})),
    timeoutMs: 600_000,
  });
}

export function returnSlurm(on: HostName, config: ClusterConfig, peer: Peer): readonly Step[] {
  const {bin} = slurmPlaces(config);
  const dbd = accountingHosts(config).some(({hostname}) => hostname === on);
  // Without its database slurmdbd goes on trying and answers nobody yet.
  const runs = peer.kind === 'nobody' ? [] : [check('slurmdbd-runs', {bin})];
  const controller = back('return-slurm', on, 'slurmctld.service', [
    check('slurmctld-answers', {bin, host: on}),
    check('slurm-in-control', {bin}),
  ]);
  const mounted = check('mounted', {path: config.storage.gluster.mount_point, fstype: 'fuse.glusterfs'});
  return [
    ...(dbd ? [back('return-accounting', on, 'slurmdbd.service', runs)] : []),
    {...controller, before: [mounted]},
  ];
}

// What a controller that comes back cannot have again while another one is dead, said before anybody confirms.

/** Other controllers whose brick is not there; where nobody can tell (no quorum answers), those that we do not reach either. */
export function awayBricks(snapshot: Snapshot, config: ClusterConfig, on: HostName): readonly HostName[] {
  const others = brickControllers(config).flatMap(({hostname}) => (hostname === on ? [] : [hostname]));
  const bricks = seenValue(snapshot.shared.glusterVolume)?.volume?.bricks;
  if (bricks === undefined) return others.filter((host) => readingOf(snapshot, 'reach', host).kind === 'lost');
  return bricks.filter(({host, online, untold}) => host !== on && (!online || untold === true)).map(({host}) => host);
}

export function returnNotes(
  {hostname: where, services}: ControllerConfig,
  config: ClusterConfig,
  snapshot: Snapshot,
): readonly Finding[] {
  const notes: Finding[] = [];
  if (services.mariadb && databasePeer(where, config, snapshot).kind === 'nobody') {
    const of = {level: 'warning', where, service: 'mariadb', remedy: 'bootstrap-galera'} as const;
    notes.push({code: 'ReturnNoPrimary', params: {}, ...of});
  }
  const away = awayBricks(snapshot, config, where);
  if (services.glusterfs && away.length > 0) {
    const of = {level: 'warning', where, service: 'glusterfs'} as const;
    notes.push({code: 'ReturnHealUnseen', params: {away: away.join(', ')}, ...of});
  }
  return notes;
}
