// Assembles a whole cluster from scenes recorded on real controllers, using the real probes and judges.

import {readFileSync} from 'node:fs';
import type {Instant, Reading} from '../../src/base/core/reading.ts';
import {withLastGoodValue} from '../../src/base/core/reading.ts';
import type {HostName, ServiceId} from '../../src/base/core/service.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import type {Judgement} from '../../src/base/core/verdict.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {collect} from '../../src/engine/monitor/collect.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {snapshotOf, transcriptOf} from './judged-scene.ts';
import {labConfig} from './lab-config.ts';
import type {Transcript} from './transcript.ts';
import {replay} from './transcript.ts';

export type RecordedScenes = {
  /** Of test/fixtures/look: host, Gluster and Galera. */
  readonly look?: string;
  readonly redis?: string;
  readonly mode?: 'sentinel' | 'cluster';
  readonly slurm?: string;
  readonly keepalived?: string;
};

export type RecordedCluster = {
  readonly config: ClusterConfig;
  readonly snapshot: Snapshot;
  readonly judgement: Judgement;
};

const seenAt: Instant = Date.UTC(2026, 10, 23, 3, 4, 19);

/** Every service that is not specified is healthy. All readings have the same timestamp. */
export async function recordedCluster(scenes: RecordedScenes = {}): Promise<RecordedCluster> {
  const config = labConfig({redis: {mode: scenes.mode ?? 'sentinel'}});
  const look = await lookSnapshot(scenes.look ?? 'healthy', config);
  const of = (service: ServiceId, name: string): Promise<Snapshot> =>
    snapshotOf(service, transcriptOf(service, name), config);
  const redis = await of('redis', scenes.redis ?? 'sentinel-healthy');
  const slurm = await of('slurm', scenes.slurm ?? 'healthy');
  const keepalived = await of('keepalived', scenes.keepalived ?? 'vip-healthy');
  const snapshot: Snapshot = {
    ...look,
    at: seenAt,
    hosts: {
      ...look.hosts,
      redis: redis.hosts.redis,
      slurm: slurm.hosts.slurm,
      keepalived: keepalived.hosts.keepalived,
    },
    shared: {...look.shared, slurmCluster: slurm.shared.slurmCluster},
  };
  return judged(atOneMoment(snapshot), config);
}

/** The same cluster after that controller became unreachable. Its last readings are kept, as in the console. */
export function withoutAnswer({snapshot, config}: RecordedCluster, host: HostName, silentMs: number): RecordedCluster {
  const at = snapshot.at + silentMs;
  const error = {code: 'timeout', what: `no answer from ${host} within 3.0 s`} as const;
  const lose = <T>(readings: Readonly<Record<HostName, Reading<T>>>): Readonly<Record<HostName, Reading<T>>> => {
    const before = readings[host];
    return before === undefined || before.kind === 'none'
      ? readings
      : {...readings, [host]: withLastGoodValue({kind: 'lost', error, at}, before)};
  };
  const {hosts} = snapshot;
  const silent: Snapshot = {
    ...snapshot,
    at,
    hosts: {
      reach: lose(hosts.reach),
      host: lose(hosts.host),
      glusterfs: lose(hosts.glusterfs),
      mariadb: lose(hosts.mariadb),
      redis: lose(hosts.redis),
      slurm: lose(hosts.slurm),
      keepalived: lose(hosts.keepalived),
      web: hosts.web,
      survey: hosts.survey,
      galeraRecovery: hosts.galeraRecovery,
      inventory: {},
    },
  };
  return judged(silent, config);
}

function judged(snapshot: Snapshot, config: ClusterConfig): RecordedCluster {
  return {config, snapshot, judgement: judge({snapshot, config, history: []})};
}

/** The scenes in test/fixtures/look were recorded in another lab, so their addresses are rewritten. */
async function lookSnapshot(name: string, config: ClusterConfig): Promise<Snapshot> {
  const text = readFileSync(new URL(`../fixtures/look/${name}.json`, import.meta.url), 'utf8');
  const transcript: Transcript = JSON.parse(text.replaceAll('10.77.7.', '10.77.1.'));
  const probes = ['reach', 'host', 'glusterfs', 'glusterVolume', 'mariadb'] as const;
  return collect(probes, {config, ...replay(transcript)}, new AbortController().signal);
}

/** The scenes were recorded on different days, so the ages of their readings are meaningless. */
function atOneMoment(snapshot: Snapshot): Snapshot {
  const move = <T>(readings: Readonly<Record<HostName, Reading<T>>>): Readonly<Record<HostName, Reading<T>>> =>
    Object.fromEntries(Object.entries(readings).map(([host, reading]) => [host, moved(reading)]));
  const moved = <T>(reading: Reading<T>): Reading<T> => (reading.kind === 'none' ? reading : {...reading, at: seenAt});
  const {hosts, shared} = snapshot;
  return {
    ...snapshot,
    hosts: {
      ...hosts,
      reach: move(hosts.reach),
      host: move(hosts.host),
      glusterfs: move(hosts.glusterfs),
      mariadb: move(hosts.mariadb),
      redis: move(hosts.redis),
      slurm: move(hosts.slurm),
      keepalived: move(hosts.keepalived),
    },
    shared: {glusterVolume: moved(shared.glusterVolume), slurmCluster: moved(shared.slurmCluster)},
  };
}
