// switch-redis: moves the Redis master to another controller without losing a write (docs/services.md#redis-cluster).

import {isReplica} from '../../cluster/redis.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Plan, PlanResult, Stage, Step} from '../../core/plan.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, checkOn, step} from '../step.ts';
import {replicaPriority} from './deploy-files.ts';
import {infoOf, masterBlockers, masterOf, promotable, type RedisNode, redisNodes, replicaBlockers} from './masters.ts';
import {planClusterSwitch} from './switch-cluster.ts';

// Steps of a switchover in sentinel mode without loss: writes wait, the replica has all of them, then the sentinels move the master.

export const sentinelSwitchStages: readonly Stage[] = [
  {id: 'redis-prefer', title: t('make the sentinels prefer the target'), mode: 'parallel'},
  {id: 'redis-pause', title: t('pause writes until the target has caught up'), mode: 'parallel'},
  {id: 'redis-move', title: t('promote the target through the sentinels'), mode: 'parallel'},
  {id: 'redis-follow', title: t('make the old master a replica'), mode: 'parallel'},
  {id: 'redis-unpause', title: t('resume writes'), mode: 'parallel', when: 'always'},
  {id: 'redis-level', title: t('reset the priority of the target'), mode: 'parallel', when: 'always'},
  {id: 'redis-prove', title: t('verify that all sentinels and replicas agree'), mode: 'parallel'},
];

/** Longer than the whole switch; ended by the steps themselves, and by itself if they cannot. */
const pauseMs = 30_000;

const preferred = '1';

/**
 * SENTINEL FAILOVER alone is like a crash: what the replica has not received is lost, and the old master would take writes for
 * eight seconds more (Redis sentinel.c, the wait before a stray master is turned). So writes wait on the old master
 * until it is a replica itself; then they are answered with READONLY, which clients take to the new one.
 */
export function sentinelSwitchSteps(
  from: RedisNode,
  to: RedisNode,
  others: readonly RedisNode[],
  config: ClusterConfig,
): readonly Step[] {
  const name = config.redis.sentinel.master_name;
  // Who is stopped, as in maintenance, is set right by the sentinels when it comes back: nobody waits for it here.
  const sentinels = [from, to, ...others].filter(({facts}) => facts?.sentinel?.master != null);
  const replicas = [from, ...others].filter((node) => infoOf(node) !== null).length;
  return [
    // Sentinels read it with their INFO, every ten seconds.
    priorityStep({
      stage: 'redis-prefer',
      on: to.host,
      title: t('set replica-priority to prefer this replica'),
      value: preferred,
      after: sentinels.map(({host}) =>
        checkOn(host, 'sentinel-sees-priority', {name, address: to.address, priority: Number(preferred)}),
      ),
    }),
    step({
      stage: 'redis-pause',
      on: from.host,
      title: t('pause writes'),
      operation: {
        kind: 'redis',
        port: 6379,
        look: {command: ['INFO', 'replication'], matches: '^role:slave'},
        commands: [['CLIENT', 'PAUSE', String(pauseMs), 'WRITE']],
      },
      before: [check('redis-role', {role: 'master'}), checkOn(to.host, 'redis-role', {role: 'slave'})],
      after: [check('redis-replica-level', {replica: to.address})],
      timeoutMs: 10_000,
    }),
    step({
      stage: 'redis-move',
      on: to.host,
      title: t('run SENTINEL FAILOVER'),
      operation: {
        kind: 'redis',
        port: 26_379,
        look: {
          command: ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name],
          matches: `^${to.address.replaceAll('.', '\\.')}$`,
        },
        commands: [['SENTINEL', 'FAILOVER', name]],
      },
      after: [
        check('redis-role', {role: 'master'}),
        ...sentinels.map(({host}) => checkOn(host, 'sentinel-names', {name, address: to.address})),
      ],
      timeoutMs: 25_000,
    }),
    step({
      stage: 'redis-follow',
      on: from.host,
      title: t('replicate from the new master'),
      operation: {
        kind: 'redis',
        port: 6379,
        look: {command: ['INFO', 'replication'], matches: `^master_host:${to.address.replaceAll('.', '\\.')}`},
        commands: [['REPLICAOF', to.address, '6379']],
      },
      before: [checkOn(to.host, 'redis-role', {role: 'master'})],
      after: [check('redis-role', {role: 'slave'})],
      timeoutMs: 15_000,
    }),
    step({
      stage: 'redis-unpause',
      on: from.host,
      title: t('resume writes'),
      operation: {kind: 'verify', act: {via: 'redis', port: 6379, commands: [['CLIENT', 'UNPAUSE']], tolerates: '^$'}},
    }),
    priorityStep({
      stage: 'redis-level',
      on: to.host,
      title: t('reset replica-priority'),
      value: priorityBefore(to),
      after: [],
    }),
    step({
      stage: 'redis-prove',
      on: to.host,
      title: t('verify all replicas and sentinels'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
      after: [
        check('redis-settled', {port: 6379, replicas}),
        ...sentinels.map(({host}) => checkOn(host, 'sentinel-agrees', {name, others: sentinels.length - 1})),
      ],
      timeoutMs: 60_000,
    }),
  ];
}

type PriorityStep = Pick<Step, 'stage' | 'on' | 'title' | 'after'> & {readonly value: string};

