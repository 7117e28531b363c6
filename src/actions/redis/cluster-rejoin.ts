// Joins the empty instances of a reinstalled controller to a Redis cluster that kept running without them.

import type {RedisClusterNodeFacts} from '../../base/core/facts/redis.ts';
import type {Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {check, step} from '../step.ts';
import {meetStep, replicateOperation} from './cluster-create.ts';

/** The cluster as it is reported by one instance for which all slots are assigned. */
export type Membership = {readonly from: ControllerConfig; readonly nodes: readonly RedisClusterNodeFacts[]};

/** Returns undefined if no instance that was read reports a complete cluster. */
export function findMembership(snapshot: Snapshot, config: ClusterConfig): Membership | undefined {
  for (const from of controllersWith(config, 'redis')) {
    const instances = readingValue(readingOf(snapshot, 'redis', from.hostname))?.instances ?? [];
    const first = instances.find(({port}) => port === 6379);
    if (first?.clusterNodes != null && first.clusterInfo?.['cluster_slots_assigned'] === '16384') {
      return {from, nodes: first.clusterNodes};
    }
  }
  return undefined;
}

type JoiningInstance = {readonly controller: ControllerConfig; readonly port: number};

/** Empty if every configured instance is a live member. The IDs of the masters come from the observed membership. */
export function rejoinSteps(view: Membership, controllers: readonly ControllerConfig[]): readonly Step[] {
  const instances = controllers.flatMap((controller) =>
    [6379, 6380].map((port): JoiningInstance => ({controller, port})),
  );
  const newcomers = instances.filter(({controller, port}) => !isMember(view, controller, port));
  // A master without slots was added by a run that was interrupted before it made the instance a replica.
  const idle = instances.filter(({controller, port}) => isMasterWithoutSlots(memberOf(view, controller, port)));
  const chosen: RedisClusterNodeFacts[] = [];
  const replicaSteps = [...newcomers, ...idle].flatMap((newcomer) => {
    const master = chooseMasterFor(view, newcomer, chosen, controllers);
    if (master === undefined) return [];
    chosen.push(master);
    return [attachReplicaStep(newcomer, master)];
  });
  return [
    ...forgetSteps(view, newcomers, controllers),
    ...newcomers.map(({controller, port}) => meetStep(view.from, controller, port)),
    ...newcomers.map((newcomer) => awaitJoinStep(newcomer, controllers.length)),
    ...replicaSteps,
  ];
}

function isMember(view: Membership, controller: ControllerConfig, port: number): boolean {
  return memberOf(view, controller, port) !== undefined;
}

function memberOf(view: Membership, controller: ControllerConfig, port: number): RedisClusterNodeFacts | undefined {
  return view.nodes.find((node) => node.ip === replicationAddress(controller) && node.port === port && isLive(node));
}

function isMasterWithoutSlots(node: RedisClusterNodeFacts | undefined): boolean {
  return node?.flags.includes('master') === true && node.slots === 0;
}

/** The flag `fail?` is only one node's suspicion, so a node with that flag still counts as live. */
function isLive(node: RedisClusterNodeFacts): boolean {
  return !node.flags.some((flag) => flag === 'fail' || flag === 'noaddr' || flag === 'handshake');
}

/** Chooses the master on another controller with the fewest live replicas, including those that this plan adds. */
function chooseMasterFor(
  view: Membership,
  {controller}: JoiningInstance,
  chosen: readonly RedisClusterNodeFacts[],
  controllers: readonly ControllerConfig[],
): RedisClusterNodeFacts | undefined {
  // On a tie, prefer the previous controller in the ring. Otherwise two controllers could choose each other, and the
  // last one would be left with only its own master.
  const ringDistance = ({ip}: RedisClusterNodeFacts): number =>
    (controllers.indexOf(controller) -
      controllers.findIndex((each) => replicationAddress(each) === ip) +
      controllers.length) %
    controllers.length;
  const replicaCount = (master: RedisClusterNodeFacts) =>
    view.nodes.filter((node) => node.masterId === master.id && isLive(node)).length +
    chosen.filter(({id}) => id === master.id).length;
  return view.nodes
    .filter((node) => node.slots > 0 && isLive(node) && node.ip !== replicationAddress(controller))
    .sort(
      (a, b) => replicaCount(a) - replicaCount(b) || ringDistance(a) - ringDistance(b) || a.id.localeCompare(b.id),
    )[0];
}

function awaitJoinStep({controller, port}: JoiningInstance, controllers: number): Step {
  return step({
    stage: 'redis-gossip',
    on: controller.hostname,
    title: t('wait until port {port} has joined the cluster', {port}),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [check('redis-knows-all', {port, nodes: 2 * controllers})],
    timeoutMs: 60_000,
  });
}

function attachReplicaStep({controller, port}: JoiningInstance, master: RedisClusterNodeFacts): Step {
  return step({
    stage: 'redis-ring',
    on: controller.hostname,
    title: t('make port {port} a replica of {master}', {port, master: `${master.ip}:${master.port}`}),
    operation: replicateOperation(port, master.id),
    after: [check('redis-settled', {port, replicas: 0})],
    timeoutMs: 60_000,
  });
}

/**
 * Removes the old node IDs of reinstalled controllers, which would otherwise count as failed members forever
 * (docs/development/services.md#replaced-controller).
 */
function forgetSteps(
  view: Membership,
  newcomers: readonly JoiningInstance[],
  controllers: readonly ControllerConfig[],
): readonly Step[] {
  const dead = view.nodes.filter(
    (node) =>
      !isLive(node) &&
      newcomers.some(({controller, port}) => replicationAddress(controller) === node.ip && port === node.port),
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
