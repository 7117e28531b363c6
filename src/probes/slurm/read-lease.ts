// Parses what the supervisor and the state store of a controller publish.

import * as z from 'zod';
import {HpchaError} from '../../base/core/error.ts';
import {type SlurmLeaseFacts, supervisorProblems, supervisorRoles} from '../../base/core/facts/slurm-lease.ts';
import {leasePaths, maxStatusAgeSeconds} from '../../base/core/slurm-lease.ts';
import {t} from '../../base/text/phrases.ts';
import {linesByFile} from '../read-kit.ts';

const published = {format: z.literal(1), uptime: z.number()};
const generation = z.object({
  name: z.string(),
  savedAt: z.int().min(0).max(1e11),
  nextJobId: z.int(),
  isIncomplete: z.literal(true).exactOptional(),
});

const supervisorSchema = z.object({
  ...published,
  role: z.enum(supervisorRoles),
  problem: z.object({kind: z.enum(supervisorProblems), detail: z.string()}).nullable(),
  isDiskHung: z.literal(true).exactOptional(),
  hookFault: z.string().exactOptional(),
});

const storeSchema = z.object({
  ...published,
  votingHosts: z.array(z.string()),
  quorumError: z.string().nullable(),
  leaseHolder: z.string().nullable(),
  head: generation.nullable(),
  replicaError: z.string().nullable(),
  generations: z.array(generation),
  lostJobs: z.array(
    z.object({
      cause: z.enum(['failover', 'restore']),
      at: z.int().min(0).max(1e11),
      host: z.string(),
      directory: z.string(),
      count: z.int(),
      jobs: z.array(z.object({id: z.int(), user: z.string().nullable(), name: z.string().nullable()})),
    }),
  ),
  usesReserve: z.boolean(),
  sharesDisk: z.boolean().exactOptional(),
});

/** Parses the output of `slurmLeaseCommand`. An unparsable status throws; it never counts as an absent one. */
export function parseLeaseStatus(text: string, where: string): SlurmLeaseFacts {
  const files = linesByFile(text);
  const unreadable = (path: string, cause?: unknown): HpchaError =>
    new HpchaError({code: 'parse', where, what: t('{path} has unexpected content', {path}), cause});
  const now = Number.parseFloat(files.get('/proc/uptime')?.[0] ?? '');
  if (!Number.isFinite(now)) throw unreadable('/proc/uptime');

  function read<Status extends {format: 1; uptime: number}>(
    path: string,
    schema: z.ZodType<Status>,
  ): {readonly status: Omit<Status, 'format' | 'uptime'>; readonly ageSeconds: number} | null {
    const line = files.get(path)?.[0];
    if (line === undefined) return null;
    try {
      const {format: _format, uptime, ...status} = schema.parse(JSON.parse(line));
      const ageSeconds = Math.max(0, Math.round(now - uptime));
      return ageSeconds > maxStatusAgeSeconds ? null : {status, ageSeconds};
    } catch (cause) {
      throw unreadable(path, cause);
    }
  }

  const supervisor = read(leasePaths.supervisorStatus, supervisorSchema);
  return {
    supervisor: supervisor && {...supervisor.status, ageSeconds: supervisor.ageSeconds},
    store: read(leasePaths.storeStatus, storeSchema)?.status ?? null,
  };
}
