// The API for the free resources of the partitions, and for the user's disk usage.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {maybe, object, string, timestamp} from './schema.ts';

const amount = object({free: z.number(), total: z.number()});

const partitionCapacity = object({
  name: string,
  isDefault: z.boolean(),
  up: z.boolean(),
  cpus: amount,
  gpus: amount,
  /** Null if Slurm hides other users' jobs. */
  wait: maybe(object({jobsAhead: z.number(), seconds: maybe(z.number()), isPartial: z.boolean()})),
});

const diskUsage = object({
  path: string,
  bytes: z.number(),
  entries: z.number(),
  /** The reason why `bytes` and `entries` are only lower bounds, or null. */
  incomplete: maybe(string),
  quotaBytes: z.optional(z.number()),
  volume: object({freeBytes: z.number(), totalBytes: z.number()}),
  measuredAt: timestamp,
});

export type PartitionCapacity = z.infer<typeof partitionCapacity>;
export type DiskUsage = z.infer<typeof diskUsage>;

export function getCapacity(): ApiRequest<readonly PartitionCapacity[]> {
  return {path: '/api/jobs/capacity', whenChanged: '?fresh=true', schema: z.array(partitionCapacity), seconds: 30};
}

export function getDiskUsage(): ApiRequest<DiskUsage> {
  return {path: '/api/files/usage', schema: diskUsage, seconds: 45};
}
