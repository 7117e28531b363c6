// Everything that a campaign observed. The checks read nothing else. Times are milliseconds since the epoch.

export const OPERATION_KINDS = [
  'row',
  'file',
  'held-job',
  'short-job',
  'active-probe',
  'unsynced-file',
  'append',
  'read-back',
  'redis-key',
] as const;
export type OperationKind = (typeof OPERATION_KINDS)[number];

/** The sizes that programs/lab/chaos-load.sh writes. Each host appends to its own file, `log-HOST`. */
export const UNSYNCED_FILE_BYTES = 50_000;
export const APPEND_BYTES = 100;

/** One operation of the load. An operation that was not acknowledged may or may not have taken effect. */
export type Operation = {
  readonly kind: OperationKind;
  readonly host: string;
  /** Unique in the campaign: the row's value, the file's name and content, or the job's name. */
  readonly key: string;
  readonly start: number;
  readonly end: number;
  readonly acknowledged: boolean;
  readonly jobId?: number;
  /** What a `read-back` got of each log and of each incomplete file, without zeros. */
  readonly intactBytes?: Readonly<Record<string, number>>;
};

export type Fault = {
  readonly hosts: readonly string[];
  readonly from: number;
  readonly until: number;
  readonly controllersLosingPower?: readonly string[];
};

export type StatusSample = {readonly at: number; readonly isOk: boolean};

/** One check of the job that runs throughout the campaign. */
export type LongJobCheck = {
  readonly jobId: number;
  readonly node: string;
  readonly startedAt: number;
  readonly at: number;
  readonly processRuns: boolean;
  /** Its state in squeue, `missing` if squeue does not list it, or undefined if squeue failed. */
  readonly state: string | undefined;
};

export type Recovery = {readonly episode: number; readonly tookMs: number; readonly command?: string} & (
  | {readonly recovered: true}
  | {readonly recovered: false; readonly problems: readonly string[]}
);

/** A service that had to work while a fault held. */
export type Expectation = {readonly service: string; readonly met: boolean; readonly waitedMs: number};

export type History = {
  readonly startedAt: number;
  readonly operations: Operation[];
  readonly faults: Fault[];
  readonly statuses: StatusSample[];
  readonly longJobChecks: LongJobCheck[];
  readonly recoveries: Recovery[];
  readonly expectations: Expectation[];
};

export type ReadBack<T> = {readonly host: string} & ({readonly items: readonly T[]} | {readonly error: string});

export type QueuedJob = {readonly jobId: number; readonly key: string; readonly state: string};
export type JobStart = {readonly jobId: number; readonly key: string; readonly at: number};

/** The digest of an unsynced file, or the key of a write that is intact. */
export type UnsyncedItem = {readonly file: string; readonly digest: string} | {readonly key: string};

/** What was read from the cluster after the load had stopped. */
export type FinalState = {
  readonly loadStoppedAt: number;
  readonly rows: readonly ReadBack<string>[];
  /** The tables that are not equal on all database servers. */
  readonly unequalTables: ReadBack<string>;
  readonly files: readonly ReadBack<string>[];
  readonly unsynced: readonly ReadBack<UnsyncedItem>[];
  readonly redisKeys: readonly ReadBack<string>[];
  readonly queue: ReadBack<QueuedJob>;
  /** The held jobs that were released to prove that they can run. */
  readonly released: readonly QueuedJob[];
  readonly jobStarts: readonly ReadBack<JobStart>[];
};

export function emptyHistory(startedAt: number): History {
  return {startedAt, operations: [], faults: [], statuses: [], longJobChecks: [], recoveries: [], expectations: []};
}

export function acknowledged(history: History, ...kinds: readonly OperationKind[]): readonly Operation[] {
  return history.operations.filter((operation) => operation.acknowledged && kinds.includes(operation.kind));
}

/** A moment as the timeline shows it. */
export function timeOf(history: History, at: number): string {
  return `${((at - history.startedAt) / 1000).toFixed(1)} s`;
}
