// A job as the API shows it, and what may be asked about jobs: ids, filters of the list, options of a submission.

import * as z from 'zod';
import {memoryWord, parseJobId, timeWord} from '../../core/slurm-job.ts';
import {expects} from '../../text/web/field-rules.ts';

// What may be asked about jobs: ids, filters of the list, options of a submission. The routes and the helper check the same.

/** Any id that Slurm prints: `123`, `123_7`, `123_[1-9%2]`, `126+1`, `123.0`. */
export const jobIdSchema = z
  .string()
  .max(500)
  .refine((text) => parseJobId(text) !== null, 'an id as squeue prints it');

/** Names of partitions, accounts, QOS, reservations: a word that can be no option. */
const word = z.string().regex(/^[A-Za-z0-9_][A-Za-z0-9_.@+-]{0,63}$/, expects('slurm-name'));
const words = z.string().regex(/^[A-Za-z0-9_][A-Za-z0-9_.@+,-]{0,255}$/, expects('slurm-name'));
/** Free text on one line. */
const text = (longest: number): z.ZodString =>
  z
    .string()
    .min(1)
    .max(longest)
    .regex(/^[^\x00-\x1f\x7f-\x9f\u2028\u2029]*$/, expects('one-line'));

export const jobPhases = ['waiting', 'running', 'ended'] as const;
export type JobPhase = (typeof jobPhases)[number];

/** Of ended jobs. */
export const mostDays = 366;

export const jobFilterSchema = z.strictObject({
  /** null: all phases. */
  phase: z.enum(jobPhases).nullable(),
  /** null: the jobs of everybody, which only operators may ask for. */
  user: z
    .string()
    .regex(/^[a-z_][a-z0-9_-]{0,31}$/)
    .nullable(),
  partition: word.nullable(),
  /** Part of the name, case ignored. */
  name: z.string().max(256).nullable(),
  /** Ended jobs no older than this many days. */
  days: z.int().min(1).max(mostDays),
  offset: z.int().min(0).max(10_000_000),
  limit: z.int().min(1).max(500),
});
export type JobFilter = z.output<typeof jobFilterSchema>;

const absolutePath = z
  .string()
  .max(4096)
  .regex(/^\/[^\x00-\x1f\x7f]*$/, expects('path'));

export const submitOptionsSchema = z.strictObject({
  name: text(256).optional(),
  partition: words.optional(),
  account: word.optional(),
  qos: word.optional(),
  reservation: word.optional(),
  nodes: z
    .string()
    .regex(/^\d{1,6}(-\d{1,6})?$/, expects('nodes'))
    .optional(),
  tasks: z.int().min(1).max(1_000_000).optional(),
  cpusPerTask: z.int().min(1).max(100_000).optional(),
  memory: z
    .string()
    .overwrite(memoryWord)
    .regex(/^\d{1,9}[KMGT]?$/, expects('memory'))
    .optional(),
  gpus: z.int().min(1).max(100_000).optional(),
  /** `minutes`, `h:mm:ss`, `d-hh:mm:ss`, as sbatch(1) takes it; `1h`, `30m` as people type it. */
  timeLimit: z
    .string()
    .overwrite(timeWord)
    .regex(/^(\d{1,9}|\d{1,7}:\d{2}(:\d{2})?|\d{1,5}-\d{1,2}(:\d{2}){0,2})$/, expects('time-limit'))
    .optional(),
  array: z
    .string()
    .regex(/^[\d,:%-]{1,256}$/, expects('array'))
    .optional(),
  dependency: z
    .string()
    .regex(/^[a-z]+:[\d_:,a-z?]{1,256}$|^singleton$/, expects('dependency'))
    .optional(),
  begin: z
    .string()
    .regex(
      /^(now(\+\d{1,6}(seconds|minutes|hours|days|weeks)?)?|\d{4}-\d{2}-\d{2}(T\d{2}:\d{2}(:\d{2})?)?)$/,
      expects('begin'),
    )
    .optional(),
  /** `ansys:2,abaqus` */
  licenses: z
    .string()
    .regex(/^\w[\w.@:,-]{0,255}$/, expects('slurm-name'))
    .optional(),
  constraint: z
    .string()
    .regex(/^[\w.,&|*()[\]-]{1,256}$/, expects('slurm-name'))
    .optional(),
  hold: z.boolean().optional(),
  exclusive: z.boolean().optional(),
  comment: text(256).optional(),
  /** Where the job works; the user's first folder where it is left out. */
  workDir: absolutePath.optional(),
  /** May hold the patterns of sbatch(1), for example `%j`. */
  output: absolutePath.optional(),
  error: absolutePath.optional(),
});
/** Slurm lets an owner shorten the time, and move a job that waits. */
export const limitSchema = submitOptionsSchema.pick({timeLimit: true, partition: true});
export type SubmitOptions = z.output<typeof submitOptionsSchema>;

/** What slurmctld takes by default (slurm.conf manual, max_script_size). */
export const longestScriptBytes = 4 * 1024 * 1024;

export const jobSchema = z.object({
  /** As squeue writes it: `123`, `123_7`, `123_[1-9]`. */
  id: z.string(),
  name: z.string(),
  user: z.string(),
  account: z.string().nullable(),
  partition: z.string().nullable(),
  qos: z.string().nullable(),
  /** Slurm's own word: PENDING, RUNNING, COMPLETED, FAILED, CANCELLED … */
  state: z.string(),
  phase: z.enum(jobPhases),
  /** Why it waits; null otherwise. */
  reason: z.string().nullable(),
  nodes: z.number().nullable(),
  cpus: z.number().nullable(),
  memory: z.string().nullable(),
  nodeList: z.string().nullable(),
  timeLimitSeconds: z.number().nullable(),
  elapsedSeconds: z.number().nullable(),
  submittedAt: z.string().nullable(),
  /** Of a waiting job: when the scheduler expects to start it, where it knows. */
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
