import type {SurveyFacts} from '../../core/facts/host.ts';
import type {Reading} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {brickOwners, wantedShape} from '../glusterfs/deploy-volume.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {missingBricks} from './glusterfs.ts';
import type {Takeover} from './takeover.ts';

/** The cluster as setup will find it: bricks added, Slurm's state moved. */
export function afterMoves(takeover: Takeover): Snapshot {
  const {snapshot, config} = takeover;
  const changed = <T>(reading: Reading<T>, change: (value: T) => T): Reading<T> =>
    reading.kind === 'seen' ? {...reading, value: change(reading.value)} : reading;
  const everywhere = <T>(column: Readonly<Record<HostName, Reading<T>>>, change: (value: T) => T) =>
    Object.fromEntries(Object.entries(column).map(([host, reading]) => [host, changed(reading, change)]));
  const slurm = everywhere(snapshot.hosts.slurm, (facts) => ({
    ...facts,
    conf: facts.conf && {...facts.conf, stateSaveLocation: slurmPaths(config).state},
  }));
  if (missingBricks(takeover).length === 0) return {...snapshot, hosts: {...snapshot.hosts, slurm}};
  const glusterVolumes = [{name: config.storage.gluster.volume_name, type: 'Replicate', ...wantedShape(config)}];
  const bricks = brickOwners(config).map(({hostname: host}) => ({
    host,
    path: config.storage.gluster.brick_path,
    online: true,
    ...{pid: null, sizeBytes: null, freeBytes: null, healPending: 0, splitBrain: 0},
  }));
  const glusterVolume = changed(snapshot.shared.glusterVolume, (facts) => ({
    ...facts,
    volume: facts.volume && {...facts.volume, replicaCount: bricks.length, bricks},
  }));
  const survey = everywhere(
    snapshot.hosts.survey,
    (facts): SurveyFacts => ({...facts, brick: 'volume', glusterVolumes}),
  );
  return {
    ...snapshot,
    hosts: {...snapshot.hosts, slurm, survey},
    shared: {...snapshot.shared, glusterVolume},
  };
}
