// Phase 3: Redis, with sentinels or as a cluster; nothing that exists is ever flushed or reset.

import {programText} from '../../assets.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import {script} from '../../core/argv.ts';
import type {SurveyFacts} from '../../core/facts/host.ts';
import type {Finding} from '../../core/finding.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {isUnusableInRedis, isUnusableInSentinel} from '../../core/quoting.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {Phase, PhasePart} from '../action.ts';
import {allCan, distributionOn, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {check, packageStep, step, succeeds, writeStep} from '../step.ts';
import {planClusterMode} from './deploy-cluster.ts';
import {
  convergeInstance,
  convergeSentinel,
  firstInstance,
  instanceFiles,
  restartStep,
  sentinelFile,
  sentinelFiles,
  sentinelMark,
  sentinelUnit,
} from './deploy-files.ts';
import {chooseMaster, redisRefusals} from './masters.ts';

// Redis in sentinel mode: one master, the other controllers follow it, a sentinel beside each (docs/services.md#redis-sentinels).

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

export const redisPhase: Phase = {
  number: 3,
  name: 'redis',
  title: {en: 'Redis', ko: 'Redis'},
  plan: planRedis,
};

function planRedis(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersOf(config, 'redis');
  if (controllers.length === 0) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const blockers = [
    ...redisRefusals(snapshot, config),
    ...programRefusals(snapshot, config),
    ...unquotablePassword(config),
  ];
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const packages = controllers.flatMap(({hostname}) => programSteps('redis-files', hostname, snapshot, config));
  if (config.redis.mode === 'cluster') return planClusterMode(snapshot, config, packages);
  const choice = chooseMaster(snapshot, config);
  if (choice.kind === 'refusal') return choice;
  return {
    kind: 'part',
    stages: sentinelStages,
    steps: [...packages, ...sentinelSteps(snapshot, config, choice.host)],
    notes: sentinelNotes(config),
    decidedBy: {mode: 'sentinel', master: choice.host},
  };
}

function unquotablePassword(config: ClusterConfig): readonly Finding[] {
  const password = config.redis.password?.reveal() ?? '';
  const base = {level: 'critical', where: 'cluster', service: 'redis', params: {}} as const;
  if (isUnusableInRedis(password)) return [{...base, code: 'RedisPasswordUnquotable'}];
  const sentinels = config.redis.mode === 'sentinel';
  return sentinels && isUnusableInSentinel(password) ? [{...base, code: 'SentinelPasswordUnquotable'}] : [];
}

// Redis or Valkey: which of them a controller gets. Valkey runs under the units, account and paths of Redis (docs/decisions/0029).

type RedisProgram = NonNullable<ClusterConfig['redis']['program']>;

function among(packages: SurveyFacts['offered']): RedisProgram | undefined {
  return (['redis', 'valkey'] as const).find((name) => packages?.[`${name}-server`] !== undefined);
}

/** One for all: Valkey cannot read what Redis 7.4 and later write, neither from a file nor as a replica. */
function redisProgram(snapshot: Snapshot, config: ClusterConfig): RedisProgram {
  const surveys = controllersOf(config, 'redis').flatMap(({hostname}) => surveyOf(snapshot, hostname) ?? []);
  const found = [...surveys.map(({packages}) => among(packages)), ...surveys.map(({offered}) => among(offered))];
  return config.redis.program ?? found.find(Boolean) ?? 'redis';
}

function programRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const wanted = redisProgram(snapshot, config);
  return controllersOf(config, 'redis').flatMap(({hostname}): readonly Finding[] => {
    const survey = surveyOf(snapshot, hostname);
    const found =
      among(survey?.packages) ?? (survey?.offered?.[`${wanted}-server`] ? wanted : among(survey?.offered)) ?? wanted;
    return found === wanted
      ? []
      : [{code: 'RedisOtherProgram', level: 'critical', where: hostname, service: 'redis', params: {found, wanted}}];
  });
}

/** The packages and, for Valkey, what those of Redis would have brought. */
function programSteps(stage: string, on: HostName, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const program = redisProgram(snapshot, config);
  const install = packageStep(stage, on, distributionOn(snapshot, on)?.packages[program] ?? []);
  if (program === 'redis') return [install];
  const unit = (name: string, data: object): Step =>
    writeStep(stage, on, `/usr/local/lib/systemd/system/${name}`, render('redis/valkey.service', data));
  return [
    install,
    step({
      stage,
      on,
      title: t('create the account {account}', {account: 'redis'}),
      operation: {
        kind: 'user',
        name: 'redis',
        group: 'redis',
        home: firstInstance.dataDir,
        shell: '/usr/sbin/nologin',
        system: true,
      },
    }),
    step({
      stage,
      on,
      title: t('create the directory {path}', {path: '/etc/redis'}),
      operation: {kind: 'directory', path: '/etc/redis', mode: '0770', owner: 'redis', group: 'redis'},
    }),
    unit(firstInstance.unit, {role: 'server', file: firstInstance.file, runtime: 'redis'}),
    unit('redis-server@.service', {role: 'server', file: '/etc/redis/redis-%i.conf', runtime: 'redis-%i'}),
    unit(sentinelUnit, {role: 'sentinel', file: sentinelFile, runtime: 'sentinel'}),
    step({
      stage,
      on,
      title: t('link the Redis commands to Valkey'),
      operation: {
        kind: 'exec',
        argv: script('hpcha-valkey', programText('redis/link-valkey.sh')),
        unless: succeeds(['ls', '-L', '/usr/bin/redis-server', '/usr/bin/redis-sentinel', '/usr/bin/redis-cli']),
      },
    }),
  ];
}
