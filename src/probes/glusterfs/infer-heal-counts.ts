// Infers from the bricks' own indexes that no heal is pending. It can only confirm health; counting needs glfsheal.

import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import type {Instant, Reading} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterProbeContext, OwnReports} from '../probe.ts';
import type {HealCounts, VolumeInfo} from './parse.ts';
import {hostNamer} from './parse.ts';

/** Older per-host readings are not trusted. This is twice the interval of the per-host probe. */
const maxReadingAgeMs = 10_000;

/** Files being written also appear in the index. glfsheal runs this often to find entries left by a crashed writer. */
const writesTrustedMs = 30_000;

export type InferredHealCounts = {
  readonly counts: ReadonlyMap<string, HealCounts>;
  /** The last time at which it was certain that no heal was pending. */
  readonly since: Instant;
};

type VolumeProbeContext = Pick<ClusterProbeContext<'glusterVolume'>, 'config' | 'now' | 'before'>;

/**
 * Infers the heal summary of a healthy volume without running glfsheal. It requires that every brick process runs, that
 * no brick's index lists a missed write, and that the observer's mount is connected to every brick. Otherwise it
 * returns null, and the caller runs glfsheal. Writes in progress are accepted only if nothing was pending a short time
 * ago.
 */
export function inferHealCounts(
  volumes: readonly VolumeInfo[],
  own: OwnReports,
  observer: HostName,
  {config, now, before}: VolumeProbeContext,
): InferredHealCounts | null {
  const info = volumes.find((volume) => volume.name === config.storage.gluster.volume_name);
  if (info === undefined) return null;
  const fresh = (host: HostName): GlusterFacts | null => freshFacts(own[host], now());
  const links = fresh(observer)?.brickLinks ?? [];
  if (links.length !== info.bricks.length || links.includes(false)) return null;
  const nameOf = hostNamer(config, observer);
  const counts = new Map<string, HealCounts>();
  let hasWritesInProgress = false;
  for (const brick of info.bricks) {
    const cut = brick.indexOf(':');
    const host = brick.slice(0, cut);
    const inferred = cleanBrickIndex(fresh(nameOf(host)), brick.slice(cut + 1));
    if (inferred === null) return null;
    hasWritesInProgress ||= inferred.pending === 'writes';
    counts.set(`${host}:${inferred.path}`, {connected: true, pending: 0, splitBrain: 0});
  }
  if (counts.size !== info.bricks.length) return null;
  if (!hasWritesInProgress) return {counts, since: now()};
  const since = before?.nothingPendingAt;
  return since !== undefined && now() - since <= writesTrustedMs ? {counts, since} : null;
}

function freshFacts(reading: Reading<GlusterFacts> | undefined, now: Instant): GlusterFacts | null {
  return reading?.kind === 'seen' && now - reading.at <= maxReadingAgeMs ? reading.value : null;
}

/** Returns the brick's index if the brick runs and lists no missed write. glusterd's files replace `/` with `-`. */
function cleanBrickIndex(facts: GlusterFacts | null, dashed: string): GlusterFacts['brickIndex'] {
  const path = facts?.brickProcesses.find((each) => each.replaceAll('/', '-') === dashed);
  if (path === undefined || facts?.brickIndex?.path !== path) return null;
  return facts.brickIndex.pending === 'entries' ? null : facts.brickIndex;
}
