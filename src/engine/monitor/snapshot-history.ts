// Keeps earlier snapshots for the judges: densely for the last seconds, and sparsely for the last 15 minutes.

import type {Reading} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {
  clusterProbes,
  emptySnapshot,
  hostProbes,
  type PerClusterProbe,
  type PerHostProbe,
  type Snapshot,
} from '../../base/core/snapshot.ts';

const denseGapMs = 1000;
/** The dense part spans more than the slowest probe's interval, so that every reading's predecessor is still there. */
const denseCount = 24;
const thinGapMs = 30_000;
const keepMs = 15 * 60_000;

/**
 * Returns the history with `snapshot` in front, newest first. It holds about 60 snapshots at most, and they share
 * unchanged readings. A snapshot that leaves the dense part is kept only if the newest sparse one is old enough.
 */
export function keepHistory(history: readonly Snapshot[], snapshot: Snapshot): readonly Snapshot[] {
  const newest = history[0];
  if (newest !== undefined && snapshot.at - newest.at < denseGapMs) return history;
  const leaving = history[denseCount - 1];
  const thin = history.slice(denseCount).filter((older) => snapshot.at - older.at <= keepMs);
  const newestThin = thin[0];
  const stays = leaving !== undefined && (newestThin === undefined || leaving.at - newestThin.at >= thinGapMs);
  return [snapshot, ...history.slice(0, denseCount - 1), ...(stays ? [leaving] : []), ...thin];
}

/**
 * The history for the judges: first a snapshot of each probe's preceding samples, then the older snapshots.
 *
 * Probes are polled independently, so consecutive snapshots share most readings. A judge that needs a second bad sample
 * (docs/development/services.md#second-sample) would otherwise find the first one again. For example, while a
 * controller fails, one member's view is slightly newer than another's, and that must not confirm itself. So each
 * probe's readings are taken from the newest snapshot that is older than all of its current readings.
 */
export function priorHistory(now: Snapshot, history: readonly Snapshot[]): readonly Snapshot[] {
  const chosen: Snapshot[] = [];
  let prior = emptySnapshot(now.cluster, 0);
  for (const probe of hostProbes) {
    const before = snapshotBefore(oldestOf(Object.values<Reading<unknown>>(now.hosts[probe] ?? {})), history);
    if (before === undefined) continue;
    chosen.push(before);
    prior = withColumn(prior, probe, before);
  }
  for (const probe of clusterProbes) {
    const before = snapshotBefore(oldestOf([now.shared[probe]]), history);
    if (before === undefined) continue;
    chosen.push(before);
    prior = withShared(prior, probe, before);
  }
  if (chosen.length === 0) return [];
  // Use the newest time, so that a duration measured from it is never overestimated.
  const at = Math.max(...chosen.map((snapshot) => snapshot.at));
  return [{...prior, at}, ...history.filter((older) => older.at < at)];
}

/** The time of the oldest reading, or undefined if no probe ran. */
function oldestOf(readings: readonly Reading<unknown>[]): number | undefined {
  const times = readings.flatMap((reading) => (reading.kind === 'none' ? [] : [reading.at]));
  return times.length === 0 ? undefined : Math.min(...times);
}

function snapshotBefore(at: number | undefined, history: readonly Snapshot[]): Snapshot | undefined {
  return at === undefined ? undefined : history.find((snapshot) => snapshot.at < at);
}

function withColumn<P extends PerHostProbe>(prior: Snapshot, probe: P, from: Snapshot): Snapshot {
  const column: Readonly<Record<HostName, unknown>> = from.hosts[probe];
  return {...prior, hosts: {...prior.hosts, [probe]: column}};
}

function withShared<P extends PerClusterProbe>(prior: Snapshot, probe: P, from: Snapshot): Snapshot {
  return {...prior, shared: {...prior.shared, [probe]: from.shared[probe]}};
}
