// The disk usage of a user's directory, as the helper measures it and the Files API returns it.

import * as z from 'zod';

export const diskUsageSchema = z.object({
  path: z.string(),
  /** The allocated bytes, as du(1) counts them. */
  bytes: z.number(),
  /** The files, directories and links below `path`. */
  entries: z.number(),
  /** If this is set, `bytes` and `entries` are only lower bounds. */
  incomplete: z.enum(['too-large', 'unreadable']).nullable(),
  /** It is absent if the directory has no quota. */
  quotaBytes: z.number().optional(),
  /** The file system that all users share. */
  volume: z.object({freeBytes: z.number(), totalBytes: z.number()}),
  measuredAt: z.string(),
});
export type DiskUsage = z.output<typeof diskUsageSchema>;
