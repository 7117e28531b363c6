// Predicts the readings of Slurm after its state has been moved, so that phase 4 can be planned before the move.

import type {Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {slurmPaths} from './paths.ts';

export function withConfiguredStateLocation(snapshot: Snapshot, config: ClusterConfig): Snapshot {
  const stateSaveLocation = slurmPaths(config).state;
  const readings = Object.entries(snapshot.hosts.slurm).map(([host, reading]) => {
    if (reading.kind !== 'seen' || reading.value.conf === null) return [host, reading] as const;
    return [host, {...reading, value: {...reading.value, conf: {...reading.value.conf, stateSaveLocation}}}] as const;
  });
  return {...snapshot, hosts: {...snapshot.hosts, slurm: Object.fromEntries(readings)}};
}
