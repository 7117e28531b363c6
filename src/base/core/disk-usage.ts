// The quotas of the users' and groups' directories, and what the controllers record about their usage.

import * as z from 'zod';
import {jsonOrUndefined} from './json.ts';

/** Each controller has its own measurements. Only root can read them. */
export const diskUsageFile = '/var/lib/hpcha/disk-usage.json';

/** The same format with only the directories that need attention, so that a probe can read it every few seconds. */
export const diskWarningsFile = '/var/lib/hpcha/disk-warnings.json';

export const diskSettingsFile = '/usr/local/lib/hpcha/disk-usage.json';

/** Bytes, or null for no limit. */
const limit = z.number().nullable();
const kind = z.enum(['user', 'group']);

export const quotasSchema = z.object({
  schema: z.literal(1),
  default: limit,
  users: z.record(z.string(), limit),
  groups: z.record(z.string(), limit),
});
export type Quotas = z.output<typeof quotasSchema>;

export const diskSettingsSchema = z.object({
  /** Each directory in a place belongs to the user or group of its name. */
  places: z.array(
    z.object({
      kind,
      path: z.string(),
      /** Where this controller reads it, which is its own brick for a path on the volume. */
      source: z.string(),
      /** With this, GlusterFS keeps the totals and enforces the limits. Otherwise `du` runs. */
      volume: z.object({name: z.string(), path: z.string()}).optional(),
    }),
  ),
  /** A path is that of a file on the volume, so that a controller which missed a change cannot undo it. */
  quotas: z.union([quotasSchema, z.string()]).nullable(),
});
export type DiskSettings = z.output<typeof diskSettingsSchema>;
export type Place = DiskSettings['places'][number];

const directorySchema = z.object({
  kind,
  name: z.string(),
  path: z.string(),
  /** Null if the directory could not be measured. */
  bytes: z.number().nullable(),
  /** The files, directories and links below it. */
  entries: z.number().nullable(),
  quotaBytes: limit,
  /** The limit that GlusterFS has. It is absent if the file system enforces none. */
  enforcedBytes: limit.optional(),
  measuredAt: z.number(),
  /** How long `du` took. */
  walkMs: z.number().optional(),
});
export type DirectoryUsage = z.output<typeof directorySchema>;

const recordSchema = z.object({
  schema: z.literal(1),
  at: z.number(),
  directories: z.array(directorySchema),
  /** The errors of the last measurement, as the failed programs printed them. */
  errors: z.array(z.string()),
});
export type UsageRecord = z.output<typeof recordSchema>;

/** Returns undefined for a text that is damaged or has the format of a later version. */
export function parseUsageRecord(text: string): UsageRecord | undefined {
  return recordSchema.safeParse(jsonOrUndefined(text)).data;
}
