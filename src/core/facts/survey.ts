// What is installed and configured on a host. The survey is read on demand for planning and is never polled.

import type {Text} from '../message.ts';

/** What is on a host before and between phases; read on demand, for planning only, never polled. */
export type SurveyFacts = {
  /** What the machine calls itself; null where it could not be read. */
  readonly hostname: string | null;
  readonly os: {readonly id: string; readonly version: string; readonly codename: string};
  readonly architecture: string;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly rootDiskBytes: number;
  readonly virtualisation: string;
  /** Installed packages among those that the phases know: name → version. */
  readonly packages: Readonly<Record<string, string>>;
  /**
   * What its package sources would install: name → version; null where it has not read them. Absent from what older versions recorded, as
   * `groupWritable` is.
   */
  readonly offered?: Readonly<Record<string, string>> | null;
  /** Directories above our scripts that others than root may write to. */
  readonly groupWritable?: readonly string[];
  /** Accounts of services that exist already, by name; absent from what older versions recorded. */
  readonly accounts?: Readonly<Record<string, AccountNumbers>>;
  /** Interfaces with their IPv4 addresses (CIDR); `networkFile` where systemd-networkd has set it up: the file that says how. `leased`: by DHCP. */
  readonly interfaces: readonly {
    readonly name: string;
    readonly addresses: readonly string[];
    readonly networkFile?: string;
    readonly leased?: true;
  }[];
  /** Volumes known to the local glusterd, from its files (also when it is stopped). */
  readonly glusterVolumes: readonly {
    readonly name: string;
    readonly type: string;
    readonly replica: number;
    readonly bricks: readonly string[];
  }[];
  readonly glusterPeers: readonly string[];
  /** true: the brick path belongs to a volume already (xattr trusted.glusterfs.volume-id). */
  readonly brick: 'absent' | 'empty' | 'used' | 'volume';
  readonly mungeKeyDigest: string | null;
  /** `clustername` file of the Slurm state directory. */
  readonly slurmClusterName: string | null;
  readonly slurmPrefixVersion: string | null;
  /** Redis data present, and the roles that its files and answers tell. */
  readonly redisData: boolean;
  readonly redisClusterEnabled: boolean;
  /** Control groups of version 2, with the controllers that Slurm needs. */
  readonly cgroupControllersDelegated: boolean;
  readonly firewallForeignTables: readonly string[];
  /** Lines of `editableFiles` that differ from what was last written there; without `isCompared` nothing is known of that, and it is all lines. */
  readonly edited?: readonly {readonly path: string; readonly isCompared: boolean; readonly text: string}[];
  /** `uid:gid` of the users whom the configuration names. */
  readonly users?: Readonly<Record<string, string>>;
  readonly gpuDevices?: readonly string[];
  /** Names in `underWayFolder`. */
  readonly underWay?: readonly string[];
  readonly glusterOpVersion?: string;
  /** The site's own firewall, where one is switched on. */
  readonly firewall?: 'ufw' | 'firewalld';
  /** With `packages.offline`: what the bundle was made for, whose packages `offered` then lists; or why it cannot be read. */
  readonly bundle?: {readonly system: string; readonly architecture: string} | {readonly unreadable: Text};
  /** null: it was not asked, because the configuration wants no Grafana there. */
  readonly grafana: GrafanaStatus | null;
};

/**
 * `ours`: deployed by phase 6; `foreign`: it serves and phase 6 has not deployed it; `offered`: the package sources have it (or it lies there
 * unused); `not-offered`: they do not; `unread`: this machine has not read its package sources yet.
 */
export type GrafanaStatus = 'ours' | 'foreign' | 'offered' | 'not-offered' | 'unread';

/** `gid`: of the group of the same name; null where there is none. */
export type AccountNumbers = {readonly uid: number; readonly gid: number | null};
