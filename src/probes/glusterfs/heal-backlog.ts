// Decides when pending heals are counted instead of listed. A listing (`heal info`) locks and examines every entry on
// all bricks, and so slows self-heal about tenfold. Counting the index only reads a directory.

import {largeHealBacklog} from '../../base/core/brick-comparison.ts';
import type {GlusterBrickFacts, GlusterFacts} from '../../base/core/facts/gluster.ts';
import {type Instant, type Reading, readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';

type Readings = Readonly<Partial<Record<HostName, Reading<GlusterFacts>>>>;

/** A listing is given up after 5 s, so listings take at most a tenth of the time. */
const pauseAfterFailedListingMs = 50_000;

export function skipsListing(readings: Readings, listingFailedAt: Instant | undefined, now: Instant): boolean {
  const hasJustFailed = listingFailedAt !== undefined && now - listingFailedAt < pauseAfterFailedListingMs;
  return largestIndexCount(readings) >= (hasJustFailed ? 1 : largeHealBacklog);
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
