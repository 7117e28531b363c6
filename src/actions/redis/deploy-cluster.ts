// Phase 3 in Redis Cluster mode. Each controller runs one master and the replica of the previous controller's master
// (docs/services.md#redis-cluster).

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {PhasePart} from '../action.ts';
import {check, step} from '../step.ts';
import {createSteps} from './cluster-create.ts';
import {membership, repairSteps} from './cluster-rejoin.ts';
import {presences} from './deploy-decide.ts';
import {instanceFiles} from './deploy-files.ts';
import {convergeInstance, restartStep} from './deploy-settings.ts';
import {firstInstance, type Instance, secondInstance} from './instances.ts';

export {slotRange} from './cluster-create.ts'; // FORWARD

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
