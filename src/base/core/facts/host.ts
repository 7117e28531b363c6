// What the probes read about a host itself: its reachability, its operating system, its disks and its systemd units.

import type {BackupResult} from '../backup-results.ts';
import type {UsageRecord} from '../disk-usage.ts';
import type {Text} from '../message.ts';
import type {PlannedChange} from '../planned-change.ts';
import type {Backlog} from '../revisions.ts';
import type {HostName} from '../service.ts';
import type {UserCheckResult} from '../user-checks.ts';
import type {UpdateFacts} from './updates.ts';

/** The result of logging in to a host: the user and the round-trip time. */
export type ReachFacts = {
  readonly user: string;
  readonly root: boolean;
  readonly rttMs: number;
  /** Whether this host can ping other controllers. It is tested only for those whose login timed out. */
  readonly hears?: Readonly<Record<HostName, boolean>>;
};

export type DiskFacts = {
  readonly path: string;
  readonly sizeBytes: number;
  readonly usedBytes: number;
  readonly inodesUsedPercent: number | null;
  readonly readOnly: boolean;
};

/** Whether another controller responds to a ping in one network. */
export type NetworkPathFacts = {
  readonly peer: string;
  readonly network: 'management' | 'storage' | 'public';
  readonly responds: boolean;
};

/** One of `storage.mounts`, as a controller sees it. */
export type SiteMountFacts = {
  readonly path: string;
  /** It is null if nothing is mounted there. */
  readonly fstype: string | null;
  readonly readOnly: boolean;
  /** Why statfs failed or timed out. It is null if the file system responded. */
  readonly error: Text | null;
  readonly usedPercent: number | null;
};

export type UnitFacts = {
  readonly unit: string;
  /** systemd's ActiveState (active, inactive, failed, activating …), or `not-found` if the unit does not exist. */
  readonly active: string;
  readonly sub: string;
  readonly mainPid: number;
  readonly restarts: number;
  /** systemd's UnitFileState (enabled, disabled, masked, masked-runtime …), or ''. */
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
  /** It is absent if the controllers have only one network. */
  readonly paths?: readonly NetworkPathFacts[];
  /** It is absent if the configuration lists no mount for this host. */
  readonly siteMounts?: readonly SiteMountFacts[];
  /** The remote clock minus the local one, corrected by half the round trip. It is null if it could not be measured. */
  readonly clockOffsetMs: number | null;
  readonly timeSynchronised: boolean | null;
  readonly failedUnits: readonly string[];
  readonly units: readonly UnitFacts[];
  /** It is absent if the cluster has no revision of its configuration. `edited` is absent if it could not be read. */
  readonly revision?: {
    readonly backlog: Backlog;
    readonly edited?: readonly {readonly path: string; readonly name: string}[];
  };
  /** The restart markers in /var/lib/hpcha/pending. */
  readonly pendingRestarts: readonly string[];
  /** Leftovers of drills and of maintenance (docs/development/services.md#hosts). */
  readonly leftovers: readonly string[];
  /** The cluster lock is held on this host, either by a live Runner or as an orphan. */
  readonly locked: boolean;
  /** The services that a run is changing here, or that `stop` has stopped. It is absent if there are none. */
  readonly orders?: readonly PlannedChange[];
  /**
   * The names of the database backups on this host, as UTC times like 20261218T023000Z. It is absent in older
   * recordings.
   */
  readonly backups?: readonly string[];
  /** What the backup scripts recorded here. It is absent in older recordings. */
  readonly backupResults?: readonly BackupResult[];
  /** The unit of hpcha-tui's firewall is active, but its nftables table is not loaded. */
  readonly firewallFlushed?: true;
  /** It is absent if this controller does not collect them. */
  readonly updates?: UpdateFacts;
  /** No nftables table of the port guard is loaded. */
  readonly portGuardMissing?: true;
  /** It is absent if the user checks do not run on this host. */
  readonly userChecks?: readonly UserCheckResult[];
  /** It is absent without quotas, and until this host has measured the disk usage. */
  readonly diskWarnings?: UsageRecord;
};
