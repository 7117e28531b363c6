// Which earlier snapshots are kept for the judges: dense for the last seconds, thin for the last quarter of an hour.

import type {Reading} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
import {
  clusterProbes,
  emptySnapshot,
  hostProbes,
  type PerClusterProbe,
  type PerHostProbe,
  type Snapshot,
} from '../core/snapshot.ts';

const denseGapMs = 1000;
/** Longer than the slowest probe's interval, so that for every reading the one before it is still there. */
const denseCount = 24;
const thinGapMs = 30_000;
const keepMs = 15 * 60_000;

/**
 * The history with `snapshot` in front, newest first; at most about sixty, which share all readings that did not change.
 * What leaves the dense part stays only if the newest of the thin part is old enough: so the thin part spans its time.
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

// What the judges compare with: for every reading of now, what was read before it. One sample is never counted twice.

/**
 * The history as judges want it: first the samples before those of now, then older snapshots as they were.
 *
 * Probes are polled apart from each other, so two snapshots that follow one another share most of their readings. A judge that
 * looks for a second bad sample (docs/services.md#second-sample) would find the first one again: while a controller dies, one member's view
 * is a moment newer than another's, and that moment must not be confirmed by itself. So each probe's readings of all controllers
 * are taken from the newest snapshot that is older than every one of its readings of now.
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
  // The newest of them: what is said to have held since then has held at least so long.
  const at = Math.max(...chosen.map((snapshot) => snapshot.at));
  return [{...prior, at}, ...history.filter((older) => older.at < at)];
}

/** When the oldest of the readings was made; undefined where nothing was asked. */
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
