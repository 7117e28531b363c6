// Predicts what losing one controller would do to the volume.

import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {sparePoolMembers} from '../../engine/cluster/gluster-peers.ts';
import {usesServerQuorum, volumeWithout} from '../../engine/cluster/glusterfs.ts';
import {brickControllers} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {MakeFinding} from '../drain.ts';
import type {Volume} from './volume.ts';

export function volumeEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: MakeFinding,
): readonly Finding[] {
  const reading = snapshot.shared.glusterVolume;
  const holdsBrick = brickControllers(config).some(({hostname}) => hostname === host);
  const unknown = make('glusterfs', 'PartServiceUnknown', 'critical', {service: 'GlusterFS'});
  if (holdsBrick && reading.kind === 'lost') return [unknown];
  const volume = readingValue(reading)?.volume;
  const noSpare = make('glusterfs', 'PartNoSpare', 'warning', {service: 'GlusterFS'});
  // Controllers without a brick count towards the server quorum too.
  const poolSpare = volume == null || usesServerQuorum(volume) ? sparePoolMembers({snapshot, config}, host) : null;
  const poolOutage = poolSpare !== null && poolSpare < 0 ? [make('glusterfs', 'PartPoolQuorum', 'critical')] : [];
  if (volume == null) return reading.kind === 'lost' ? poolOutage : [];
  if (!holdsBrick) return poolSpare === 0 ? [noSpare] : poolOutage;
  const after = volumeWithout(volume.bricks, volume, host);
  if (after === undefined) return [unknown];
  const {spare, ...set} = after;
  return [
    ...(spare < 0 ? [make('glusterfs', 'PartVolume', 'critical', set)] : poolOutage),
    ...(isBrickDown(volume, snapshot, host) ? [] : healEffects(volume, spare < 0 ? [] : [unknown], make)),
    ...(Math.min(spare, poolSpare ?? spare) === 0 ? [noSpare] : []),
  ];
}

/** An unknown heal count is not zero: a long backlog is exactly what makes the count time out. */
function healEffects(volume: Volume, unknown: readonly Finding[], make: MakeFinding): readonly Finding[] {
  const pending = volume.bricks.reduce((sum, brick) => sum + (brick.healPending ?? 0) + (brick.splitBrain ?? 0), 0);
  if (pending > 0) return [make('glusterfs', 'PartHealing', 'critical', {count: pending})];
  return volume.bricks.some(({healPending}) => healPending === null) ? unknown : [];
}

/**
 * If the brick is already down, losing its controller changes nothing. The heals pending for it cannot finish until it
 * is repaired.
 */
function isBrickDown({bricks}: Volume, snapshot: Snapshot, host: HostName): boolean {
  const brick = bricks.find((each) => each.host === host);
  if (brick === undefined) return false;
  const isStateKnown = brick.untold !== true;
  if (brick.online && isStateKnown) return false;
  const facts = readingValue(readingOf(snapshot, 'glusterfs', host));
  return facts === undefined ? isStateKnown : !facts.brickProcesses.includes(brick.path);
}
