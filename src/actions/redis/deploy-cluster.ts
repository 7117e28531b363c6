// Redis as a cluster: a master and a replica on each controller, every replica on the next controller's machine
// (docs/services.md#redis-cluster).

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {RedisClusterNodeFacts} from '../../core/facts/services.ts';
import type {Check, RedisWord} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {PhasePart} from '../action.ts';
import {distributionOn} from '../platform.ts';
import {check, step} from '../step.ts';
import {
  convergeInstance,
  firstInstance,
  type Instance,
  instanceFiles,
  restartStep,
  secondInstance,
} from './deploy-files.ts';
import {presences} from './masters.ts';

// The first creation of a Redis cluster, as single commands: meet, slots, replicas. No step of it can touch what has slots.

const slots = 16384;

/** The slots of master `index` of `masters`, first and last, in the even split that redis-cli makes too. */
export function slotRange(index: number, masters: number): readonly [number, number] {
  return [Math.floor((slots * index) / masters), Math.floor((slots * (index + 1)) / masters) - 1];
}

/** Finds a live node of that address in CLUSTER NODES; one flagged fail or in handshake is not that node. */
export function knowsNode(address: string, port: number): string {
  return `(^|\\s)${address.replaceAll('.', '\\.')}:${port}@\\S* (myself,)?(master|slave) `;
}

export function meetStep(from: ControllerConfig, target: ControllerConfig, port: number): Step {
  return step({
    stage: 'redis-meet',
    on: from.hostname,
    title: t('add {instance} to the Redis cluster', {instance: `${target.hostname}:${port}`}),
    operation: {
      kind: 'redis',
      port: 6379,
      look: {command: ['CLUSTER', 'NODES'], matches: knowsNode(target.ip_address, port)},
      commands: [['CLUSTER', 'MEET', target.ip_address, String(port)]],
    },
    before: [{name: 'redis-joinable', on: target.hostname, args: {port, by: from.ip_address}}],
    after: [check('redis-knows', {port: 6379, node: `${target.ip_address}:${port}`})],
  });
}

/** Controller i holds master i on 6379; the replica of master i is the second instance of controller i + 1. */
export function createSteps(snapshot: Snapshot, controllers: readonly ControllerConfig[]): readonly Step[] {
  const [first] = controllers;
  if (first === undefined) return [];
  const meets = controllers.flatMap((controller) => [
    ...(controller === first ? [] : [meetStep(first, controller, 6379)]),
    meetStep(first, controller, 6380),
  ]);
  return [
    ...meets,
    ...controllers.map(({hostname}) => waitStep(hostname, controllers.length)),
    ...controllers.map((controller, index) => slotStep(snapshot, controller, index, controllers.length)),
    ...controllers.map((controller, index) => {
      const master = controllers[(index + controllers.length - 1) % controllers.length] ?? first;
      return ringStep(controller, {nodeIdOf: `${master.ip_address}:6379`}, master.hostname, controllers.length);
    }),
  ];
}

