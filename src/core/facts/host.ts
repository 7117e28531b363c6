// What a machine tells of itself: the login, its system, its units, its log; and what is on it before and between phases.

import type {Text} from '../message.ts';
import type {Order} from '../order.ts';
import type {Instant} from '../reading.ts';
import type {HostName} from '../service.ts';

/** What the login itself tells: who we are there and how far away it is. */
export type ReachFacts = {
  readonly user: string;
  readonly root: boolean;
  readonly rttMs: number;
  /** Whether it gets an answer to ping from controllers that we could not reach in time; asked only of those. */
  readonly hears?: Readonly<Record<HostName, boolean>>;
};

export type DiskFacts = {
  readonly path: string;
  readonly sizeBytes: number;
  readonly usedBytes: number;
  readonly inodesUsedPercent: number | null;
  readonly readOnly: boolean;
};

export type UnitFacts = {
  readonly unit: string;
  /** systemd's ActiveState: active, inactive, failed, activating …; `not-found` where the unit does not exist. */
  readonly active: string;
  readonly sub: string;
  readonly mainPid: number;
  readonly restarts: number;
  /** UnitFileState: enabled, disabled, masked, masked-runtime … or '' */
  readonly enabled: string;
};

export type HostFacts = {
  readonly hostname: string;
  readonly kernel: string;
  readonly os: {readonly id: string; readonly version: string; readonly codename: string; readonly name: string};
  readonly cpus: number;
  readonly load1: number;
  readonly memory: {readonly totalBytes: number; readonly availableBytes: number};
  readonly uptimeSeconds: number;
  readonly disks: readonly DiskFacts[];
  /** Remote clock minus ours, corrected by half the round trip; null where it could not be measured. */
  readonly clockOffsetMs: number | null;
  readonly timeSynchronised: boolean | null;
  readonly failedUnits: readonly string[];
  readonly units: readonly UnitFacts[];
  /** Names under /var/lib/hpcha/pending. */
  readonly pendingRestarts: readonly string[];
  /** Drill and maintenance leftovers (docs/services.md#hosts). */
  readonly leftovers: readonly string[];
  /** The operation lock is held here, by a Runner or by one that is gone. */
  readonly locked: boolean;
  /** What a run is changing here, or `stop` has stopped; absent where there is nothing. */
  readonly orders?: readonly Order[];
  /** Names of the copies of its databases (UTC, 20261218T023000Z); absent from what older versions recorded. */
  readonly backups?: readonly string[];
  /** Our firewall's unit is active, and its table is not loaded. */
  readonly firewallFlushed?: true;
};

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

// One line of a controller's log, as journald tells it.

export type LogLine = {
  readonly at: Instant;
  readonly host: HostName;
  /** `mariadb.service`, or the program's name where no unit is known (`kernel`). */
  readonly unit: string;
  /** syslog's severity: 0 emergency … 3 error, 4 warning, 5 notice, 6 information, 7 debug. */
  readonly priority: number;
  readonly text: string;
};

/** Names as journalctl(1) -p takes them, by severity. */
export const priorityNames = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'] as const;

// What somebody else has set up on a machine, as far as describing it and taking it over need. Never a password.

export type InventoryFacts = {
  /** Regular files in the folders where other tools leave theirs. */
  readonly files: readonly string[];
  /** Units that run or start at boot, without `.service`: the words of their command. */
  readonly units: Readonly<Record<string, readonly string[]>>;
  /** `conf` with its includes in their places. */
  readonly slurm: {readonly prefix: string | null; readonly conf: string; readonly accountingConf: string};
  readonly vrrp: readonly {
    readonly instance: string;
    readonly addresses: readonly string[];
    readonly device: string | undefined;
    readonly routerId: number;
    readonly unicastPeers: readonly string[];
  }[];
  readonly redis: RedisFile | null;
  readonly sentinel: RedisFile | null;
  readonly listening: readonly {readonly port: number /** Its unit, where it has one. */; readonly unit: string}[];
  readonly connections: readonly {readonly port: number; readonly peer: string; readonly peerPort: number}[];
  /** null: no database server answered. */
  readonly accounts: readonly {readonly user: string; readonly host: string}[] | null;
  /** Lines of /etc/hosts: an address and its names. */
  readonly hosts: readonly (readonly string[])[];
};

/** Of a directive that holds a password only the name is kept. */
export type RedisFile = {
  readonly unit: string;
  readonly path: string;
  readonly directives: readonly (readonly string[])[];
};

/** On each machine: its settings from before a takeover, and one empty file for each part of it that is done. */
export const takeoverFolder = '/var/lib/hpcha/adopt';

/** The words after the last directive that begins with `name`. */
export function redisDirective(
  file: RedisFile | null | undefined,
  ...name: readonly string[]
): readonly string[] | undefined {
  return file?.directives
    .findLast((words) => name.every((word, index) => words[index]?.toLowerCase() === word))
    ?.slice(name.length);
}
