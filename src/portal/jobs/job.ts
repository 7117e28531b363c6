// The API schemas for job IDs, list filters and submit options. The routes and the helper validate with the same
// schemas.

import * as z from 'zod';
import {jobPhases} from '../../base/core/job.ts';
import {requestedSeconds} from '../../base/core/slurm/values.ts';
import {slurmNamePattern} from '../../base/core/slurm-conf.ts';
import {parseJobId} from '../../base/core/slurm-job.ts';
import {toSlurmMemory, toSlurmTime} from '../../base/core/slurm-units.ts';
import {unixNamePattern} from '../../base/core/unix-name.ts';
import {expects} from '../../base/text/web/field-rules.ts';

/** Accepts any ID that Slurm prints: `123`, `123_7`, `123_[1-9%2]`, `126+1`, `123.0`. */
export const jobIdSchema = z
  .string()
  .max(500)
  .refine((text) => parseJobId(text) !== null, 'a job ID as printed by squeue');

const word = z.string().regex(slurmNamePattern, expects('slurm-name'));
const words = z.string().regex(/^[A-Za-z0-9_][A-Za-z0-9_.@+,-]{0,255}$/, expects('slurm-name'));
/** A single line of free text. */
const text = (longest: number): z.ZodString =>
  z
    .string()
    .min(1)
    .max(longest)
    .regex(/^[^\x00-\x1f\x7f-\x9f\u2028\u2029]*$/, expects('one-line'));

/** The maximum age of finished jobs in a list. */
export const maxDays = 366;

export const jobFilterSchema = z.strictObject({
  /** Null selects all phases. */
  phase: z.enum(jobPhases).nullable(),
  /** Null selects all users, which requires the operator role. */
  user: z.string().regex(unixNamePattern).nullable(),
  partition: word.nullable(),
  /** Lists an array as one job. */
  groupArrays: z.boolean().optional(),
  /** Selects the jobs that failed, and the arrays with a failed task. */
  onlyFailed: z.boolean().optional(),
  /** A case-insensitive substring of the name, or an ID. */
  name: z.string().max(256).nullable(),
  /** The maximum age of finished jobs, in days. */
  days: z.int().min(1).max(maxDays),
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
    .overwrite(toSlurmMemory)
    .regex(/^\d{1,9}[KMGT]?$/, expects('memory'))
    .optional(),
  gpus: z.int().min(1).max(100_000).optional(),
  /** Accepts the sbatch(1) forms `minutes`, `h:mm:ss` and `d-hh:mm:ss`, and also `1h` or `30m`. */
  timeLimit: z
    .string()
    .overwrite(toSlurmTime)
    .regex(/^(\d{1,9}|\d{1,7}:\d{2}(:\d{2})?|\d{1,5}-\d{1,2}(:\d{2}){0,2})$/, expects('time-limit'))
    .optional(),
  array: z
    .string()
    .regex(/^[\d,:%-]{1,50000}$/, expects('array'))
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
  /** For example `ansys:2,abaqus`. */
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
  /** The working directory. It defaults to the user's first root. */
  workDir: absolutePath.optional(),
  /** This may contain the filename patterns of sbatch(1), such as `%j`. */
  output: absolutePath.optional(),
  error: absolutePath.optional(),
});
/** Slurm allows an owner to shorten the time limit and to move a pending job. */
export const limitSchema = submitOptionsSchema.pick({partition: true}).extend({
  /** Zero means no limit to sbatch, but to scontrol it means a limit that has expired. */
  timeLimit: submitOptionsSchema.shape.timeLimit.refine(
    (limit) => limit === undefined || requestedSeconds(limit) !== 0,
    expects('above-zero'),
  ),
});
export type SubmitOptions = z.output<typeof submitOptionsSchema>;

/** The default limit of slurmctld (max_script_size in slurm.conf). */
export const maxScriptBytes = 4 * 1024 * 1024;
