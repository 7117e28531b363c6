// The plan of `switch-redis`: moves the Redis master to another controller without losing a write
// (docs/development/services.md#redis-cluster).

import type {Finding} from '../../base/core/finding.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isReplica} from '../../engine/cluster/redis.ts';
import {confirmsQuorum} from '../../engine/cluster/redis-sentinel.ts';
import type {ActionContext} from '../action.ts';
import {
  agreedMaster,
  masterBlockers,
  promotableReplicas,
  type RedisNode,
  redisNodes,
  replicaBlockers,
  serverInfo,
} from './masters.ts';
import {planClusterSwitch} from './switch-cluster.ts';
import {sentinelSwitchStages, sentinelSwitchSteps} from './switch-sentinel-steps.ts';

/**
 * Without `to`, Sentinel mode promotes the first eligible replica, and Cluster mode spreads masters that share a
 * controller.
 */
export type SwitchInput = {readonly to?: HostName};

export const switchNeeds: readonly ProbeId[] = ['reach', 'redis'];

export function planSwitchRedis(context: ActionContext<SwitchInput>): PlanResult {
  if (context.config.redis.mode === 'cluster') return planClusterSwitch(context);
  const {snapshot, config, input} = context;
  const nodes = redisNodes(snapshot, config);
  const {master, named} = agreedMaster(nodes);
  const evidence = sentinelTable(nodes, master);
  if (master === undefined) return {kind: 'refusal', findings: [noAgreedMasterFinding(named)], evidence};
  const replicas = nodes.filter(({host}) => host !== master.host);
  const candidates = replicas.map((node) => ({
    node,
    blockers: replicaBlockers(node, master, config.thresholds.redis_lag_bytes),
  }));
  const host = input.to ?? promotableReplicas(nodes, master, config)[0]?.host;
  const target = candidates.find(({node}) => node.host === host);
  const blockers = [
    ...masterBlockers(master, config),
    ...quorumBlockers(nodes),
    ...targetBlockers(input.to, target, candidates, master, nodes),
    // The other nodes must be readable too, or the plan could not verify that they follow the new master.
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

/** Sentinels promote a replica only with a majority of all the sentinels that they know. */
function quorumBlockers(nodes: readonly RedisNode[]): readonly Finding[] {
  const withoutQuorum = nodes.filter(({facts}) => !confirmsQuorum(facts?.sentinel?.quorumCheck));
  const majority = majorityOf(nodes.length);
  if (nodes.length - withoutQuorum.length >= majority) return [];
  return withoutQuorum.map(
    ({host, facts, why}): Finding => ({
      code: 'RedisSentinelUnfit',
      level: 'critical',
      where: host,
      service: 'redis',
      params: {why: facts?.sentinel?.quorumCheck ?? facts?.sentinel?.error ?? why ?? '?'},
    }),
  );
}

function noAgreedMasterFinding(named: readonly string[]): Finding {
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

function sentinelTable(nodes: readonly RedisNode[], master: RedisNode | undefined) {
  return {
    head: ['', t('controller'), t('role'), t('link'), t('offset'), t("sentinel's master")],
    rows: nodes.map((node) => {
      const info = serverInfo(node);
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
