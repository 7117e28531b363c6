// What the probes read about GlusterFS: each controller's own view, and the volume as one controller reports it.

import type {Text} from '../message.ts';
import type {Instant} from '../reading.ts';
import type {HostName} from '../service.ts';
import type {UnitFacts} from './host.ts';

export type GlusterPeerFacts = {
  readonly uuid: string;
  readonly hostname: string;
  readonly connected: boolean;
  readonly state: string;
};

/** One controller's own view of GlusterFS. */
export type GlusterFacts = {
  readonly unit: UnitFacts;
  readonly version: string | null;
  /** Its own UUID. `peers` lists the other members of the pool as this controller sees them. */
  readonly uuid: string | null;
  readonly peers: readonly GlusterPeerFacts[];
  /** The kernel's entry for the mount point, or null if nothing is mounted there. */
  readonly mount: {
    readonly path: string;
    readonly source: string;
    readonly fstype: string;
    readonly options: string;
  } | null;
  readonly mountInFstab: boolean;
  /** The options of the fstab line, if there is one. */
  readonly fstabOptions?: string;
  /**
   * True if statfs on the mount reported a FUSE file system. False if it failed or hung, with the reason in
   * `mountError`. null if nothing is mounted.
   */
  readonly mountAnswers: boolean | null;
  readonly mountError: Text | null;
  /**
   * The paths of the bricks whose processes run here. Reading this and `selfHealProcess` needs neither glusterd nor its
   * lock.
   */
  readonly brickProcesses: readonly string[];
  readonly selfHealProcess: boolean;
  /**
   * The state of the brick's own heal index. `empty` proves that no heal is pending on it. `writes` means files that
   * are being written, or whose writer died. `entries` means changes that another brick has missed. It is null if there
   * is no brick or the index could not be read.
   */
  readonly brickIndex: {
    readonly path: string;
    readonly pending: 'empty' | 'writes' | 'entries';
    /** The number of `entries`, up to about a million. It is absent if they could not be counted. */
    readonly count?: number;
  } | null;
  /**
   * Whether the mount is connected to each brick, in the volume's order. It is null if nothing is mounted or the client
   * did not report it.
   */
  readonly brickLinks: readonly boolean[] | null;
  /** The time since the controller's periodic write check last succeeded, or null if it has no result. */
  readonly writeCheckAgeSeconds: number | null;
  /** The last report of the automatic repair. It is absent if the repair is not installed or has not run since boot. */
  readonly repair?: GlusterRepairFacts;
};

/**
 * `skipped` means that the mount or glusterd was unavailable, which other findings report. `holding` means that glusterd
 * waits after a power failure until the brick is marked.
 */
export type GlusterRepairFacts = GlusterRepairResult & {
  /** Whether the installed executable has the helper that the repair calls. */
  readonly hasHelper?: true;
};

type GlusterRepairResult =
  | {readonly result: 'skipped'}
  | {readonly result: 'holding'}
  | {readonly result: 'failed'}
  | {
      readonly result: 'checked';
      readonly ageSeconds: number;
      /** Entries that return EIO or differ between the bricks, and were not repaired. */
      readonly unreadable: number;
      /** Entries that have waited for five minutes, with all bricks connected, while nothing was healed. */
      readonly stalled: number;
      /** File versions that a repair replaced and saved. */
      readonly kept: number;
      /** Entries that differed in the last weekly comparison and were repaired, and those that were not. */
      readonly repaired?: number;
      readonly differing?: number;
      /** 1 if the last comparison of the bricks stopped with an error. */
      readonly uncompared?: number;
    };

export type GlusterBrickFacts = {
  readonly host: HostName;
  readonly path: string;
  /** The brick's name in the volume if it is not `host:path`. Bricks can be registered by IP address or by FQDN. */
  readonly registeredAs?: string;
  readonly online: boolean;
  /**
   * The queried controller reported nothing about this brick, because it cannot reach the brick's host. `online` is
   * then meaningless.
   */
  readonly untold?: boolean;
  /**
   * False if glusterd reports the brick as online but a real client (glfsheal) could not connect. It is absent if
   * unknown.
   */
  readonly clientsConnect?: boolean;
  readonly pid: number | null;
  readonly sizeBytes: number | null;
  readonly freeBytes: number | null;
  readonly healPending: number | null;
  readonly splitBrain: number | null;
};

/**
 * The volume as one elected controller reports it. These queries take pool-wide locks, so they are never sent to
 * several controllers concurrently (docs/development/services.md#principles).
 */
export type GlusterVolumeFacts = {
  /**
   * When empty heal indexes or glfsheal last showed that no heal is pending. It is absent while a heal is pending or
   * that is unknown.
   */
  readonly nothingPendingAt?: Instant;
  /** When a listing of the pending heals last gave no result although all bricks were online. */
  readonly listingFailedAt?: Instant;
  readonly askedOf: HostName;
  /** null if the pool has no volume of the configured name. */
  readonly volume: {
    readonly name: string;
    readonly type: string;
    readonly started: boolean;
    readonly replicaCount: number;
    readonly arbiterCount: number;
    /** For a dispersed volume, the number of bricks in a set and how many of them may be missing. */
    readonly disperse?: {readonly count: number; readonly redundancy: number};
    readonly bricks: readonly GlusterBrickFacts[];
    readonly options: Readonly<Record<string, string>>;
    readonly selfHealDaemons: Readonly<Record<HostName, boolean>>;
  } | null;
  /** The names of all volumes in the pool. */
  readonly volumes: readonly string[];
};
