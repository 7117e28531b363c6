// Assembles the Redis verdict in cluster mode: findings, cells and fault tolerance.

import type {RedisFacts} from '../../base/core/facts/redis.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {joined, verbatim, word} from '../../base/text/cells.ts';
import type {RedisHost} from '../../engine/cluster/redis.ts';
import {linesOf, numberIn, redisHosts} from '../../engine/cluster/redis.ts';
import type {ClusterView} from '../../engine/cluster/redis-cluster.ts';
import {clusterView, redisClusterTolerance} from '../../engine/cluster/redis-cluster.ts';
import type {CellFacts} from '../cells.ts';
import {serviceCells} from '../cells.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement} from '../service-judgement.ts';
import {judgeCluster} from './judge-cluster.ts';
import {judgeInstance} from './judge-instance.ts';
import {secondsDown} from './judge-replication.ts';
import {instanceFacts, nodeLost} from './mode-common.ts';

export function judgeClusterMode(input: JudgeInput): ServiceJudgement {
  const view = clusterView(redisHosts(input));
  const seen = [...view.hosts.flatMap((host) => judgeHost(input, view, host)), ...judgeCluster(input, view)];
  const {cells, lost} = serviceCells(input, {
    service: 'redis',
    hosts: view.hosts,
    seen,
    cellContent: (_host, value) => ({word: clusterModeLabel(value), facts: clusterModeCellFacts(value)}),
    hostDownFinding: nodeLost,
  });
  const facts = clusterModeFacts(view);
  const tolerance = redisClusterTolerance(view);
  return serviceJudgement({
    cells,
    findings: [...seen, ...lost],
    line: view.hosts.every((host) => host.reading.kind === 'none') ? inactiveServiceLine(cells) : clusterModeLine(view),
    tolerance,
    facts,
  });
}

function judgeHost(input: JudgeInput, view: ClusterView, host: RedisHost): readonly Finding[] {
  const [newest] = input.history;
  const earlier = newest === undefined ? undefined : readingOf(newest, 'redis', host.host);
  return (host.facts?.instances ?? []).flatMap((instance) => {
    const before =
      earlier?.kind === 'seen' ? earlier.value.instances.find((each) => each.port === instance.port) : null;
    const found = judgeInstance(host, instance, before ?? null).map((finding) =>
      escalateIfFailed(view, host, finding, instance.port),
    );
    return [...found, ...judgeMembership(host, instance)];
  });
}

/** A running instance that does not respond is unknown until a majority of masters has marked it as failed. */
function escalateIfFailed(view: ClusterView, host: RedisHost, finding: Finding, port: number): Finding {
  if (finding.code !== 'RedisNotAnswering') return finding;
  const marked = view.reference?.nodes.some(
    (node) => node.host === host.host && node.port === port && node.flags.includes('fail'),
  );
  return marked === true ? {...finding, level: 'critical'} : finding;
}

function judgeMembership(host: RedisHost, instance: RedisFacts['instances'][number]): readonly Finding[] {
  const {info, port} = instance;
  if (info === null) return [];
  const base = {where: host.host, service: 'redis' as const};
  const keys = ['role', 'cluster_enabled', 'master_link_status', 'master_host', 'master_link_down_since_seconds'];
  const evidence = {command: `INFO on port ${port}`, raw: linesOf(info, keys)};
  if (info['cluster_enabled'] === '0') {
    return [{...base, code: 'RedisNotClustered', level: 'critical', params: {port}, evidence}];
  }
  if (instance.clusterInfo === null || instance.clusterNodes === null) {
    const params = {port, unit: instance.unit?.unit ?? '', state: '', error: instance.error ?? ''};
    return [{...base, code: 'RedisNotAnswering', level: 'unknown', params, evidence}];
  }
  if (info['role'] === 'slave' && info['master_link_status'] !== 'up') {
    const down = secondsDown(info);
    const level = down !== null && down > 60 ? 'critical' : 'warning';
    return [{...base, code: 'RedisReplicaLinkDown', level, params: {seconds: down ?? '?'}, evidence}];
  }
  return [];
}

function clusterModeLabel(facts: RedisFacts): Message {
  const roles = facts.instances.map((instance) => {
    if (instance.info === null) return word('down');
    const role = instance.info['role'];
    if (role === 'slave') return word('redis.replica');
    return role === 'master' ? word('redis.master') : role === undefined ? word('no-answer') : verbatim(role);
  });
  return joined(roles, '+');
}

function clusterModeCellFacts(facts: RedisFacts): CellFacts {
  const [first, second] = facts.instances;
  const prefixed = Object.entries(instanceFacts(second ?? null)).map(
    ([key, value]) => [`second.${key}`, value] as const,
  );
  return {
    ...instanceFacts(first ?? null),
    ...Object.fromEntries(prefixed),
    clusterState: first?.clusterInfo?.['cluster_state'] ?? second?.clusterInfo?.['cluster_state'] ?? null,
  };
}

function clusterModeLine(view: ClusterView): Message {
  if (view.reference === null) return word('redis.no-node');
  const state = view.reference.info['cluster_state'] ?? '?';
  const alive = view.masters.filter((master) => master.alive).length;
  const replicas = view.replicas.filter((replica) => replica.alive).length;
  return joined([
    word('redis.cluster', {state}),
    word('redis.masters', {alive, total: view.masters.length}),
    word('redis.replica-count', {count: replicas}),
  ]);
}

function clusterModeFacts(view: ClusterView): CellFacts {
  const info = view.reference?.info;
  return {
    mode: 'cluster',
    state: info?.['cluster_state'] ?? null,
    slotsOk: numberIn(info, 'cluster_slots_ok'),
    knownNodes: numberIn(info, 'cluster_known_nodes'),
    epoch: numberIn(info, 'cluster_current_epoch'),
    masters: view.reference === null ? null : view.masters.length,
    replicas: view.reference === null ? null : view.replicas.length,
  };
}
