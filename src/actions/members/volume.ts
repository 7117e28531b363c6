// Adapts the Gluster pool and the bricks to a changed list of controllers, while the volume stays online. The files of
// a removed brick are never deleted.

import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {controllerNamed, controllersWith, glusterNameOf, hostNamed} from '../../engine/config/hosts.ts';
import {hostsWithoutBrick, newBrickBlockers} from '../glusterfs/brick-disks.ts';
import {observedVolume} from '../glusterfs/volume.ts';
import {brickOwners} from '../glusterfs/volume-shape.ts';
import {hostnames} from '../hostnames.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {noStages} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {brickChanges, isVolumeFit, unfitVolumeFinding, usedBrickFindings} from './bricks.ts';
import type {MembershipChange} from './change.ts';
import {compareBricks, orderedStages, type Pool} from './volume-stages.ts';

export type VolumeChange = {
  readonly part: PlanFragment;
  readonly comparison: PlanFragment;
  /** The snapshot as it will be after these stages, for planning the phases that follow. */
  readonly snapshot: Snapshot;
  readonly blockers: readonly Finding[];
  readonly isFromMinority: boolean;
};

export function planVolumeChange(change: MembershipChange): VolumeChange {
  const {snapshot, target: config} = change;
  const unchanged = (...blockers: readonly Finding[]): VolumeChange => ({
    part: noStages,
    comparison: noStages,
    snapshot,
    blockers,
    isFromMinority: false,
  });
  if (!change.changesControllers || controllersWith(config, 'glusterfs').length === 0) return unchanged();
  const seen = observedVolume({snapshot});
  if ('code' in seen) return unchanged(seen);
  const {volume} = seen;
  const bricks = brickChanges(change, volume);
  const [coordinator = ''] = bricks.remainingHosts;
  const coordinatorFacts = readingValue(readingOf(snapshot, 'glusterfs', coordinator));
  if (coordinatorFacts === undefined || !isVolumeFit(volume, bricks))
    return unchanged(unfitVolumeFinding(volume, bricks));
  const unusable = [
    ...usedBrickFindings(change, bricks),
    ...newBrickBlockers({snapshot, config}, hostsWithoutBrick({snapshot, config})),
  ];
  if (unusable.length > 0) return unchanged(...unusable);

  const pool: Pool = {
    ...bricks,
    ...{snapshot, config, volume, coordinator, coordinatorFacts},
    removedPeers: change.input.removed.flatMap((host) => [
      host,
      controllerNamed(change.config, host)?.ip_address ?? host,
    ]),
    registeredName: (peer) =>
      hostNamed(change.config, peer) === undefined ? peer : glusterNameOf(change.config, peer),
  };
  return {
    part: orderedStages(pool),
    comparison: change.input.added.length > 0 ? compareBricks(pool) : noStages,
    snapshot: snapshotAfterChange(pool),
    blockers: [],
    isFromMinority: pool.isFromMinority,
  };
}

function snapshotAfterChange({snapshot, config, volume, coordinator}: Pool): Snapshot {
  const {glusterVolume} = snapshot.shared;
  const [model] = volume.bricks;
  if (glusterVolume.kind !== 'seen' || model === undefined) return snapshot;
  const owners = hostnames(brickOwners(config));
  const bricks = owners.map((host) => ({
    ...(volume.bricks.find((each) => each.host === host) ?? {...model, path: config.storage.gluster.brick_path}),
    host,
  }));
  const survey = {...snapshot.hosts.survey};
  for (const host of owners) {
    const reading = survey[host];
    if (reading?.kind === 'seen')
      survey[host] = {
        ...reading,
        value: {
          ...reading.value,
          brick: 'volume',
          glusterVolumes: surveyOf(snapshot, coordinator)?.glusterVolumes ?? [],
        },
      };
  }
  const value = {...glusterVolume.value, volume: {...volume, bricks, replicaCount: bricks.length}};
  return {
    ...snapshot,
    hosts: {...snapshot.hosts, survey},
    shared: {...snapshot.shared, glusterVolume: {...glusterVolume, value}},
  };
}
