// Phase 3 in Sentinel mode: one master, a replica on every other controller, and a sentinel on each
// (docs/services.md#redis-sentinels).

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {allCan} from '../platform.ts';
import {check, step} from '../step.ts';
import {instanceFiles, sentinelFiles} from './deploy-files.ts';
import {convergeInstance, convergeSentinel, restartStep} from './deploy-settings.ts';
import {firstInstance, sentinelMark, sentinelUnit} from './instances.ts';

export const sentinelStages: readonly Stage[] = [
  {id: 'redis-files', title: t('Redis: packages and configuration'), mode: 'parallel'},
  {id: 'redis-start', title: t('Redis: start the servers'), mode: 'parallel'},
  {id: 'redis-sentinels', title: t('Redis: start the sentinels'), mode: 'parallel'},
  {id: 'redis-settings', title: t('Redis: apply the settings'), mode: 'parallel'},
  {id: 'redis-restart', title: t('Redis: restart services whose unit changed'), mode: 'rolling'},
];

/** `master` is who is the master now, or becomes it on bare machines. */
export function sentinelSteps(snapshot: Snapshot, config: ClusterConfig, master: HostName): readonly Step[] {
  const controllers = controllersOf(config, 'redis');
  const address = controllers.find(({hostname}) => hostname === master)?.ip_address ?? '';
  // The master restarts last: by then every replica follows it again and can take over.
  const rolling = [...controllers].sort((a, b) => Number(a.hostname === master) - Number(b.hostname === master));
  return [
    ...controllers.flatMap((controller) => {
      const sentinelPassword = allCan(snapshot, [controller.hostname], 'sentinelPassword');
      return fileSteps(config, controller, {master: address, sentinels: controllers.length, sentinelPassword});
    }),
    ...controllers.map((controller) => startServer(controller, controllers.length)),
    ...controllers.map((controller) => startSentinel(config, controller, controllers.length)),
    ...controllers.flatMap((controller) => [
      ...convergeInstance('redis-settings', config, controller, firstInstance, controllers.length),
      ...convergeSentinel('redis-settings', config, controller, controllers.length),
    ]),
    ...rolling.flatMap(({hostname}) => restarts(config, hostname, controllers.length)),
  ];
}

function fileSteps(
  config: ClusterConfig,
  controller: ControllerConfig,
  watch: Parameters<typeof sentinelFiles>[3],
): readonly Step[] {
  const replicaOf = controller.ip_address === watch.master ? '' : watch.master;
  const topology = {controllers: watch.sentinels, replicaOf};
  return [
    ...instanceFiles('redis-files', config, controller, firstInstance, topology),
    ...sentinelFiles('redis-files', config, controller, watch),
  ];
}

/** Seconds a server is given to find its master before the sentinels are asked to sort it out. */
const patience = 5;

/** All at once: a replica that is up before its master simply tries again, and after a full stop nobody must be first. */
function startServer({hostname}: ControllerConfig, controllers: number): Step {
  const {unit, mark, port} = firstInstance;
  return step({
    stage: 'redis-start',
    on: hostname,
    title: t('start {unit}', {unit: mark}),
    operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
    after: [check('redis-settled', {port, replicas: controllers - 1, patience})],
  });
}

function startSentinel(config: ClusterConfig, {hostname}: ControllerConfig, sentinels: number): Step {
  return step({
    stage: 'redis-sentinels',
    on: hostname,
    title: t('start {unit}', {unit: sentinelMark}),
    operation: {kind: 'unit', unit: sentinelUnit, state: 'started', enabled: true, clears: [sentinelMark]},
    after: [sentinelGate(config, sentinels)],
  });
}

function sentinelGate(config: ClusterConfig, sentinels: number): Check {
  return check('sentinel-agrees', {name: config.redis.sentinel.master_name, others: sentinels - 1});
}

function restarts(config: ClusterConfig, on: HostName, controllers: number): readonly Step[] {
  const gates = [
    check('redis-settled', {port: firstInstance.port, replicas: controllers - 1}),
    sentinelGate(config, controllers),
  ];
  return [
    restartStep('redis-restart', on, firstInstance, gates),
    restartStep('redis-restart', on, {unit: sentinelUnit, mark: sentinelMark}, gates),
  ];
}

/** Fewer than three sentinels cannot outvote the loss of one (L11, docs/services.md#posture-lints): said, not refused. */
export function sentinelNotes(config: ClusterConfig): readonly Finding[] {
  const sentinels = controllersOf(config, 'redis').length;
  if (sentinels >= 3) return [];
  return [{code: 'RedisTooFewSentinels', level: 'warning', where: 'cluster', service: 'redis', params: {sentinels}}];
}
