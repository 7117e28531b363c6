// A Slurm job, as the console, the command line and the portal show it.

import * as z from 'zod';

export const jobPhases = ['waiting', 'running', 'ended'] as const;
export type JobPhase = (typeof jobPhases)[number];

export const jobSchema = z.object({
  /** The ID as squeue prints it: `123`, `123_7`, `123_[1-9]`. */
  id: z.string(),
  name: z.string(),
  user: z.string(),
  account: z.string().nullable(),
  partition: z.string().nullable(),
  qos: z.string().nullable(),
  /** Slurm's state name, such as PENDING, RUNNING or COMPLETED. */
  state: z.string(),
  phase: z.enum(jobPhases),
  /** Why the job is pending. It is null in other phases. */
  reason: z.string().nullable(),
  nodes: z.number().nullable(),
  cpus: z.number().nullable(),
  memory: z.string().nullable(),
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
});
export type Job = z.output<typeof jobSchema>;
