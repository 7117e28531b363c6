// Decides when pending heals are counted instead of listed. A listing (`heal info`) locks and examines every entry on
// all bricks, and so slows self-heal about tenfold. Counting the index only reads a directory.

import {largeHealBacklog} from '../../base/core/brick-comparison.ts';
import type {GlusterBrickFacts, GlusterFacts} from '../../base/core/facts/gluster.ts';
import {type Reading, readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';

type Readings = Readonly<Partial<Record<HostName, Reading<GlusterFacts>>>>;

export function hasLargeBacklog(readings: Readings): boolean {
  return Object.values(readings).some((reading) => (indexCount(reading) ?? 0) >= largeHealBacklog);
}

function indexCount(reading: Reading<GlusterFacts> | undefined): number | null {
  const index = reading === undefined ? null : (readingValue(reading)?.brickIndex ?? null);
  if (index === null) return null;
  return index.pending === 'entries' ? (index.count ?? null) : 0;
}

/** A small count without a listing stays unknown, because only a listing shows a split-brain. */
export function withIndexCounts(
  bricks: readonly GlusterBrickFacts[],
  snapshot: Snapshot,
): readonly GlusterBrickFacts[] {
  const readings = Object.fromEntries(bricks.map(({host}) => [host, readingOf(snapshot, 'glusterfs', host)]));
  if (!hasLargeBacklog(readings)) return bricks;
  return bricks.map((brick) => ({...brick, healPending: brick.healPending ?? indexCount(readings[brick.host])}));
}

/** The largest count in the output of `gluster volume heal VOLUME statistics heal-count`, or 0 if it has none. */
export function largestHealCount(text: string): number {
  return Math.max(0, ...[...text.matchAll(/^Number of entries: (\d{1,15})$/gm)].map(([, count]) => Number(count)));
}
