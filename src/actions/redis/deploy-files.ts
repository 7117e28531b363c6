// The settings and files of Redis on one controller, and the steps that bring running daemons to them.

import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Check} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import {t} from '../../text/phrases.ts';
import {monitorPassword, redisPassword, render} from '../render.ts';
import {check, step, writeStep} from '../step.ts';

// What Redis is configured with: one list, from which the seeded files and the convergence by protocol are both made.

/** A directive as redis.conf takes it (`value`) and as CONFIG GET answers it (`reported`). */
export type Setting = {readonly name: string; readonly value: string; readonly reported: string};

function setting(name: string, value: string | number, reported: string | number = value): Setting {
  return {name, value: String(value), reported: String(reported)};
}

/**
 * The same for all, because the sentinels look at it before they look who is further (Redis, sentinel.c, compareSlavesForPromotion): in an
 * order of preference one that has just booted, with the data of last week, would be promoted before one that has today's.
 */
export const replicaPriority = 100;

/**
 * Settings of one instance that may be changed while it runs.
 */
export function instanceSettings(config: ClusterConfig, controllers: number): readonly Setting[] {
  const common = [
    setting('maxmemory', config.redis.maxmemory, memoryBytes(config.redis.maxmemory)),
    // Sessions and locks must not vanish silently (L12, docs/services.md#posture-lints).
    setting('maxmemory-policy', 'noeviction'),
    setting('appendonly', 'yes'),
    setting('appendfsync', 'everysec'),
    // Bounds what an isolated master may still accept. With fewer than three there is nobody to bound it for.
    setting('min-replicas-to-write', minimumReplicas(config, controllers)),
    setting('min-replicas-max-lag', 10),
  ];
  if (config.redis.mode === 'sentinel') return [...common, setting('replica-priority', replicaPriority)];
  return [
    ...common,
    setting('cluster-node-timeout', config.redis.cluster.node_timeout),
    setting('cluster-require-full-coverage', 'yes'),
    // Replicas stay where the ring put them: a migrated one could end beside its master (docs/services.md#redis-cluster).
    setting('cluster-migration-barrier', 100),
  ];
}

/** In cluster mode a master has exactly one replica: demanding it would turn the loss of either into an outage. */
export function minimumReplicas(config: ClusterConfig, controllers: number): number {
  return config.redis.mode === 'sentinel' && controllers >= 3 ? 1 : 0;
}

/** Settings of the monitored master in every sentinel; SENTINEL MASTER reports them under the same names. */
export function sentinelSettings(config: ClusterConfig): readonly Setting[] {
  return [
    setting('down-after-milliseconds', config.redis.sentinel.down_after),
    setting('failover-timeout', config.redis.sentinel.failover_timeout),
    setting('parallel-syncs', 1),
  ];
}

/** A quorum larger than the number of sentinels could never be reached. */
export function sentinelQuorum(config: ClusterConfig, sentinels: number): number {
  return Math.min(config.redis.sentinel.quorum, sentinels);
}

/** `512mb` in bytes: Redis' mb and gb are powers of 1024. */
export function memoryBytes(text: string): number {
  const [, digits = '0', unit] = /^(\d+)(mb|gb)$/.exec(text) ?? [];
  return Number(digits) * 1024 ** (unit === 'gb' ? 3 : 2);
}

/** One redis-server on a controller. The unit's base name is also its restart mark. */
export type Instance = {
  readonly port: number;
  readonly unit: string;
  readonly mark: string;
  readonly file: string;
  readonly dataDir: string;
  readonly pidFile: string;
  readonly logFile: string;
  /** Replaces the unit's command; '' where the unit names this file already (the package's template). */
  readonly command: string;
};

export const firstInstance: Instance = {
  port: 6379,
  unit: 'redis-server.service',
  mark: 'redis-server',
  file: '/etc/redis/redis-6379.conf',
  dataDir: '/var/lib/redis',
  pidFile: '/run/redis/redis-server.pid',
  logFile: '/var/log/redis/redis-server.log',
  command: '/usr/bin/redis-server /etc/redis/redis-6379.conf --supervised systemd --daemonize no',
};

export const secondInstance: Instance = {
  port: 6380,
  unit: 'redis-server@6380.service',
  mark: 'redis-server@6380',
  file: '/etc/redis/redis-6380.conf',
  dataDir: '/var/lib/redis/6380',
  pidFile: '/run/redis-6380/redis-server.pid',
  logFile: '/var/log/redis/redis-server-6380.log',
  command: '',
};

export const sentinelUnit = 'redis-sentinel.service';
export const sentinelMark = 'redis-sentinel';
export const sentinelFile = '/etc/redis/sentinel-26379.conf';

