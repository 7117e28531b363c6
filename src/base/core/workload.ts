// What the pages and commands for daily work read from Slurm: jobs, nodes and a few tables. It is read only on request,
// and never affects the verdict.

import type {Job} from './job.ts';
import type {Text} from './message.ts';
import type {HostName} from './service.ts';
import type {Table} from './table.ts';

/** Also measures the use on the nodes. In the `background`, the result has the last measurements, if there are any. */
export type UseMode = 'now' | 'background';

export type WorkloadQuery =
  /** Without `days`, the jobs that slurmctld knows. With it, the jobs that finished in that many days. */
  | {readonly kind: 'jobs'; readonly days: number | null; readonly user?: string; readonly use?: UseMode}
  | {readonly kind: 'job'; readonly id: string}
  | {readonly kind: 'nodes'; readonly use?: UseMode}
  /** The topics are in src/base/text/table-pages.ts. */
  | {readonly kind: 'table'; readonly topic: string};

/** The result of a query. */
export type WorkloadData<Query extends WorkloadQuery = WorkloadQuery> = Extract<AnyData, {kind: Query['kind']}>;

/** `problem` says why some use was not measured. */
type AnyData =
  | {readonly kind: 'jobs'; readonly jobs: readonly ListedJob[]; readonly problem?: Text}
  | {readonly kind: 'job'; readonly detail: JobDetail}
  | {readonly kind: 'nodes'; readonly nodes: readonly SlurmNode[]; readonly problem?: Text}
  | {readonly kind: 'table'; readonly table: Table};

/** Why the result may be incomplete. */
export function problemsOf(data: WorkloadData): readonly Text[] {
  if (data.kind === 'table') return data.table.problems ?? [];
  return data.kind === 'job' || data.problem === undefined ? [] : [data.problem];
}

/** What is in use now. The percentages are of a job's request, or of what a node has. Null is not measured. */
export type Use = {
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly cpuPercent: number | null;
  readonly memoryPercent: number | null;
  readonly gpuPercent: number | null;
};

/** `wastePercent` is the share of the cluster that the job holds and leaves unused: the mean of CPUs, memory and GPUs. */
export type JobUse = Use & {readonly wastePercent: number};

export type ListedJob = Job & {readonly use?: JobUse | null};

export type Share = {readonly used: number; readonly total: number};

/** `used` is what jobs have allocated. */
export type SlurmNode = {
  readonly name: string;
  /** sinfo's state with its flag, such as `idle`, `draining` or `down*`. */
  readonly state: string;
  readonly partitions: readonly string[];
  readonly cpus: Share;
  readonly memoryMiB: Share;
  readonly gpus: Share;
  readonly load: number | null;
  readonly use?: Use | null;
  readonly reason: string | null;
  /** The health check for which the node was drained. */
  readonly failedCheck: string | null;
};

/** A part of a job's details that can fail while the others are still shown. */
export type Part<T> = ({readonly isRead: true} & T) | {readonly isRead: false; readonly why: Text};

/** `isCut` means that only the end of an output, or the start of a script, was read. */
export type JobFile = {readonly text: string; readonly isCut: boolean; readonly host: HostName};

/** A value is null if Slurm has not measured it. */
export type JobUsage = {
  readonly cpuSeconds: number | null;
  /** The peak of the step that used the most, summed over its tasks. */
  readonly memoryBytes: number | null;
  readonly requestedMemoryBytes: number | null;
  readonly gpus: number;
  /** The utilisation of the busiest step, summed over its GPUs. Slurm samples it since 23.02. */
  readonly gpuPercent: number | null;
};

export const jobFiles = ['stdout', 'stderr', 'script'] as const;
export type JobFileName = (typeof jobFiles)[number];

export type JobDetail = Readonly<Record<JobFileName, Part<JobFile>>> & {
  readonly job: Job;
  readonly usage: Part<JobUsage>;
};

export const nodeConditions = ['idle', 'mixed', 'allocated', 'reserved', 'drained', 'down', 'off', 'other'] as const;
export type NodeCondition = (typeof nodeConditions)[number];

/** The first match counts. `*` marks a node that does not respond, and `~`, `#` and `%` mark power saving (sinfo(1)). */
const conditionPatterns: readonly (readonly [RegExp, NodeCondition])[] = [
  [/[~#%]$|^power/, 'off'],
  [/\*$|^(down|fail|inval)/, 'down'],
  [/^drain/, 'drained'],
  [/\$$|^(maint|reserved)/, 'reserved'],
  [/^(allocated|completing)/, 'allocated'],
  [/^mixed/, 'mixed'],
  [/^(idle|planned)/, 'idle'],
];

export function conditionOf(state: string): NodeCondition {
  return conditionPatterns.find(([pattern]) => pattern.test(state))?.[1] ?? 'other';
}
