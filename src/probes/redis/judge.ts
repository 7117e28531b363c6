// Judges Redis from the readings of all controllers, in the configured mode.

import {
  dataInstance,
  knownSentinels,
  linesOf,
  neededSentinels,
  numberIn,
  peerWord,
  type RedisHost,
  redisHosts,
  roleOf,
  type SentinelView,
  sentinelOf,
  sentinelView,
  usableSentinels,
  versionIn,
} from '../../cluster/redis.ts';
import {type ClusterView, clusterView, redisClusterTolerance} from '../../cluster/redis-cluster.ts';
import type {RedisFacts, RedisInstanceFacts} from '../../core/facts/services.ts';
import type {Finding} from '../../core/finding.ts';
import type {Message} from '../../core/message.ts';
import {isRunning} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import {joined, verbatim, word} from '../../text/cells.ts';
import {
  type CellFacts,
  inactiveServiceLine,
  type JudgeInput,
  type JudgePart,
  serviceCells,
  serviceJudgement,
} from '../judge-kit.ts';
import {judgeCluster} from './judge-cluster.ts';
import {judgeInstance, judgeReplication, lagBytes, secondsDown} from './judge-instance.ts';
import {judgeMasters, judgeSentinels} from './judge-sentinels.ts';

export function instanceFacts(instance: RedisInstanceFacts | null): CellFacts {
  const info = instance?.info ?? null;
  return {
    unit: instance?.unit?.active ?? null,
    role: info?.['role'] ?? null,
    link: info?.['master_link_status'] ?? null,
    connectedReplicas: numberIn(info, 'connected_slaves'),
    offset: numberIn(info, 'master_repl_offset'),
    memoryUsedBytes: numberIn(info, 'used_memory'),
    memoryMaxBytes: numberIn(info, 'maxmemory'),
    clients: numberIn(info, 'connected_clients'),
    opsPerSecond: numberIn(info, 'instantaneous_ops_per_sec'),
    appendOnly: info?.['aof_enabled'] === undefined ? null : info['aof_enabled'] === '1',
    version: versionIn(info),
    uptimeSeconds: numberIn(info, 'uptime_in_seconds'),
  };
}

/** The finding for Redis on a controller that is confirmed to be down. */
export function nodeLost(host: RedisHost): Finding {
  const raw = host.reading.kind === 'lost' ? String(host.reading.error.what) : '';
  return {
    code: 'RedisNodeLost',
    level: 'warning',
    where: host.host,
    service: 'redis',
    params: {},
    evidence: {command: 'read redis', raw},
  };
}

export function judgeSentinelMode(input: JudgeInput): JudgePart {
  const view = sentinelView(redisHosts(input));
  const seen = [
    ...view.hosts.flatMap((host) => judgeDataInstance(input, view, host)),
    ...judgeMasters(input, view),
    ...judgeReplication(input, view),
    ...judgeSentinels(input, view),
  ];
  const {cells, lost} = serviceCells(input, {
    service: 'redis',
    hosts: view.hosts,
    seen,
    cellContent: (host, value) => sentinelModeCell(view, host, value),
    hostDownFinding: nodeLost,
  });
  const facts = sentinelModeFacts(view);
  return serviceJudgement({
    cells,
    findings: [...seen, ...lost],
    line: view.hosts.every((host) => host.reading.kind === 'none')
      ? inactiveServiceLine(cells)
      : sentinelModeLine(view),
    tolerance: sentinelModeTolerance(view),
    facts,
  });
}

/** An unresponsive instance is unknown until its peers confirm that it is down. judgeMasters covers the master. */
function judgeDataInstance(input: JudgeInput, view: SentinelView, host: RedisHost): readonly Finding[] {
  const instance = dataInstance(host);
  if (instance === null) return [];
  const [newest] = input.history;
  const earlier = newest === undefined ? undefined : readingOf(newest, 'redis', host.host);
  const before = earlier?.kind === 'seen' ? (earlier.value.instances[0] ?? null) : null;
  return judgeInstance(host, instance, before).map((finding) =>
    finding.code === 'RedisNotAnswering' && peerWord(view.opinions, host, 'data') === 'down'
      ? {...finding, level: 'warning' as const}
      : finding,
  );
}

function sentinelModeCell(view: SentinelView, host: RedisHost, facts: RedisFacts): {word: Message; facts: CellFacts} {
  const instance = facts.instances[0] ?? null;
  const sentinel = facts.sentinel;
  return {
    word: sentinelModeLabel(view, host),
    facts: {
      ...instanceFacts(instance),
      lagBytes: roleOf(host) === 'slave' ? lagBytes(view, host) : null,
      sentinel: sentinel === null ? null : sentinel.master === null ? sentinel.unit.active : 'ok',
      sentinelMaster: sentinel?.master?.['ip'] ?? null,
      sentinelsKnown: sentinel?.master == null ? null : (numberIn(sentinel.master, 'num-other-sentinels') ?? 0) + 1,
      quorum: sentinel?.quorumCheck ?? null,
    },
  };
}

function sentinelModeLabel(view: SentinelView, host: RedisHost): Message {
  const instance = dataInstance(host);
  const info = instance?.info;
  if (instance === null || info === null || info === undefined) {
    return instance?.unit != null && !isRunning(instance.unit) ? word('down') : word('no-answer');
  }
  if (info['loading'] === '1') return word('redis.loading');
  if (info['role'] === 'master') {
    return word(view.master !== null && view.master !== host ? 'redis.stale-master' : 'redis.master');
  }
  if (info['master_sync_in_progress'] === '1') return word('redis.syncing');
  return word(info['master_link_status'] === 'up' ? 'redis.replica' : 'redis.link-down');
}

function sentinelModeLine(view: SentinelView): Message {
  const {master, goodReplicas, hosts, opinions} = view;
  return joined([
    master === null ? word('redis.no-master') : word('redis.master-is', {host: master.host}),
    word('redis.replicas', {good: goodReplicas.length, total: Math.max(0, hosts.length - 1)}),
    word('redis.sentinels', {answering: opinions.length, total: hosts.length}),
  ]);
}

/**
 * Returns the smaller of the spare sentinels and the spare good replicas (docs/services.md#failure-tolerance). Replicas
 * required by `min-replicas-to-write` are not spare, because a master that refuses writes is an outage too. Returns 0
 * without a master, and null if nothing was read.
 */
function sentinelModeTolerance(view: SentinelView): number | null {
  if (view.hosts.every((host) => host.facts === null)) return null;
  if (view.master === null) return 0;
  const minimum = numberIn(dataInstance(view.master)?.config, 'min-replicas-to-write') ?? 0;
  const slack = usableSentinels(view) - neededSentinels(view);
  return Math.max(0, Math.min(slack, view.goodReplicas.length - minimum));
}

function sentinelModeFacts(view: SentinelView): CellFacts {
  const sentinels = view.hosts.map(sentinelOf);
  return {
    mode: 'sentinel',
    master: view.master?.host ?? null,
    goodReplicas: view.goodReplicas.length,
    sentinelsAnswering: view.opinions.length,
    sentinelsKnown: view.opinions.length === 0 ? null : knownSentinels(view),
    sentinelsRunning: sentinels.filter((sentinel) => sentinel !== null && isRunning(sentinel.unit)).length,
  };
}

export function judgeClusterMode(input: JudgeInput): JudgePart {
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

export function judgeRedis(input: JudgeInput): JudgePart {
  return input.config.redis.mode === 'sentinel' ? judgeSentinelMode(input) : judgeClusterMode(input);
}
