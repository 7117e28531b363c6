// Refuses a new brick on an unsuitable file system, and reports an existing brick that is on one.

import type {BrickMountFacts} from '../../base/core/facts/brick-mount.ts';
import {amendFinding, type Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {criticalFinding} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import {surveyOf} from '../platform.ts';
import {brickOwners} from './volume-shape.ts';

/** The hosts on which a plan that creates the missing bricks would create one. */
export function hostsWithoutBrick({snapshot, config}: Observed): readonly HostName[] {
  return hostnames(brickOwners(config)).filter((host) => {
    const brick = surveyOf(snapshot, host)?.brick;
    return brick === 'absent' || brick === 'empty';
  });
}

/** The options of the system disk are the site's, so a brick that was accepted there only gets the note. */
export function newBrickBlockers(observed: Observed, hosts: readonly HostName[]): readonly Finding[] {
  const path = observed.config.storage.gluster.brick_path;
  return hosts.flatMap((host): readonly Finding[] => {
    const mount = observed.snapshot.brickMounts?.[host];
    if (mount === undefined) return [];
    if ('unreadable' in mount) return [criticalFinding('ControllerUnseen', {why: mount.unreadable}, host)];
    if (canFillSystemDisk(observed, host, mount)) return [criticalFinding('BrickNeedsDisk', {path}, host)];
    return canLoseRenames(mount) && !mount.isSystemDisk ? [criticalFinding('BrickNeedsDirsync', {path}, host)] : [];
  });
}

/** `doctor`, which runs before `setup`, reports an existing brick on the system disk. */
export function brickDiskNotes({snapshot, config}: Observed): readonly Finding[] {
  const path = config.storage.gluster.brick_path;
  return hostnames(brickOwners(config)).flatMap((host) => {
    const mount = snapshot.brickMounts?.[host];
    if (mount === undefined || 'unreadable' in mount || !canLoseRenames(mount)) return [];
    return [amendFinding(criticalFinding('BrickWithoutDirsync', {path}, host), {level: 'warning'})];
  });
}

/** An arbiter stores no file contents. */
function canFillSystemDisk({config}: Observed, host: HostName, {isSystemDisk}: BrickMountFacts): boolean {
  const isArbiter = config.storage.gluster.arbiter && brickOwners(config).at(-1)?.hostname === host;
  return isSystemDisk && !isArbiter && config.accept?.brick_on_system_disk !== true;
}

/**
 * GlusterFS does not pass on the fsync of a directory. On ext4, `setup` makes the directories synchronous itself. XFS
 * needs a mount option, and a remount cannot add `dirsync` (MS_RMT_MASK in the kernel's uapi/linux/mount.h).
 */
function canLoseRenames({fstype, options}: BrickMountFacts): boolean {
  return fstype === 'xfs' && !options.some((option) => ['dirsync', 'wsync', 'sync'].includes(option));
}
