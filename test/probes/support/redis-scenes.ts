// The two recorded healthy Redis scenes, and ways to change one host's output in them.

import type {
  RedisClusterNodeFacts,
  RedisFacts,
  RedisInstanceFacts,
  SentinelFacts,
} from '../../../src/base/core/facts/redis.ts';
import type {Finding} from '../../../src/base/core/finding.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import type {ServiceJudgement} from '../../../src/probes/judge-types.ts';
import {judgeRedis} from '../../../src/probes/redis/judge.ts';
import {snapshotOf, transcriptOf} from '../../support/judged-scene.ts';
import {labConfig} from '../../support/lab-config.ts';
import {lost, unit, withHost} from './readings.ts';

export const hosts = ['server1', 'server2', 'server3'] as const;
export const sentinelConfig = labConfig();
export const clusterConfig = labConfig({redis: {mode: 'cluster'}});
/** server1 is master, server2 and server3 follow it. */
export const sentinels = await snapshotOf('redis', transcriptOf('redis', 'sentinel-healthy'), sentinelConfig);
export const cluster = await snapshotOf('redis', transcriptOf('redis', 'cluster-healthy'), clusterConfig);

type Lines = Readonly<Record<string, string>>;

export function change(snapshot: Snapshot, host: string, edit: (facts: RedisFacts) => RedisFacts): Snapshot {
  const reading = snapshot.hosts.redis[host];
  if (reading?.kind !== 'seen') throw new Error(`${host} was not seen`);
  return withHost(snapshot, 'redis', {[host]: {...reading, value: edit(reading.value)}});
}

export function changeInstances(
  snapshot: Snapshot,
  host: string,
  edit: (instance: RedisInstanceFacts) => RedisInstanceFacts,
): Snapshot {
  return change(snapshot, host, (facts) => ({...facts, instances: facts.instances.map(edit)}));
}

/** Changes lines of INFO on that host's instances. */
export function withInfo(snapshot: Snapshot, host: string, lines: Lines): Snapshot {
  return changeInstances(snapshot, host, (each) => ({...each, info: {...each.info, ...lines}}));
}

export function withoutInfo(snapshot: Snapshot, host: string, key: string): Snapshot {
  return changeInstances(snapshot, host, (each) => ({
    ...each,
    info: Object.fromEntries(Object.entries(each.info ?? {}).filter(([name]) => name !== key)),
  }));
}

export function withSettings(snapshot: Snapshot, host: string, lines: Lines): Snapshot {
  return changeInstances(snapshot, host, (each) => ({...each, config: {...each.config, ...lines}}));
}

/** The instance runs but returns nothing, as with a wrong password. */
export function mute(snapshot: Snapshot, host: string): Snapshot {
  const error = 'NOAUTH Authentication required.';
  return changeInstances(snapshot, host, (each) => ({...each, info: null, config: null, error}));
}

export function stopped(snapshot: Snapshot, host: string): Snapshot {
  return changeInstances(snapshot, host, (each) => ({
    ...{...each, info: null, config: null, error: 'refused'},
    unit: unit('redis-server.service', 'inactive'),
  }));
}

/** The whole controller is unreachable, and no peer reports on it. */
export function unseen(snapshot: Snapshot, host: string): Snapshot {
  return withHost(withHost(snapshot, 'redis', {[host]: lost()}), 'reach', {[host]: lost()});
}

export function withSentinel(snapshot: Snapshot, host: string, over: Partial<SentinelFacts>): Snapshot {
  return change(snapshot, host, (facts) =>
    facts.sentinel === null ? facts : {...facts, sentinel: {...facts.sentinel, ...over}},
  );
}

/** Changes fields of SENTINEL MASTER on that host's sentinel. */
export function withMasterLines(snapshot: Snapshot, host: string, lines: Lines): Snapshot {
  return change(snapshot, host, (facts) =>
    facts.sentinel?.master == null
      ? facts
      : {...facts, sentinel: {...facts.sentinel, master: {...facts.sentinel.master, ...lines}}},
  );
}

/** Changes CLUSTER INFO and CLUSTER NODES on that host's instances. */
export function withCluster(
  snapshot: Snapshot,
  host: string,
  lines: Lines,
  edit: (node: RedisClusterNodeFacts) => readonly RedisClusterNodeFacts[] = (node) => [node],
): Snapshot {
  return changeInstances(snapshot, host, (each) => ({
    ...each,
    clusterInfo: {...each.clusterInfo, ...lines},
    clusterNodes: each.clusterNodes?.flatMap(edit) ?? null,
  }));
}

export function judgeSentinels(snapshot: Snapshot, history: readonly Snapshot[] = []): ServiceJudgement {
  return judgeRedis({snapshot, config: sentinelConfig, history});
}

export function judgeClustered(snapshot: Snapshot, history: readonly Snapshot[] = []): ServiceJudgement {
  return judgeRedis({snapshot, config: clusterConfig, history});
}

/** `level code where` of each finding. */
export function found({findings}: {readonly findings: readonly Finding[]}): readonly string[] {
  return findings.map(({level, code, where}) => `${level} ${code} ${where}`);
}
