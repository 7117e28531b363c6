// What is installed and configured on a host. The survey is read on demand for planning and is never polled.

import type {Membership} from '../memberships.ts';
import type {Text} from '../message.ts';
import type {Association} from '../slurm-associations.ts';
import type {LocalPackages} from '../software.ts';

export type SurveyFacts = {
  /** The host's own host name, or null if it could not be read. */
  readonly hostname: string | null;
  readonly os: {readonly id: string; readonly version: string; readonly codename: string};
  readonly architecture: string;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly rootDiskBytes: number;
  readonly virtualisation: string;
  /** The installed version of each package that the phases know. */
  readonly packages: Readonly<Record<string, string>>;
  /**
   * The version that apt would install for each package, or null if the host has no package lists. Like
   * `groupWritable`, it is absent in older recordings.
   */
  readonly offered?: Readonly<Record<string, string>> | null;
  /** Parent directories of the deployed scripts that users other than root can write to. */
  readonly groupWritable?: readonly string[];
  /** The service accounts that already exist, by name. It is absent in older recordings. */
  readonly accounts?: Readonly<Record<string, AccountIds>>;
  /**
   * The interfaces with their IPv4 addresses in CIDR notation. `networkFile` is the file with which systemd-networkd
   * configured the interface, and `leased` marks an address from DHCP.
   */
  readonly interfaces: readonly {
    readonly name: string;
    readonly addresses: readonly string[];
    readonly networkFile?: string;
    readonly leased?: true;
  }[];
  /** The volumes that the local glusterd knows. They are read from its files, so glusterd need not be running. */
  readonly glusterVolumes: readonly {
    readonly name: string;
    readonly type: string;
    readonly replica: number;
    readonly bricks: readonly string[];
  }[];
  readonly glusterPeers: readonly string[];
  /** `volume` means that the brick path already belongs to a volume (xattr trusted.glusterfs.volume-id). */
  readonly brick: 'absent' | 'empty' | 'used' | 'volume';
  readonly mungeKeyDigest: string | null;
  /** The contents of the file `clustername` in Slurm's state directory. */
  readonly slurmClusterName: string | null;
  readonly slurmPrefixVersion: string | null;
  /** Whether Redis has data on this host. */
  readonly redisData: boolean;
  readonly redisClusterEnabled: boolean;
  /** The IP addresses in the replication settings of Redis and Galera on this host. */
  readonly replicationAddresses?: readonly string[];
  /** The host uses cgroup v2, with the cgroup controllers that Slurm needs. */
  readonly cgroupControllersDelegated: boolean;
  /** The host uses cgroup v1, and root can write to the cgroup controllers that Slurm needs. */
  readonly cgroupV1Writable?: boolean;
  readonly firewallForeignTables: readonly string[];
  /**
   * The lines of `editableFiles` that differ from what hpcha-tui last wrote. If `isCompared` is false, the last written
   * version is unknown and `text` has all lines.
   */
  readonly edited?: readonly {readonly path: string; readonly isCompared: boolean; readonly text: string}[];
  /** The `uid:gid` of each user that the configuration names. */
  readonly users?: Readonly<Record<string, string>>;
  /** The home directory of each of those users. */
  readonly homes?: Readonly<Record<string, string>>;
  readonly groups?: GroupFacts;
  readonly people?: PeopleFacts;
  /** The users that `setup` has added to Slurm accounts from this host. */
  readonly slurmAssociations?: readonly Association[];
  /** What the host's slurm.conf has chosen, or null if it has none. */
  readonly deployedSlurm?: {
    readonly usesCgroups: boolean;
    readonly adoptsSessions: boolean;
    /** Job steps are running on this host, and slurm.conf has no cgroup plugin. */
    readonly runsUnconfinedJobs: boolean;
  } | null;
  /** Present on controllers. */
  readonly vipSsh?: VipSshFacts;
  readonly gpuDevices?: readonly string[];
  /** The marker files in `inProgressDirectory`. */
  readonly underWay?: readonly string[];
  readonly glusterOpVersion?: string;
  /** The site's own firewall, if one is enabled. */
  readonly firewall?: 'ufw' | 'firewalld';
  /**
   * With `packages.offline`, either the system that the bundle was built for or the reason why it cannot be read.
   * `offered` then lists the bundle's packages.
   */
  readonly bundle?: {readonly system: string; readonly architecture: string} | {readonly unreadable: Text};
  /** With `packages.local`, the site's own packages. */
  readonly local?: LocalPackages;
  /** null if it was not checked, because the configuration puts no Grafana on this host. */
  readonly grafana: GrafanaStatus | null;
};

/**
 * `ours` was deployed by phase 6. `foreign` is running but was not deployed by phase 6. `offered` is available from
 * apt, or installed but unused. `not-offered` is not available from apt. `unread` means that the host has no package
 * lists yet.
 */
export type GrafanaStatus = 'ours' | 'foreign' | 'offered' | 'not-offered' | 'unread';

/** `gid` belongs to the group of the same name, and is null if there is no such group. */
export type AccountIds = {readonly uid: number; readonly gid: number | null};

export type UnixGroup = {readonly name: string; readonly gid: number; readonly members: readonly string[]};

export type PeopleFacts = {
  /** The accounts that have the name or the UID of a configured person, with their UIDs. */
  readonly uids: Readonly<Record<string, number>>;
  /** `setup` has connected the host to a directory. */
  readonly usesDirectory: boolean;
};

export type GroupFacts = {
  /** The groups in /etc/group that have members. */
  readonly local: readonly UnixGroup[];
  /** The GID of each group whose name or GID the configuration has, including those from a directory service. */
  readonly ids: Readonly<Record<string, number>>;
  /** The memberships that `setup` has granted. It is absent if the host has no record. */
  readonly granted?: readonly Membership[];
  /** On a controller without a record, the memberships in the configuration that the portal was last given. */
  readonly grantedByPortalConfig?: readonly Membership[];
};

/**
 * The ssh host key that a controller presents on the VIP. `undeployed` means that keepalived is not configured there.
 * Its `port` is that of sshd, or null if sshd does not listen on all addresses.
 */
export type VipSshFacts =
  | {readonly kind: 'shared-key'; readonly port: number}
  | {readonly kind: 'own-key'}
  | {readonly kind: 'undeployed'; readonly port: number | null};
