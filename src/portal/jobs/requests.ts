// The schemas of the user helper's requests about jobs.

import * as z from 'zod';
import {reportQuerySchema} from '../app/report-query.ts';
import {jobFilterSchema, jobIdSchema, limitSchema, submitOptionsSchema} from './job.ts';

export const jobRequests = [
  z.strictObject({kind: z.literal('submit'), options: submitOptionsSchema}),
  z.strictObject({kind: z.literal('jobs'), filter: jobFilterSchema}),
  z.strictObject({kind: z.literal('job'), id: jobIdSchema}),
  z.strictObject({kind: z.literal('job-script'), id: jobIdSchema}),
  z.strictObject({kind: z.literal('job-usage'), id: jobIdSchema}),
  z.strictObject({kind: z.literal('job-draft'), id: jobIdSchema, onlyFailed: z.boolean()}),
  z.strictObject({kind: z.literal('cancel'), id: jobIdSchema}),
  z.strictObject({kind: z.literal('hold'), id: jobIdSchema}),
  z.strictObject({kind: z.literal('requeue'), id: jobIdSchema}),
  limitSchema.extend({kind: z.literal('limit'), id: jobIdSchema}),
  z.strictObject({kind: z.literal('release'), id: jobIdSchema}),
  z.strictObject({
    kind: z.literal('tail'),
    id: jobIdSchema,
    stream: z.enum(['stdout', 'stderr']),
    bytes: z
      .int()
      .min(1)
      .max(1024 * 1024),
    /** Reads from this offset instead of from the end, which is how a page follows the output. */
    from: z.int().min(0).nullable(),
    /** Keep the cursor movements. */
    motions: z.boolean().default(false),
  }),
  z.strictObject({kind: z.literal('stats')}),
  z.strictObject({kind: z.literal('partitions')}),
  reportQuerySchema.extend({kind: z.literal('report')}),
] as const;

export type JobRequest = z.output<(typeof jobRequests)[number]>;

/** The requests that change nothing and return no content of a file or a script. */
export const quietJobKinds: readonly JobRequest['kind'][] = [
  'jobs',
  'job',
  'job-usage',
  'stats',
  'partitions',
  'report',
];
