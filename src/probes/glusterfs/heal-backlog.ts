// Decides when pending heals are counted instead of listed. A listing (`heal info`) locks and examines every entry on
// all bricks, and so slows self-heal about tenfold. Counting the index only reads a directory.

import {largeHealBacklog} from '../../base/core/brick-comparison.ts';
import type {GlusterBrickFacts, GlusterFacts, GlusterVolumeFacts} from '../../base/core/facts/gluster.ts';
import {type Instant, type Reading, readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';

type Readings = Readonly<Partial<Record<HostName, Reading<GlusterFacts>>>>;

/** A listing is given up after 5 s, so listings take at most a tenth of the time. */
const pauseAfterFailedListingMs = 50_000;

/** Writes in progress account for a few entries, and a listing of so few costs little. */
const smallHealBacklog = 10;

export function skipsListing(readings: Readings, before: GlusterVolumeFacts | null, now: Instant): boolean {
  const count = largestIndexCount(readings);
  const hasJustFailed = now - (before?.listingFailedAt ?? Number.NEGATIVE_INFINITY) < pauseAfterFailedListingMs;
  const bricks = before?.volume?.bricks ?? [];
  const isFalling = bricks.some(({healPending}) => count < (healPending ?? 0));
  // Only a listing shows a split-brain, so its finding would otherwise come and go.
  const isSplit = bricks.some(({splitBrain}) => (splitBrain ?? 0) > 0);
  return count >= (hasJustFailed ? 1 : isFalling && !isSplit ? smallHealBacklog : largeHealBacklog);
}

function largestIndexCount(readings: Readings): number {
  return Math.max(0, ...Object.values(readings).map((reading) => indexCount(reading) ?? 0));
}

function indexCount(reading: Reading<GlusterFacts> | undefined): number | null {
  const index = reading === undefined ? null : (readingValue(reading)?.brickIndex ?? null);
  if (index === null) return null;
  return index.pending === 'entries' ? (index.count ?? null) : 0;
}

/** Empty indexes without a listing stay unknown, and so does a small count while a brick is down. */
export function withIndexCounts(
  bricks: readonly GlusterBrickFacts[],
  snapshot: Snapshot,
): readonly GlusterBrickFacts[] {
  const readings = Object.fromEntries(bricks.map(({host}) => [host, readingOf(snapshot, 'glusterfs', host)]));
  if (largestIndexCount(readings) < (bricks.every(({online}) => online) ? 1 : largeHealBacklog)) return bricks;
  return bricks.map((brick) => ({...brick, healPending: brick.healPending ?? indexCount(readings[brick.host])}));
}

/** The largest count in the output of `gluster volume heal VOLUME statistics heal-count`, or 0 if it has none. */
export function largestHealCount(text: string): number {
  return Math.max(0, ...[...text.matchAll(/^Number of entries: (\d{1,15})$/gm)].map(([, count]) => Number(count)));
}
