// Computes how many more controllers Gluster can lose, from its weakest replica set and the pool's quorum.

import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import {readingValue} from '../../base/core/reading.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {sparePoolMembers} from '../../engine/cluster/gluster-peers.ts';
import {brickSets, hostTolerance, usesServerQuorum} from '../../engine/cluster/glusterfs.ts';
import {brickControllers} from '../../engine/config/hosts.ts';
import type {JudgeInput} from '../judge-types.ts';
import {votesAboveMajority} from '../tolerance.ts';
import type {BrickView, Volume} from './brick-states.ts';
import {countEntries} from './judge-volume.ts';

/**
 * Returns null if unknown. With stale replicas the tolerance is 0, because the next failure may hit the only good one.
 */
export function glusterTolerance(input: JudgeInput, volume: Volume | null, bricks: BrickView): number | null {
  const pool = Math.max(0, sparePoolMembers(input) ?? 0);
  if (volume === null) return toleranceFromProcesses(input, bricks, pool);
  if (!volume.started) return 0;
  const pending = countEntries(volume, (brick) => brick.healPending);
  const hasStaleReplicas = pending === null ? indexStates(input).includes('entries') : pending > 0;
  const sets = brickSets(reachedBricks(input, volume), volume).map((set) => hostTolerance(set, volume));
  const slack = Math.min(...sets, ...(usesServerQuorum(volume) ? [pool] : []));
  // With stale replicas or no spare ones, no failure is tolerated. With spare replicas of unknown freshness, the
  // tolerance is unknown.
  if (slack === 0 || hasStaleReplicas) return 0;
  return pending === null ? null : slack;
}

/** The volume reading may predate a controller failure, so bricks on unreachable controllers count as offline. */
function reachedBricks({snapshot}: JudgeInput, {bricks}: Volume): Volume['bricks'] {
  return bricks.map((brick) =>
    readingOf(snapshot, 'reach', brick.host).kind === 'lost' ? {...brick, online: false} : brick,
  );
}

/** The volume could not be read, so the estimate uses the bricks' processes and heal indexes. */
function toleranceFromProcesses(input: JudgeInput, bricks: BrickView, pool: number): number | null {
  if (input.snapshot.shared.glusterVolume.kind !== 'lost' || bricks.total === 0) return null;
  const slack = Math.min(votesAboveMajority(bricks.online, bricks.total), pool);
  const indexes = indexStates(input);
  if (slack === 0 || indexes.includes('entries')) return 0;
  return indexes.includes('unread') ? null : slack;
}

type IndexState = NonNullable<GlusterFacts['brickIndex']>['pending'] | 'unread';

/** What each brick's own heal index contains. `entries` means that another brick has missed writes. */
function indexStates({snapshot, config}: JudgeInput): readonly IndexState[] {
  return brickControllers(config).map(
    ({hostname}) => readingValue(readingOf(snapshot, 'glusterfs', hostname))?.brickIndex?.pending ?? 'unread',
  );
}
