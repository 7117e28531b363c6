// Decides whether the primary controller (the first SlurmctldHost) must be unmasked before it starts.

import type {Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {slurmControl} from './control.ts';

export type FirstController = 'free' | 'masked';

/** A switchover between Slurm's own backup controllers masks the primary until the next boot. No other kind does. */
export function firstController(snapshot: Snapshot, config: ClusterConfig): FirstController {
  const [first] = controllersWith(config, 'slurm');
  const {isLeased, isManual, nodes} = slurmControl(snapshot, config);
  const unit = nodes.find(({host}) => host === first?.hostname)?.facts?.slurmctld;
  return !isLeased && !isManual && unit?.enabled === 'masked-runtime' ? 'masked' : 'free';
}
