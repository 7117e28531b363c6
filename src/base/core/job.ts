// A Slurm job, as the console, the command line and the portal show it.

import * as z from 'zod';

export const jobPhases = ['waiting', 'running', 'ended'] as const;
export type JobPhase = (typeof jobPhases)[number];

/** The tasks of an array that have the same state, exit code and signal. */
const arrayOutcomeSchema = z.object({
  state: z.string(),
  phase: z.enum(jobPhases),
  exitCode: z.number().nullable(),
  signal: z.number().nullable(),
  /** Whether a node was assigned. */
  hasRun: z.boolean(),
  count: z.number(),
  /** For example `1,3-5`. */
  tasks: z.string(),
});
export type ArrayOutcome = z.output<typeof arrayOutcomeSchema>;

export const jobSchema = z.object({
  /** The ID as squeue prints it: `123`, `123_7`, `123_[1-9]`. */
  id: z.string(),
  /** The number that Slurm has given to this task or component. */
  rawId: z.string(),
  /** The part of an array's ID after the underscore. Unlike `id`, it is never abbreviated. */
  taskList: z.string().nullable(),
  name: z.string(),
  user: z.string(),
  account: z.string().nullable(),
  partition: z.string().nullable(),
  qos: z.string().nullable(),
  /** Slurm's state name, such as PENDING, RUNNING or COMPLETED. */
  state: z.string(),
  phase: z.enum(jobPhases),
  /** Why the job, or a task of the array, is pending. */
  reason: z.string().nullable(),
  /** The dependencies of a pending job, such as `afterok:15(unfulfilled)`. */
  dependency: z.string().nullable(),
  nodes: z.number().nullable(),
  cpus: z.number().nullable(),
  /** The memory of the whole job, on all its nodes. */
  memory: z.string().nullable(),
  gpus: z.number(),
  nodeList: z.string().nullable(),
  timeLimitSeconds: z.number().nullable(),
  elapsedSeconds: z.number().nullable(),
  submittedAt: z.string().nullable(),
  /** For a pending job, this is the expected start time, if known. */
  startedAt: z.string().nullable(),
  endedAt: z.string().nullable(),
  exitCode: z.number().nullable(),
  signal: z.number().nullable(),
  workDir: z.string().nullable(),
  stdout: z.string().nullable(),
  stderr: z.string().nullable(),
  comment: z.string().nullable(),
  /** Only a job that stands for a whole array has this. `isPartial` means that tasks may be missing. */
  array: z.object({outcomes: z.array(arrayOutcomeSchema), isPartial: z.boolean()}).optional(),
});
export type Job = z.output<typeof jobSchema>;
