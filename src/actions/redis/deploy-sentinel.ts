// Phase 3 in Sentinel mode: one master, a replica on every other controller, and a sentinel on each
// (docs/development/services.md#redis-sentinels).

import type {Check} from '../../base/core/check.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import {sentinelPort} from '../../base/core/ports.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, replicationAddressOf} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {allHostsSupport} from '../platform.ts';
import {check, step} from '../step.ts';
import {instanceFileSteps, sentinelFileSteps} from './deploy-files.ts';
import {instanceSettingSteps, restartStep, sentinelSettingSteps} from './deploy-settings.ts';
import {firstInstance, sentinelMark, sentinelUnit} from './instances.ts';
import {monitorUserStep} from './monitor-user.ts';

export const sentinelStages: readonly Stage[] = [
  {id: 'redis-files', title: t('Redis: packages and configuration'), mode: 'parallel'},
  {id: 'redis-start', title: t('Redis: start the servers'), mode: 'parallel'},
  {id: 'redis-sentinels', title: t('Redis: start the sentinels'), mode: 'parallel'},
  {id: 'redis-settings', title: t('Redis: apply the settings'), mode: 'parallel'},
  {id: 'redis-restart', title: t('Redis: restart services whose unit changed'), mode: 'rolling'},
];

/** `master` is the current master, or the future one on freshly installed hosts. */
export function sentinelSteps(snapshot: Snapshot, config: ClusterConfig, master: HostName): readonly Step[] {
  const controllers = controllersWith(config, 'redis');
  const address = replicationAddressOf(config, master);
  // The master restarts last. By then every replica has reconnected and could be promoted.
  const restartOrder = [...controllers].sort((a, b) => Number(a.hostname === master) - Number(b.hostname === master));
  return [
    ...controllers.flatMap((controller) => {
      const sentinelPassword = allHostsSupport(snapshot, [controller.hostname], 'sentinelPassword');
      return fileSteps(config, controller, {master: address, sentinels: controllers.length, sentinelPassword});
    }),
    ...controllers.map((controller) => startServerStep(controller, controllers.length)),
    ...controllers.map((controller) => startSentinelStep(config, controller, controllers.length)),
    ...controllers.flatMap((controller) => [
      ...instanceSettingSteps('redis-settings', config, controller, firstInstance, controllers.length),
      ...sentinelSettingSteps('redis-settings', config, controller, controllers.length),
      monitorUserStep('redis-settings', controller.hostname, firstInstance.port),
      ...(allHostsSupport(snapshot, [controller.hostname], 'sentinelUsers')
        ? [monitorUserStep('redis-settings', controller.hostname, sentinelPort)]
        : []),
    ]),
    ...restartOrder.flatMap(({hostname}) => restartSteps(config, hostname, controllers.length)),
  ];
}

function fileSteps(
  config: ClusterConfig,
  controller: ControllerConfig,
  watch: Parameters<typeof sentinelFileSteps>[3],
): readonly Step[] {
  const replicaOf = replicationAddress(controller) === watch.master ? '' : watch.master;
  const topology = {controllers: watch.sentinels, replicaOf};
  return [
    ...instanceFileSteps('redis-files', config, controller, firstInstance, topology),
    ...sentinelFileSteps('redis-files', config, controller, watch),
  ];
}

/** How long a server may take to find its master. After that the plan continues, and the sentinels assign the roles. */
const masterWaitSeconds = 5;

/** All servers start concurrently. A replica that is up before its master retries, so the order does not matter. */
function startServerStep({hostname}: ControllerConfig, controllers: number): Step {
  const {unit, mark, port} = firstInstance;
  return step({
    stage: 'redis-start',
    on: hostname,
    title: t('start {unit}', {unit: mark}),
    operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
    after: [check('redis-settled', {port, replicas: controllers - 1, patience: masterWaitSeconds})],
  });
}

function startSentinelStep(config: ClusterConfig, {hostname}: ControllerConfig, sentinels: number): Step {
  return step({
    stage: 'redis-sentinels',
    on: hostname,
    title: t('start {unit}', {unit: sentinelMark}),
    operation: {kind: 'unit', unit: sentinelUnit, state: 'started', enabled: true, clears: [sentinelMark]},
    after: [sentinelsAgree(config, sentinels)],
  });
}

export function sentinelsAgree(config: ClusterConfig, sentinels: number): Check {
  return check('sentinel-agrees', {name: config.redis.sentinel.master_name, others: sentinels - 1});
}

function restartSteps(config: ClusterConfig, on: HostName, controllers: number): readonly Step[] {
  const checks = [
    check('redis-settled', {port: firstInstance.port, replicas: controllers - 1}),
    sentinelsAgree(config, controllers),
  ];
  return [
    restartStep('redis-restart', on, firstInstance, checks),
    restartStep('redis-restart', on, {unit: sentinelUnit, mark: sentinelMark}, checks),
  ];
}

/**
 * Fewer than three sentinels have no majority after losing one (L11, docs/development/services.md#posture-lints). This
 * is only a warning.
 */
export function sentinelNotes(config: ClusterConfig): readonly Finding[] {
  const sentinels = controllersWith(config, 'redis').length;
  if (sentinels >= 3) return [];
  return [{code: 'RedisTooFewSentinels', level: 'warning', where: 'cluster', service: 'redis', params: {sentinels}}];
}
