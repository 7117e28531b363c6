// Steps that write the configuration files and systemd drop-ins of Redis and Sentinel on one controller.

import type {Step} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {monitorPassword, redisPassword} from '../secret-refs.ts';
import {check, step} from '../step.ts';
import {firstInstance, type Instance, sentinelFile, sentinelMark, sentinelUnit} from './instances.ts';
import {serverMonitorRules} from './monitor-user.ts';
import {instanceSettings, sentinelQuorum, sentinelSettings} from './settings.ts';

/** `replicaOf` is the address of the initial master. It is empty for the master itself, and in Cluster mode. */
export type Topology = {readonly controllers: number; readonly replicaOf: string};

/**
 * The configuration, data directory and unit of one instance. The file is written only once, because Redis rewrites it.
 */
export function instanceFileSteps(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  instance: Instance,
  topology: Topology,
): readonly Step[] {
  const on = controller.hostname;
  const content = render('redis/redis.conf', {
    ...instance,
    ...topology,
    mode: config.redis.mode,
    address: replicationAddress(controller),
    password: redisPassword(config),
    monitorHash: monitorPassword('sha256'),
    monitorRules: serverMonitorRules,
    settings: instanceSettings(config, topology.controllers),
  });
  const owned = {owner: 'redis', group: 'redis'};
  const seed = {kind: 'file', path: instance.file, content, mode: '0640', ...owned, seed: true} as const;
  return [
    step({
      stage,
      on,
      title: t('create the directory {path}', {path: instance.dataDir}),
      operation: {kind: 'directory', path: instance.dataDir, mode: '0750', ...owned},
    }),
    step({
      stage,
      on,
      title: t('create {path} if it is missing', {path: instance.file}),
      operation: seed,
      before: [check('redis-data-is-ours', {file: instance.file, directory: instance.dataDir})],
    }),
    ...dropInSteps(stage, on, instance.unit, instance.mark, instance.command),
    ...trimAofSteps(stage, on, instance),
  ];
}

/** The script matters only at the next start, so it has a separate drop-in that triggers no restart. */
function trimAofSteps(stage: string, on: string, {unit, dataDir, port}: Instance): readonly Step[] {
  const script = '/usr/local/lib/hpcha/redis-trim-aof';
  const dropInPath = `/etc/systemd/system/${unit}.d/hpcha-aof.conf`;
  return [
    ...(port === firstInstance.port ? [writeStep(stage, on, script, render('redis/trim-aof', {}))] : []),
    writeStep(stage, on, dropInPath, render('redis/trim-aof-unit.conf', {script, dataDir})),
  ];
}

/** The configuration and unit of the sentinel. `master` is the address that it monitors initially. */
export function sentinelFileSteps(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  watch: {readonly master: string; readonly sentinels: number; readonly sentinelPassword: boolean},
): readonly Step[] {
  const on = controller.hostname;
  const content = render('redis/sentinel.conf', {
    address: replicationAddress(controller),
    password: redisPassword(config),
    name: config.redis.sentinel.master_name,
    master: watch.master,
    sentinelPassword: watch.sentinelPassword,
    quorum: sentinelQuorum(config, watch.sentinels),
    settings: sentinelSettings(config),
  });
  const command = `/usr/bin/redis-sentinel ${sentinelFile} --supervised systemd --daemonize no`;
  return [
    step({
      stage,
      on,
      title: t('create {path} if it is missing', {path: sentinelFile}),
      operation: {kind: 'file', path: sentinelFile, content, mode: '0640', owner: 'redis', group: 'redis', seed: true},
    }),
    ...dropInSteps(stage, on, sentinelUnit, sentinelMark, command),
  ];
}

function dropInSteps(stage: string, on: string, unit: string, mark: string, command: string): readonly Step[] {
  const path = `/etc/systemd/system/${unit}.d/hpcha.conf`;
  const content = render('redis/unit.conf', {command});
  return [
    step({
      stage,
      on,
      title: t('write {path}', {path}),
      operation: {kind: 'file', path, content, mode: '0644', owner: 'root', group: 'root', marks: [mark]},
    }),
  ];
}
