// How long a step must wait for a compute node that Slurm has marked as not responding.

import type {ClusterConfig} from '../../engine/config/schema.ts';

/** slurmctld clears the mark at its next round of pings, which it sends three times per SlurmdTimeout. */
export function nodesUsableTimeoutMs({slurm}: ClusterConfig): number {
  return Math.ceil(slurm.slurmd_timeout / 3) * 1000 + 70_000;
}
