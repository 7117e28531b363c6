// The API schema of a partition.

import * as z from 'zod';

/** A partition as reported by sinfo, for the submit form. */
export const partitionSchema = z.object({
  name: z.string(),
  isDefault: z.boolean(),
  up: z.boolean(),
  timeLimitSeconds: z.number().nullable(),
  nodes: z.object({allocated: z.number(), idle: z.number(), other: z.number(), total: z.number()}),
  cpus: z.object({allocated: z.number(), idle: z.number(), other: z.number(), total: z.number()}),
});
export type Partition = z.output<typeof partitionSchema>;
