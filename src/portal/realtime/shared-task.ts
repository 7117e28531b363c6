// Runs each cluster-wide probe on one elected controller. The others use its readings.

import {type Instant, type Reading, withLastGoodValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {type PerClusterFacts, type PerClusterProbe, readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {PollTask} from '../../engine/monitor/poller.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {attemptRead} from '../../probes/attempt.ts';
import {perClusterProbes} from '../../probes/services.ts';

export type SharedTaskDeps = {
  readonly config: ClusterConfig;
  readonly node: HostName;
  readonly reader: HostReader;
  readonly now: () => Instant;
  /** After a restart, the elected controller gets some time to deliver its readings. */
  readonly startedAt: Instant;
  /** Reports whether this controller currently runs the probe. */
  readonly elected: (id: PerClusterProbe, ours: boolean) => void;
};

/** No other controller runs the probe while the elected one's readings are newer than this. */
const trustMs = 45_000;
const settleMs = 15_000;

/**
 * Elects the first reachable controller in the probe's own order. During a partition, two controllers may both run the
 * probe, just as two consoles would.
 */
export function electedFor(id: PerClusterProbe, snapshot: Snapshot, config: ClusterConfig): HostName | undefined {
  return perClusterProbes[id]
    .observers(snapshot, config)
    .find((host) => readingOf(snapshot, 'reach', host).kind === 'seen');
}

export function sharedTask<P extends PerClusterProbe>(id: P, deps: SharedTaskDeps): PollTask {
  const {config, node, reader, now} = deps;
  const definition = perClusterProbes[id];
  return {
    key: id,
    intervalMs: definition.intervalMs,
    watchedMs: definition.watchedMs,
    async read(snapshot, signal) {
      const known: Reading<PerClusterFacts[P]> = snapshot.shared[id];
      const elected = electedFor(id, snapshot, config);
      // This controller takes over if the elected peer is reachable but does not deliver this probe.
      const isServed = known.kind === 'seen' && now() - known.at < trustMs;
      const ours = elected === node || (!isServed && now() - deps.startedAt > settleMs);
      deps.elected(id, ours);
      if (!ours) return {answered: true, fold: (latest) => latest};
      const ownReports = async () => snapshot.hosts.glusterfs;
      const before = known.kind === 'seen' ? known.value : null;
      const {timeoutMs} = definition;
      const reading = await attemptRead<PerClusterFacts[P]>(
        async (limit) => definition.read(reader, {config, ownReports, now, before, timeoutMs}, limit),
        {where: node, timeoutMs, now, signal},
      );
      return {
        answered: reading.kind !== 'lost',
        fold: (latest) => ({
          ...latest,
          shared: {...latest.shared, [id]: withLastGoodValue<PerClusterFacts[P]>(reading, latest.shared[id])},
        }),
      };
    },
  };
}
