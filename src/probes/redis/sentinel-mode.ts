// Assembles the Redis verdict in sentinel mode: findings, cells and fault tolerance.

import type {RedisFacts} from '../../base/core/facts/redis.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import {isRunning} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {joined, word} from '../../base/text/cells.ts';
import type {RedisHost} from '../../engine/cluster/redis.ts';
import {dataInstance, numberIn, redisHosts, roleOf, sentinelOf} from '../../engine/cluster/redis.ts';
import type {SentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {
  knownSentinels,
  neededSentinels,
  sentinelsReportOn,
  sentinelView,
  usableSentinels,
} from '../../engine/cluster/redis-sentinel.ts';
import type {CellFacts} from '../cells.ts';
import {serviceCells} from '../cells.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement} from '../service-judgement.ts';
import {judgeInstance} from './judge-instance.ts';
import {judgeMasters} from './judge-masters.ts';
import {judgeReplication, lagBytes} from './judge-replication.ts';
import {judgeSentinels} from './judge-sentinels.ts';
import {instanceFacts, nodeLost} from './mode-common.ts';

export function judgeSentinelMode(input: JudgeInput): ServiceJudgement {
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
    finding.code === 'RedisNotAnswering' && sentinelsReportOn(view.reports, host, 'data') === 'down'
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
  const {master, goodReplicas, hosts, reports: opinions} = view;
  return joined([
    master === null ? word('redis.no-master') : word('redis.master-is', {host: master.host}),
    word('redis.replicas', {good: goodReplicas.length, total: Math.max(0, hosts.length - 1)}),
    word('redis.sentinels', {answering: opinions.length, total: hosts.length}),
  ]);
}

/**
 * Returns the smaller of the spare sentinels and the spare good replicas
 * (docs/development/services.md#fault-tolerance). Replicas required by `min-replicas-to-write` are not spare, because a
 * master that refuses writes is an outage too. Returns 0 without a master, and null if nothing was read.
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
    sentinelsAnswering: view.reports.length,
    sentinelsKnown: view.reports.length === 0 ? null : knownSentinels(view),
    sentinelsRunning: sentinels.filter((sentinel) => sentinel !== null && isRunning(sentinel.unit)).length,
  };
}
