// Where Slurm's programs and files are: the distribution's packages or an existing installation under slurm.prefix.

import {slurmBinDirectory} from '../../base/core/slurm-conf.ts';
import {leasePaths} from '../../base/core/slurm-lease.ts';
import {slurmConfigDirectory} from '../../base/core/written-files.ts';
import {hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {slurmStateDirectory} from '../../engine/config/storage.ts';

/** Debian's and Ubuntu's packages create `slurm` with this UID and GID on every host. We use the same. */
export const slurmId = 64030;

export type SlurmPaths = {
  readonly prefix: string | null;
  /** Directory of slurm.conf, slurmdbd.conf and cgroup.conf. */
  readonly etc: string;
  /** Ends with a slash, or is empty if the programs are on the search path. */
  readonly bin: string;
  readonly sbin: string;
  /** The state directory. With the lease, it is used only to import and export the state. */
  readonly state: string;
  readonly spool: string;
  readonly logs: string;
};

export function slurmPaths(config: ClusterConfig): SlurmPaths {
  const prefix = config.slurm.prefix ?? null;
  return {
    prefix,
    etc: slurmConfigDirectory(config.slurm.prefix),
    bin: slurmBinDirectory(config.slurm.prefix),
    sbin: prefix === null ? '/usr/sbin/' : `${prefix}/sbin/`,
    state: slurmStateDirectory(config),
    spool: '/var/lib/slurm/slurmd',
    logs: '/var/log/slurm',
  };
}

export function stateSaveLocation(config: ClusterConfig): string {
  return hasSlurmLease(config) ? leasePaths.liveState : slurmPaths(config).state;
}

/** Without the lease, it starts slurmctld again after its mount was late. */
export const retryUnit = 'hpcha-slurmctld-retry.service';