/** Whom the sentinels promote: the lowest first, and 0 never. */
export function priorityStep({stage, on, title, value, after}: PriorityStep): Step {
  return step({
    stage,
    on,
    title,
    operation: {
      kind: 'redis',
      port: 6379,
      look: {command: ['CONFIG', 'GET', 'replica-priority'], matches: `^${value}$`},
      // The sentinels have the promoted one write its file down, with the preference in it.
      commands: [
        ['CONFIG', 'SET', 'replica-priority', value],
        ['CONFIG', 'REWRITE'],
      ],
    },
    after,
    timeoutMs: 60_000,
  });
}

/** What it was before; a switch that was cut short may have left the preference behind, and then what phase 3 sets. */
function priorityBefore(to: RedisNode): string {
  const priority = to.facts?.instances[0]?.info?.['slave_priority'];
  return priority !== undefined && priority !== preferred ? priority : usualPriority;
}

/** As phase 3 sets it. */
export const usualPriority = String(replicaPriority);

/** Without a host: the first replica that could (sentinels), or masters apart again that share a machine (cluster). */
export type SwitchInput = {readonly to?: HostName};

export const switchNeeds: readonly ProbeId[] = ['reach', 'redis'];

export function planSwitchRedis(context: ActionContext<SwitchInput>): PlanResult {
  if (context.config.redis.mode === 'cluster') return planClusterSwitch(context);
  const {snapshot, config, input} = context;
  const nodes = redisNodes(snapshot, config);
  const {master, named} = masterOf(nodes);
  const evidence = tableOf(nodes, master);
  if (master === undefined) return {kind: 'refusal', findings: [noMaster(named)], evidence};
  const replicas = nodes.filter(({host}) => host !== master.host);
  const candidates = replicas.map((node) => ({
    node,
    blockers: replicaBlockers(node, master, config.thresholds.redis_lag_bytes),
  }));
  const host = input.to ?? promotable(nodes, master, config)[0]?.host;
  const target = candidates.find(({node}) => node.host === host);
  const blockers = [
    ...masterBlockers(master, config),
    ...quorumBlockers(nodes),
    ...targetBlockers(input.to, target, candidates, master, nodes),
    // Everybody else is needed too: a sentinel or a replica that cannot be asked cannot be seen to follow.
    ...candidates
      .filter(({node}) => node !== target?.node && node.facts === null)
      .flatMap(({blockers: found}) => found),
  ];
  if (target === undefined || blockers.length > 0) return {kind: 'refusal', findings: unique(blockers), evidence};
  const others = replicas.filter(({host}) => host !== target.node.host);
  const plan: Plan = {
    action: 'switch-redis',
    title: t('move the Redis master from {from} to {to}', {from: master.host, to: target.node.host}),
    danger: 'disruptive',
    target: target.node.host,
    stages: sentinelSwitchStages,
    steps: sentinelSwitchSteps(master, target.node, others, config),
    mayLose: t('Nothing. Writes pause for a few seconds until the new master has caught up, and clients reconnect.'),
    notes: [],
    evidence,
    decidedBy: {from: master.host, to: target.node.host, others: others.map(({host}) => host).join(' ')},
  };
  return {kind: 'plan', plan};
}

type Candidate = {readonly node: RedisNode; readonly blockers: readonly Finding[]};

function targetBlockers(
  to: HostName | undefined,
  target: Candidate | undefined,
  candidates: readonly Candidate[],
  master: RedisNode,
  nodes: readonly RedisNode[],
): readonly Finding[] {
  if (target !== undefined) return target.blockers;
  if (to === undefined) return candidates.flatMap(({blockers}) => blockers);
  const names = nodes.map(({host}) => host).join(', ');
  const code = to === master.host ? 'RedisTargetIsMaster' : 'RedisTargetUnknown';
  return [{code, level: 'critical', where: to, service: 'redis', params: {names}}];
}

/** Sentinels promote only with a majority of those they know. */
function quorumBlockers(nodes: readonly RedisNode[]): readonly Finding[] {
  const unfit = nodes.filter(({facts}) => facts?.sentinel?.quorumCheck?.startsWith('OK') !== true);
  const majority = majorityOf(nodes.length);
  if (nodes.length - unfit.length >= majority) return [];
  return unfit.map(
    ({host, facts, why}): Finding => ({
      code: 'RedisSentinelUnfit',
      level: 'critical',
      where: host,
      service: 'redis',
      params: {why: facts?.sentinel?.quorumCheck ?? facts?.sentinel?.error ?? why ?? '?'},
    }),
  );
}

function noMaster(named: readonly string[]): Finding {
  return {
    code: 'RedisNoAgreedMaster',
    level: 'critical',
    where: 'cluster',
    service: 'redis',
    params: {named: named.join(', ') || '-'},
  };
}

function unique(findings: readonly Finding[]): readonly Finding[] {
  return [...new Map(findings.map((finding) => [`${finding.code} ${finding.where}`, finding])).values()];
}

function tableOf(nodes: readonly RedisNode[], master: RedisNode | undefined) {
  return {
    head: ['', t('controller'), t('role'), t('link'), t('offset'), t("sentinel's master")],
    rows: nodes.map((node) => {
      const info = infoOf(node);
      const offset = info?.[isReplica(info) ? 'slave_repl_offset' : 'master_repl_offset'];
      return [
        node.host === master?.host ? '●' : '',
        node.host,
        info?.['role'] ?? t('NOT READ: {why}', {why: node.why ?? t('no response')}),
        info?.['master_link_status'] ?? '-',
        offset ?? '-',
        node.facts?.sentinel?.master?.['ip'] ?? '-',
      ];
    }),
  };
}
