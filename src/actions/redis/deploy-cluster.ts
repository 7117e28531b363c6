// Phase 3 in Redis Cluster mode. Each controller runs one master and the replica of the previous controller's master
// (docs/development/services.md#redis-cluster).

import type {Check} from '../../base/core/check.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import type {PhasePart} from '../phase.ts';
import {check, step} from '../step.ts';
import {createClusterSteps} from './cluster-create.ts';
import {findMembership, rejoinSteps} from './cluster-rejoin.ts';
import {redisPresences} from './deploy-decide.ts';
import {instanceFileSteps} from './deploy-files.ts';
import {instanceSettingSteps, restartStep} from './deploy-settings.ts';
import {firstInstance, type Instance, secondInstance} from './instances.ts';
import {monitorUserStep} from './monitor-user.ts';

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
 * Creates a cluster only if no complete one is observed and no stopped instance has data. If a cluster exists, the
 * empty instances of a reinstalled controller join it. Otherwise the existing instances are only started. It never
 * resets an instance, and never moves slots or roles.
 */
export function planClusterMode(snapshot: Snapshot, config: ClusterConfig, packages: readonly Step[]): PhasePart {
  const controllers = controllersWith(config, 'redis');
  if (controllers.length < 3) {
    const params = {controllers: controllers.length};
    return {
      kind: 'refusal',
      findings: [
        {code: 'RedisClusterTooFewControllers', level: 'critical', where: 'cluster', service: 'redis', params},
      ],
    };
  }
  const view = findMembership(snapshot, config);
  const hasStoppedData = redisPresences(snapshot, config).some(({presence}) => presence.kind === 'stopped');
  const createsCluster = view === undefined && !hasStoppedData;
  return {
    kind: 'part',
    stages,
    steps: [
      ...packages,
      ...controllers.flatMap((controller) => installSteps(config, controller, controllers.length)),
      ...(createsCluster ? createClusterSteps(snapshot, controllers) : []),
      ...(view === undefined ? [] : rejoinSteps(view, controllers)),
      ...controllers.flatMap((controller) => settingSteps(config, controller, controllers.length)),
      ...controllers.flatMap((controller) => restartSteps(controller, controllers.length)),
    ],
    notes: [],
    decidedBy: {mode: 'cluster', create: createsCluster},
  };
}

function installSteps(config: ClusterConfig, controller: ControllerConfig, controllers: number): readonly Step[] {
  const topology = {controllers, replicaOf: ''};
  return instances.flatMap((instance) => [
    ...instanceFileSteps('redis-files', config, controller, instance, topology),
    step({
      stage: 'redis-start',
      on: controller.hostname,
      title: t('start {unit}', {unit: instance.mark}),
      operation: {kind: 'unit', unit: instance.unit, state: 'started', enabled: true, clears: [instance.mark]},
      after: [check('redis-answers', {port: instance.port})],
    }),
  ]);
}

function settingSteps(config: ClusterConfig, controller: ControllerConfig, controllers: number): readonly Step[] {
  return instances.flatMap((instance) => [
    ...instanceSettingSteps('redis-settings', config, controller, instance, controllers),
    monitorUserStep('redis-settings', controller.hostname, instance.port),
  ]);
}

function restartSteps({hostname}: ControllerConfig, controllers: number): readonly Step[] {
  const isHealthy: readonly Check[] = instances.map(({port}) =>
    check('redis-cluster-healthy', {port, nodes: 2 * controllers}),
  );
  return instances.map((instance) => restartStep('redis-restart', hostname, instance, isHealthy));
}
