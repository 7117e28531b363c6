// Paths, ports and units of the Slurm lease, shared by deployment, monitoring and the services on the controllers.

const dataDirectory = '/var/lib/hpcha-slurm';

export const leasePaths = {
  /** The replica of Slurm's state on this host. */
  data: dataDirectory,
  /** StateSaveLocation. It exists only on the host that runs slurmctld. */
  liveState: `${dataDirectory}/state`,
  /** The job directories that a standby keeps ready. */
  readyState: `${dataDirectory}/state.ready`,
  /** The library that is preloaded into slurmctld. /run does not allow executable files. */
  hook: `${dataDirectory}/slurmctld-hook.so`,
  etcdData: '/var/lib/hpcha-etcd',
  /** Mounts and enlarges the images in which `data` and `etcdData` have file systems of their own. */
  diskProgram: '/usr/local/lib/hpcha/slurm-disk',
  /** Settings and certificates. */
  settingsDirectory: '/etc/hpcha-slurm',
  settings: '/etc/hpcha-slurm/settings.json',
  /** The compute nodes' addresses, one on each line. A change of this file restarts nothing. */
  nodeAddresses: '/etc/hpcha-slurm/compute-nodes',
  /** The nftables rules with which a compute node rejects a replaced slurmctld. */
  fenceRules: '/etc/hpcha-fence.nft',
  supervisorStatus: '/run/hpcha-slurm/supervisor.json',
  storeStatus: '/run/hpcha-slurm/store.json',
} as const;

/** The supervisor and the store publish their status twice a second. An older one belongs to a hung process. */
export const maxStatusAgeSeconds = 5;

/** A disk that completes no write for this long has failed, and is not merely busy. */
export const maxDiskFaultSeconds = 30;

/** Nothing listens on `fence`: a connection attempt to it carries the current term to a compute node. */
export const leasePorts = {etcdClient: 5012, etcdPeer: 5013, store: 5014, fence: 5015} as const;

export const leaseUnits = {etcd: 'hpcha-etcd.service', store: 'hpcha-slurm-store.service'} as const;

/** Mounts the images. Every service of the lease requires it. */
export const diskUnit = 'hpcha-slurm-disks.service';

/** The name of the internal command that only systemd and plans run. */
export const supervisorCommand = 'slurm-ha';

/**
 * Half of `slurm.controller_timeout` goes to the lease. The rest is for an election in etcd and the start of slurmctld.
 */
export function leaseSeconds(controllerTimeout: number): number {
  return Math.max(3, Math.floor(controllerTimeout / 2));
}

/** The contents of `leasePaths.settings`. */
export type SupervisorSettings = {
  readonly host: string;
  readonly voters: readonly {readonly host: string; readonly address: string; readonly runsSlurmctld: boolean}[];
  readonly controllerTimeoutSeconds: number;
  /** `slurm.wait_for_replication`. Absent means true. */
  readonly waitsForReplication?: boolean;
  readonly slurmConf: string;
  readonly slurmctld: string;
  /** The directory of Slurm's client programs with a trailing slash, or '' where the search path has them. */
  readonly bin: string;
  readonly logDirectory: string;
};
