// Predicts the cluster as the phases of `setup` will find it during an adoption.

import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {Reading} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {brickOwners, configuredShape} from '../glusterfs/volume-shape.ts';
import {withConfiguredStateLocation} from '../slurm/predicted-state-location.ts';
import type {Adoption} from './adoption.ts';
import {missingBricks} from './glusterfs.ts';

/** The snapshot after the missing bricks have been added and the Slurm state has been copied. */
export function snapshotAfterAdoptionStages(adoption: Adoption): Snapshot {
  const {snapshot, config} = adoption;
  const mapReading = <T>(reading: Reading<T>, change: (value: T) => T): Reading<T> =>
    reading.kind === 'seen' ? {...reading, value: change(reading.value)} : reading;
  const mapReadings = <T>(readings: Readonly<Record<HostName, Reading<T>>>, change: (value: T) => T) =>
    Object.fromEntries(Object.entries(readings).map(([host, reading]) => [host, mapReading(reading, change)]));
  const {slurm} = withConfiguredStateLocation(snapshot, config).hosts;
  if (missingBricks(adoption).length === 0) return {...snapshot, hosts: {...snapshot.hosts, slurm}};
  const glusterVolumes = [{name: config.storage.gluster.volume_name, type: 'Replicate', ...configuredShape(config)}];
  const bricks = brickOwners(config).map(({hostname: host}) => ({
    host,
    path: config.storage.gluster.brick_path,
    online: true,
    ...{pid: null, sizeBytes: null, freeBytes: null, healPending: 0, splitBrain: 0},
  }));
  const glusterVolume = mapReading(snapshot.shared.glusterVolume, (facts) => ({
    ...facts,
    volume: facts.volume && {...facts.volume, replicaCount: bricks.length, bricks},
  }));
  const survey = mapReadings(
    snapshot.hosts.survey,
    (facts): SurveyFacts => ({...facts, brick: 'volume', glusterVolumes}),
  );
  return {
    ...snapshot,
    hosts: {...snapshot.hosts, slurm, survey},
    shared: {...snapshot.shared, glusterVolume},
  };
}
