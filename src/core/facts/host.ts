// What a machine tells of itself: the login, its system, its units, its log; and what is on it before and between phases.

import type {Order} from '../order.ts';
import type {HostName} from '../service.ts';

export type {InventoryFacts, RedisFile} from './inventory.ts'; // FORWARD
export {redisDirective, takeoverFolder} from './inventory.ts'; // FORWARD
export type {LogLine} from './log-line.ts'; // FORWARD
export {priorityNames} from './log-line.ts'; // FORWARD
export type {AccountNumbers, GrafanaStatus, SurveyFacts} from './survey.ts'; // FORWARD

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