/** Address of the master to follow from the first start on; '' for the master itself and in cluster mode. */
export type Location = {readonly controllers: number; readonly replicaOf: string};

/** Configuration, data directory and unit of one instance. Seeded once: the daemon rewrites its file. */
export function instanceFiles(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  instance: Instance,
  location: Location,
): readonly Step[] {
  const on = controller.hostname;
  const content = render('redis/redis.conf', {
    ...instance,
    ...location,
    mode: config.redis.mode,
    address: controller.ip_address,
    password: redisPassword(config),
    monitorHash: monitorPassword('sha256'),
    settings: instanceSettings(config, location.controllers),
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
    ...dropIn(stage, on, instance.unit, instance.mark, instance.command),
    ...trimAofSteps(stage, on, instance),
  ];
}

/** It matters only at the next start, so it is a drop-in of its own that restarts nothing. */
function trimAofSteps(stage: string, on: string, {unit, dataDir, port}: Instance): readonly Step[] {
  const script = '/usr/local/lib/hpcha/redis-trim-aof';
  const dropInPath = `/etc/systemd/system/${unit}.d/hpcha-aof.conf`;
  return [
    ...(port === firstInstance.port ? [writeStep(stage, on, script, render('redis/trim-aof', {}))] : []),
    writeStep(stage, on, dropInPath, render('redis/trim-aof-unit.conf', {script, dataDir})),
  ];
}

/** Configuration and unit of the sentinel. `master` is the address that it watches at first. */
export function sentinelFiles(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  watch: {readonly master: string; readonly sentinels: number; readonly sentinelPassword: boolean},
): readonly Step[] {
  const on = controller.hostname;
  const content = render('redis/sentinel.conf', {
    address: controller.ip_address,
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
    ...dropIn(stage, on, sentinelUnit, sentinelMark, command),
  ];
}

function dropIn(stage: string, on: string, unit: string, mark: string, command: string): readonly Step[] {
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

// Steps that bring running daemons to the configured settings by protocol, and restart what a changed unit demands.

/** CONFIG SET and CONFIG REWRITE for each setting that CONFIG GET reports differently. */
export function convergeInstance(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  instance: Instance,
  controllers: number,
): readonly Step[] {
  // The site's own only by protocol: an unknown one is then an error of this step, not a file with which Redis does not start.
  const own = Object.entries(config.redis.options ?? {}).map(([name, value]) =>
    setting(name.toLowerCase(), value, memoryBytes(String(value)) || value),
  );
  const ours = instanceSettings(config, controllers).filter(({name}) => !own.some((each) => each.name === name));
  return [...ours, ...own].map((setting) =>
    step({
      stage,
      on: controller.hostname,
      title: t('set {name} of {instance}', {name: setting.name, instance: `redis:${instance.port}`}),
      operation: {
        kind: 'redis',
        port: instance.port,
        look: {command: ['CONFIG', 'GET', setting.name], matches: reports(setting)},
        commands: [
          ['CONFIG', 'SET', setting.name, setting.value],
          ['CONFIG', 'REWRITE'],
        ],
      },
    }),
  );
}

/** SENTINEL SET for each setting that SENTINEL MASTER reports differently. */
export function convergeSentinel(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  sentinels: number,
): readonly Step[] {
  const name = config.redis.sentinel.master_name;
  const quorum = String(sentinelQuorum(config, sentinels));
  return [...sentinelSettings(config), {name: 'quorum', value: quorum, reported: quorum}].map((setting) =>
    step({
      stage,
      on: controller.hostname,
      title: t('set {name} of the sentinel', {name: setting.name}),
      operation: {
        kind: 'redis',
        port: 26379,
        look: {command: ['SENTINEL', 'MASTER', name], matches: reports(setting)},
        commands: [['SENTINEL', 'SET', name, setting.name, setting.value]],
      },
    }),
  );
}

/** A reply of name and value, one after the other, whatever white space stands between them. */
function reports(setting: Setting): string {
  return `(^|\\s)${escaped(setting.name)}\\s+${escaped(setting.reported)}(\\s|$)`;
}

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/** A restart where a mark is pending, behind a gate that must hold before the next controller is touched. */
export function restartStep(
  stage: string,
  on: string,
  unit: {readonly unit: string; readonly mark: string},
  after: readonly Check[],
): Step {
  return step({
    stage,
    on,
    title: t('restart {unit} if its unit has changed', {unit: unit.mark}),
    operation: {kind: 'restart', unit: unit.unit, mark: unit.mark, how: 'restart'},
    after,
  });
}
