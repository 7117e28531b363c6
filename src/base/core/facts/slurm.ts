// What the probes read about Slurm: each controller's own view, and summaries of the whole cluster.

import type {Text} from '../message.ts';
import type {Instant} from '../reading.ts';
import type {HostName} from '../service.ts';
import type {ManualRole} from '../slurm-manual-failover.ts';
import type {Usage} from '../slurm-usage.ts';
import type {UnitFacts} from './host.ts';
import type {SlurmLeaseFacts} from './slurm-lease.ts';

/** The failover settings in slurm.conf, with paths and names as they are written there. */
export type SlurmConfFacts = {
  readonly clusterName: string | null;
  /** The SlurmctldHost entries in order. The index in the heartbeat file refers to this list. */
  readonly controllers: readonly HostName[];
  /**
   * For `SlurmctldHost=a,b(address)`, the hosts between which another program moves one slurmctld. Only the first
   * appears in `controllers`.
   */
  readonly movedBetween?: readonly HostName[];
  readonly stateSaveLocation: string | null;
  /** SlurmctldTimeout, or Slurm's default of 120 if it is not set. */
  readonly controllerTimeoutSeconds: number;
  readonly accountingHost: HostName | null;
  readonly accountingBackupHost: HostName | null;
  /** MaxDBDMsgs and MaxJobCount, if set. They limit how many accounting messages slurmctld queues. */
  readonly maxDbdMessages: number | null;
  readonly maxJobCount: number | null;
  /** DefMemPerCPU or DefMemPerNode is set for the whole cluster. */
  readonly hasDefaultMemory?: true;
  /** RebootProgram is set. */
  readonly reboots?: true;
  /** `AuthType=auth/slurm` is set. `mungeKeyDigest` is then the digest of Slurm's own key. */
  readonly withoutMunge?: true;
};

/** One controller's own view of Slurm. Each field is queried separately, and null means that its query failed. */
export type SlurmFacts = {
  readonly slurmctld: UnitFacts;
  readonly slurmdbd: UnitFacts;
  readonly munge: UnitFacts;
  /** The fatal error that a failed slurmctld logged. */
  readonly fatal?: string;
  readonly version: string | null;
  /** The SHA-256 digests of munge.key and slurm.conf. */
  readonly mungeKeyDigest: string | null;
  readonly configDigest: string | null;
  /** A digest of slurm.conf without its comments and spacing. It is absent if the file could not be read. */
  readonly settingsDigest?: string;
  /** null if slurm.conf is missing or unreadable. */
  readonly conf: SlurmConfFacts | null;
  /**
   * The file system of StateSaveLocation. It comes from the mount table, because accessing a hung mount would block.
   */
  readonly stateLocation: {readonly path: string; readonly fstype: string} | null;
  /** The paths and mounts that slurmctld's unit waits for. It is absent if the unit files could not be read. */
  readonly waitsForMounts?: readonly string[];
  /**
   * Slurm's heartbeat file. `index` identifies the active controller, with 0 for the first SlurmctldHost. `writtenAt`
   * is in seconds since 1970 by that controller's clock, and `ageSeconds` is by this host's clock. `digest` is the
   * file's 16 bytes in hex.
   */
  readonly heartbeat: {
    readonly index: number;
    readonly writtenAt: number;
    readonly ageSeconds: number;
    readonly digest: string;
  } | null;
  /**
   * Why the heartbeat could not be read: the file system hung, returned an error or returned fewer than 16 bytes. If
   * both this and `heartbeat` are null, the file does not exist.
   */
  readonly heartbeatError: Text | null;
  /**
   * The heartbeat file was missing although the directory contains saved state, because slurmctld was just replacing
   * it.
   */
  readonly hasState?: true;
  /** Present only if the unit is set up for two controllers without a witness. The role is null while it is stopped. */
  readonly manual?: {readonly role: ManualRole | null};
  /** Present only if slurm.conf keeps the state under the lease. There is no heartbeat file in that case. */
  readonly lease?: SlurmLeaseFacts;
  /** The result of `scontrol ping` on this controller, or null if it failed. */
  readonly ping: readonly {readonly role: string; readonly host: HostName; readonly up: boolean}[] | null;
  /** The errors of the individual queries, for the service page. */
  readonly problems: readonly Text[];
};

/** The cluster as slurmctld reports it. Only summaries are queried, never one query per node. */
export type SlurmClusterFacts = {
  readonly askedOf: HostName;
  /** The number of nodes in each of sinfo's base states (idle, allocated, down, drained …), without flags. */
  readonly nodesByState: Readonly<Record<string, number>>;
  readonly nodesTotal: number;
  /** Nodes that slurmctld cannot reach (`*`), in any state. */
  readonly nodesNotResponding: number;
  /** Working nodes that are idle in a reservation, or in a maintenance reservation (`$`). It is absent if there is none. */
  readonly nodesReserved?: number;
  /** Nodes that cannot run jobs because they are down or not responding. */
  readonly nodesDown: number;
  /**
   * All groups of nodes that are down, drained or failing, with the reason. `node` can be a hostlist such as
   * `c[1-9]`.
   */
  readonly badNodes: readonly {
    readonly node: string;
    readonly state: string;
    readonly reason: string;
    readonly count: number;
  }[];
  /** The number of groups that `badNodes` lacks. It is 0, except in recordings of earlier versions. */
  readonly badNodesLeftOut: number;
  /** Lines of sinfo that could not be parsed. Their nodes are not counted. */
  readonly unreadLines?: readonly string[];
  /** The groups that slurmctld drained, as opposed to an operator. It is absent if no node is drained. */
  readonly drainedBySlurm?: SlurmClusterFacts['badNodes'];
  /** Nodes are drained, but the query for `drainedBySlurm` failed. */
  readonly isDrainOriginUnknown?: true;
  /** The active reservations. It is absent unless sinfo shows reserved nodes. `end` is in the controller's local time. */
  readonly reservations?: readonly {readonly name: string; readonly end: string}[];
  /** The user with the most jobs. It is read only while the job table is nearly full, when it held `of` jobs. */
  readonly largestSubmitter?: {readonly user: string; readonly jobs: number; readonly of: number};
  readonly jobsByState: Readonly<Record<string, number>>;
  /** Present if the configuration has GPUs and sinfo reported them. */
  readonly gpus?: {readonly used: number; readonly total: number};
  /**
   * The first pending jobs and the heaviest users. It is absent in the first poll and for a long queue. `start` is in
   * the controller's local time, or ''.
   */
  readonly queue?: {
    readonly waiting: readonly {
      readonly id: string;
      readonly user: string;
      readonly start: string;
      readonly reason: string;
    }[];
    readonly users: readonly Usage[];
  };
  readonly partitions: readonly {readonly name: string; readonly state: string; readonly nodes: number}[];
  /** The number of accounting messages that slurmctld has queued for slurmdbd, or null if it is not reported. */
  readonly dbdQueue: number | null;
  /**
   * The jobs that had not ended according to the accounting at that time, and were unknown to slurmctld. `ids` has the
   * first of them. It is absent if no comparison has been possible.
   */
  readonly runaways?: {readonly at: Instant; readonly count: number; readonly ids: readonly string[]};
  /** When slurmdbd last responded. It is absent if slurmdbd does not respond or was not queried. */
  readonly dbdAnsweredAt?: Instant;
  /** Whether sacctmgr reached slurmdbd, or null if accounting is not configured. */
  readonly dbdAnswers: boolean | null;
  /** The address of the active slurmctld according to slurmdbd, or null if it is not reported. */
  readonly dbdControlHost: string | null;
};
