// Sorts the bricks of the volume by what a change of controllers does to them, and decides whether that is safe.

import type {Finding} from '../../base/core/finding.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {criticalFinding} from '../common-findings.ts';
import type {Volume} from '../glusterfs/volume.ts';
import {brickOwners} from '../glusterfs/volume-shape.ts';
import {hostnames} from '../hostnames.ts';
import {surveyOf} from '../platform.ts';
import type {MembershipChange} from './change.ts';

type Bricks = Volume['bricks'];

export type BrickChanges = {
  /** Bricks that leave the volume. */
  readonly removedBricks: Bricks;
  /** Bricks that stay in the volume, and whose host was reinstalled and has lost the data. */
  readonly emptiedBricks: Bricks;
  /** Emptied bricks of a pool without quorum. They are removed, and added again as new ones. */
  readonly lostBricks: Bricks;
  /** Hosts that keep their brick and were not reinstalled. */
  readonly remainingHosts: readonly HostName[];
  /** Hosts that get a new brick. */
  readonly addedHosts: readonly HostName[];
  /** The remaining bricks are a minority, so they may lack acknowledged writes. */
  readonly isFromMinority: boolean;
};

export function brickChanges(change: MembershipChange, volume: Volume): BrickChanges {
  const {snapshot, target} = change;
  const owners = hostnames(brickOwners(target));
  const kept = volume.bricks.filter(({host}) => owners.includes(host));
  const emptied = kept.filter(({host}) => isEmpty(snapshot, host));
  const remainingHosts = kept
    .map(({host}) => host)
    .filter((host) => knowsVolume(snapshot, host, volume) && !isEmpty(snapshot, host));
  const isFromMinority = canRebuildFromMinority(change, volume, remainingHosts);
  const lostBricks = isFromMinority ? emptied : [];
  return {
    removedBricks: volume.bricks.filter((brick) => !kept.includes(brick)),
    emptiedBricks: isFromMinority ? [] : emptied,
    lostBricks,
    remainingHosts,
    addedHosts: owners.filter((host) => !kept.some((brick) => brick.host === host && !lostBricks.includes(brick))),
    isFromMinority,
  };
}

/**
 * Every other brick must be on a host that the operator has named, and be either empty or the old one. An arbiter has no
 * file contents, and must keep its position among the bricks.
 */
function canRebuildFromMinority(
  {snapshot, target, input}: MembershipChange,
  {bricks}: Volume,
  remaining: readonly HostName[],
): boolean {
  const isReinstalled = (host: HostName): boolean =>
    input.added.includes(host) && (isEmpty(snapshot, host) || surveyOf(snapshot, host)?.brick === 'volume');
  return (
    !target.storage.gluster.arbiter &&
    remaining.length < majorityOf(bricks.length) &&
    bricks.every(({host}) => remaining.includes(host) || isReinstalled(host))
  );
}

/** A minority need not be online, because glusterd stops the bricks while the pool has no quorum. */
export function isVolumeFit(volume: Volume, changes: BrickChanges): boolean {
  const healthy = healthyCount(volume, changes);
  const hasHealthyMajority = healthy === changes.remainingHosts.length && healthy >= majorityOf(volume.bricks.length);
  return changes.removedBricks.length <= 1 && (changes.isFromMinority || hasHealthyMajority);
}

export function unfitVolumeFinding(volume: Volume, changes: BrickChanges): Finding {
  return criticalFinding('MembersVolumeUnfit', {whole: healthyCount(volume, changes), count: volume.bricks.length});
}

function healthyCount({bricks}: Volume, {remainingHosts}: BrickChanges): number {
  return bricks.filter(
    ({host, online, splitBrain}) => remainingHosts.includes(host) && online && (splitBrain ?? 0) === 0,
  ).length;
}

/** `setup` refuses a host that could not be read. */
export function usedBrickFindings(
  {snapshot, target}: MembershipChange,
  {addedHosts}: BrickChanges,
): readonly Finding[] {
  const path = target.storage.gluster.brick_path;
  return addedHosts
    .filter((host) => surveyOf(snapshot, host) !== undefined && !isEmpty(snapshot, host))
    .map((host) => criticalFinding('GlusterBrickUsed', {path, brick: t('used')}, host));
}

export function knowsVolume(snapshot: Snapshot, host: HostName, volume: Volume): boolean {
  return surveyOf(snapshot, host)?.glusterVolumes.some(({name}) => name === volume.name) === true;
}

function isEmpty(snapshot: Snapshot, host: HostName): boolean {
  return ['absent', 'empty'].includes(surveyOf(snapshot, host)?.brick ?? '');
}