/** Who met whom travels by gossip, which takes a second or two; a slot or a replica given before that would be refused. */
function waitStep(on: string, controllers: number): Step {
  return step({
    stage: 'redis-gossip',
    on,
    title: t('wait until all instances are connected'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [6379, 6380].map((port) => check('redis-knows-all', {port, nodes: 2 * controllers})),
    timeoutMs: 60_000,
  });
}

function slotStep(snapshot: Snapshot, controller: ControllerConfig, index: number, masters: number): Step {
  const [from, to] = slotRange(index, masters);
  return step({
    stage: 'redis-slots',
    on: controller.hostname,
    title: t('assign slots {slots}', {slots: `${from}-${to}`}),
    operation: {
      kind: 'redis',
      port: 6379,
      look: {command: ['CLUSTER', 'NODES'], matches: `\\s${from}-${to}(\\s|$)`},
      commands: [addSlots(snapshot, controller.hostname, from, to)],
    },
  });
}

/** ADDSLOTSRANGE came with Redis 7; Ubuntu 22.04 has 6.0, which must be told every slot. */
function addSlots(snapshot: Snapshot, host: string, from: number, to: number): readonly string[] {
  if (distributionOn(snapshot, host)?.id !== 'ubuntu-22.04') {
    return ['CLUSTER', 'ADDSLOTSRANGE', String(from), String(to)];
  }
  return ['CLUSTER', 'ADDSLOTS', ...Array.from({length: to - from + 1}, (_, offset) => String(from + offset))];
}

/** Makes a controller's second instance a replica, unless it is one already or was promoted since. */
export function ringStep(
  controller: ControllerConfig,
  master: RedisWord,
  masterHost: string,
  controllers: number,
): Step {
  return step({
    stage: 'redis-ring',
    on: controller.hostname,
    title: t('make port {port} a replica of the master on {host}', {port: '6380', host: masterHost}),
    operation: replicate(6380, master),
    after: [check('redis-cluster-healthy', {port: 6380, nodes: 2 * controllers})],
    timeoutMs: 60_000,
  });
}

export function replicate(port: number, master: RedisWord) {
  return {
    kind: 'redis',
    port,
    look: {command: ['CLUSTER', 'NODES'], matches: 'myself,slave |myself,master [^\\n]* connected \\d'},
    commands: [['CLUSTER', 'REPLICATE', master]],
  } as const;
}

// Joins a controller that came back empty (reinstalled) to the Redis cluster that went on without it.

/** The cluster as one instance sees it whose slots are all assigned. */
export type Membership = {readonly from: ControllerConfig; readonly nodes: readonly RedisClusterNodeFacts[]};

/** undefined: no instance that was seen knows a complete cluster. */
export function membership(snapshot: Snapshot, config: ClusterConfig): Membership | undefined {
  for (const from of controllersOf(config, 'redis')) {
    const instances = seenValue(readingOf(snapshot, 'redis', from.hostname))?.instances ?? [];
    const first = instances.find(({port}) => port === 6379);
    if (first?.clusterNodes != null && first.clusterInfo?.['cluster_slots_assigned'] === '16384') {
      return {from, nodes: first.clusterNodes};
    }
  }
  return undefined;
}

type Newcomer = {readonly controller: ControllerConfig; readonly port: number};

/** Nothing where every configured instance is a live member. Ids of masters are known from the view: no guessing. */
export function repairSteps(view: Membership, controllers: readonly ControllerConfig[]): readonly Step[] {
  const instances = controllers.flatMap((controller) => [6379, 6380].map((port): Newcomer => ({controller, port})));
  const newcomers = instances.filter(({controller, port}) => !isMember(view, controller, port));
  // A member without slots that follows nobody is a newcomer whose run ended before it was given a master.
  const idle = instances.filter(({controller, port}) => isIdle(memberOf(view, controller, port)));
  const chosen: RedisClusterNodeFacts[] = [];
  const followers = [...newcomers, ...idle].flatMap((newcomer) => {
    const master = masterFor(view, newcomer, chosen, controllers);
    if (master === undefined) return [];
    chosen.push(master);
    return [followStep(newcomer, master)];
  });
  return [
    ...forgetSteps(view, newcomers, controllers),
    ...newcomers.map(({controller, port}) => meetStep(view.from, controller, port)),
    ...newcomers.map((newcomer) => waitForNewcomer(newcomer, controllers.length)),
    ...followers,
  ];
}

function isMember(view: Membership, controller: ControllerConfig, port: number): boolean {
  return memberOf(view, controller, port) !== undefined;
}

function memberOf(view: Membership, controller: ControllerConfig, port: number): RedisClusterNodeFacts | undefined {
  return view.nodes.find((node) => node.ip === controller.ip_address && node.port === port && isKept(node));
}

function isIdle(node: RedisClusterNodeFacts | undefined): boolean {
  return node?.flags.includes('master') === true && node.slots === 0;
}

/** `fail?` is one node's suspicion only; what is merely suspected is not replaced. */
function isKept(node: RedisClusterNodeFacts): boolean {
  return !node.flags.some((flag) => flag === 'fail' || flag === 'noaddr' || flag === 'handshake');
}

/** A master elsewhere with the fewest live replicas, those counted that this plan gives it already. */
function masterFor(
  view: Membership,
  {controller}: Newcomer,
  chosen: readonly RedisClusterNodeFacts[],
  controllers: readonly ControllerConfig[],
): RedisClusterNodeFacts | undefined {
  // Among equals the one before it in the ring: else two may choose each other, and the last find only its own.
  const behind = ({ip}: RedisClusterNodeFacts): number =>
    (controllers.indexOf(controller) -
      controllers.findIndex(({ip_address}) => ip_address === ip) +
      controllers.length) %
    controllers.length;
  const replicas = (master: RedisClusterNodeFacts) =>
    view.nodes.filter((node) => node.masterId === master.id && isKept(node)).length +
    chosen.filter(({id}) => id === master.id).length;
  return view.nodes
    .filter((node) => node.slots > 0 && isKept(node) && node.ip !== controller.ip_address)
    .sort((a, b) => replicas(a) - replicas(b) || behind(a) - behind(b) || a.id.localeCompare(b.id))[0];
}

function waitForNewcomer({controller, port}: Newcomer, controllers: number): Step {
  return step({
    stage: 'redis-gossip',
    on: controller.hostname,
    title: t('wait until port {port} has joined the cluster', {port}),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [check('redis-knows-all', {port, nodes: 2 * controllers})],
    timeoutMs: 60_000,
  });
}

function followStep({controller, port}: Newcomer, master: RedisClusterNodeFacts): Step {
  return step({
    stage: 'redis-ring',
    on: controller.hostname,
    title: t('make port {port} a replica of {master}', {port, master: `${master.ip}:${master.port}`}),
    operation: replicate(port, master.id),
    after: [check('redis-settled', {port, replicas: 0})],
    timeoutMs: 60_000,
  });
}

/** The dead identities of machines that were made anew: they would count as failed members for ever (docs/services.md#replaced-controller). */
function forgetSteps(
  view: Membership,
  newcomers: readonly Newcomer[],
  controllers: readonly ControllerConfig[],
): readonly Step[] {
  const dead = view.nodes.filter(
    (node) =>
      !isKept(node) && newcomers.some(({controller, port}) => controller.ip_address === node.ip && port === node.port),
  );
  return controllers.flatMap((controller) =>
    [6379, 6380]
      .filter((port) => isMember(view, controller, port))
      .flatMap((port) =>
        dead.map((node) =>
          step({
            stage: 'redis-forget',
            on: controller.hostname,
            title: t('remove node {node} ({address}) on port {port}', {
              port,
              node: node.id.slice(0, 8),
              address: `${node.ip}:${node.port}`,
            }),
            operation: {
              kind: 'redis',
              port,
              look: {command: ['CLUSTER', 'NODES'], matches: `(?<![\\s\\S])(?![\\s\\S]*${node.id})`},
              commands: [['CLUSTER', 'FORGET', node.id]],
            },
          }),
        ),
      ),
  );
}

const instances: readonly Instance[] = [firstInstance, secondInstance];

const stages: readonly Stage[] = [
  {id: 'redis-files', title: t('Redis: packages and configuration'), mode: 'parallel'},
  {id: 'redis-start', title: t('Redis: start the servers'), mode: 'parallel'},
  {id: 'redis-forget', title: t('Redis: remove instances that no longer exist'), mode: 'rolling'},
  {id: 'redis-meet', title: t('Redis: connect the instances (CLUSTER MEET)'), mode: 'rolling'},
  {id: 'redis-gossip', title: t('Redis: wait for gossip to propagate'), mode: 'parallel'},
  {id: 'redis-slots', title: t('Redis: assign slots to the masters'), mode: 'parallel'},
  {id: 'redis-ring', title: t('Redis: attach the replicas'), mode: 'parallel'},
  {id: 'redis-settings', title: t('Redis: apply the settings'), mode: 'parallel'},
  {id: 'redis-restart', title: t('Redis: restart services whose unit changed'), mode: 'rolling'},
];

/**
 * Creates a cluster only where no slot is assigned and no data lies; joins a controller that came back empty to an existing
 * one; otherwise starts what is there. Never resets, never moves slots or roles.
 */
export function planClusterMode(snapshot: Snapshot, config: ClusterConfig, packages: readonly Step[]): PhasePart {
  const controllers = controllersOf(config, 'redis');
  if (controllers.length < 3) {
    const params = {controllers: controllers.length};
    return {
      kind: 'refusal',
      findings: [
        {code: 'RedisClusterTooFewControllers', level: 'critical', where: 'cluster', service: 'redis', params},
      ],
    };
  }
  const view = membership(snapshot, config);
  const stopped = presences(snapshot, config).some(({presence}) => presence.kind === 'stopped');
  const create = view === undefined && !stopped;
  return {
    kind: 'part',
    stages,
    steps: [
      ...packages,
      ...controllers.flatMap((controller) => prepare(config, controller, controllers.length)),
      ...(create ? createSteps(snapshot, controllers) : []),
      ...(view === undefined ? [] : repairSteps(view, controllers)),
      ...controllers.flatMap((controller) => settings(config, controller, controllers.length)),
      ...controllers.flatMap((controller) => restarts(controller, controllers.length)),
    ],
    notes: [],
    decidedBy: {mode: 'cluster', create},
  };
}

function prepare(config: ClusterConfig, controller: ControllerConfig, controllers: number): readonly Step[] {
  const topology = {controllers, replicaOf: ''};
  return instances.flatMap((instance) => [
    ...instanceFiles('redis-files', config, controller, instance, topology),
    step({
      stage: 'redis-start',
      on: controller.hostname,
      title: t('start {unit}', {unit: instance.mark}),
      operation: {kind: 'unit', unit: instance.unit, state: 'started', enabled: true, clears: [instance.mark]},
      after: [check('redis-answers', {port: instance.port})],
    }),
  ]);
}

function settings(config: ClusterConfig, controller: ControllerConfig, controllers: number): readonly Step[] {
  return instances.flatMap((instance) => convergeInstance('redis-settings', config, controller, instance, controllers));
}

function restarts({hostname}: ControllerConfig, controllers: number): readonly Step[] {
  const gate: readonly Check[] = instances.map(({port}) =>
    check('redis-cluster-healthy', {port, nodes: 2 * controllers}),
  );
  return instances.map((instance) => restartStep('redis-restart', hostname, instance, gate));
}
