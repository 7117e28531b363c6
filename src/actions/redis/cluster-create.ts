// Creates a Redis cluster with individual commands: connect the instances, assign slots, attach replicas. None of these
// steps can change an instance that already has slots.

import type {RedisArgument} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ControllerConfig} from '../../engine/config/schema.ts';
import {allHostsSupport} from '../platform.ts';
import {check, step} from '../step.ts';

const slotCount = 16384;

/** The first and last slot of master number `index`. This is the even split that redis-cli also makes. */
export function slotRange(index: number, masters: number): readonly [number, number] {
  return [Math.floor((slotCount * index) / masters), Math.floor((slotCount * (index + 1)) / masters) - 1];
}

/** Matches a live node with this address in CLUSTER NODES. A node flagged fail or handshake does not match. */
export function liveNodePattern(address: string, port: number): string {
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
      look: {command: ['CLUSTER', 'NODES'], matches: liveNodePattern(replicationAddress(target), port)},
      commands: [['CLUSTER', 'MEET', replicationAddress(target), String(port)]],
    },
    before: [{name: 'redis-joinable', on: target.hostname, args: {port, by: replicationAddress(from)}}],
    after: [check('redis-knows', {port: 6379, node: `${replicationAddress(target)}:${port}`})],
  });
}

/** Controller i runs master i on port 6379. Its replica is the second instance (port 6380) of controller i + 1. */
export function createClusterSteps(snapshot: Snapshot, controllers: readonly ControllerConfig[]): readonly Step[] {
  const [first] = controllers;
  if (first === undefined) return [];
  const meets = controllers.flatMap((controller) => [
    ...(controller === first ? [] : [meetStep(first, controller, 6379)]),
    meetStep(first, controller, 6380),
  ]);
  return [
    ...meets,
    ...controllers.map(({hostname}) => awaitGossipStep(hostname, controllers.length)),
    ...controllers.map((controller, index) => slotStep(snapshot, controller, index, controllers.length)),
    ...controllers.map((controller, index) => {
      const master = controllers[(index + controllers.length - 1) % controllers.length] ?? first;
      return attachReplicaStep(
        controller,
        {nodeIdOf: `${replicationAddress(master)}:6379`},
        master.hostname,
        controllers.length,
      );
    }),
  ];
}

/** Membership spreads by gossip, which takes a second or two. Redis would refuse slots or replicas before that. */
function awaitGossipStep(on: string, controllers: number): Step {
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
      commands: [addSlotsCommand(snapshot, controller.hostname, from, to)],
    },
  });
}

/** Before Redis 7, every slot must be listed. */
function addSlotsCommand(snapshot: Snapshot, host: string, from: number, to: number): readonly string[] {
  if (allHostsSupport(snapshot, [host], 'slotRanges')) {
    return ['CLUSTER', 'ADDSLOTSRANGE', String(from), String(to)];
  }
  return ['CLUSTER', 'ADDSLOTS', ...Array.from({length: to - from + 1}, (_, offset) => String(from + offset))];
}

/** Makes a controller's second instance a replica, unless it already is one or has been promoted. */
export function attachReplicaStep(
  controller: ControllerConfig,
  master: RedisArgument,
  masterHost: string,
  controllers: number,
): Step {
  return step({
    stage: 'redis-ring',
    on: controller.hostname,
    title: t('make port {port} a replica of the master on {host}', {port: '6380', host: masterHost}),
    operation: replicateOperation(6380, master),
    after: [check('redis-cluster-healthy', {port: 6380, nodes: 2 * controllers})],
    timeoutMs: 60_000,
  });
}

export function replicateOperation(port: number, master: RedisArgument) {
  return {
    kind: 'redis',
    port,
    look: {command: ['CLUSTER', 'NODES'], matches: 'myself,slave |myself,master [^\\n]* connected \\d'},
    commands: [['CLUSTER', 'REPLICATE', master]],
  } as const;
}
