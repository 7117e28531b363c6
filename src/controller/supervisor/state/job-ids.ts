// The order of job IDs. Slurm continues with FirstJobId when it reaches MaxJobId, so a newer job can have a lower ID.

import {slurmLines} from '../../../base/core/slurm-conf.ts';

export type JobIdRange = {readonly first: number; readonly max: number; readonly skipped: number};

/** More than slurmctld can accept between two saves. */
const maxSkippedJobIds = 100_000;

/**
 * slurmctld holds at most MaxJobCount jobs, so it cannot issue more IDs than that between two saves. The defaults are
 * Slurm's.
 */
export function jobIdRangeOf(slurmConf: string): JobIdRange {
  const settings = new Map(
    slurmLines(slurmConf).flatMap((line) => line.map(([key, value]) => [key.toLowerCase(), value])),
  );
  const setting = (key: string, fallback: number): number => Number(settings.get(key)) || fallback;
  return {
    first: setting('firstjobid', 1),
    max: setting('maxjobid', 0x03ff0000),
    skipped: Math.min(setting('maxjobcount', 10_000), maxSkippedJobIds),
  };
}

/**
 * The ID that a successor issues first, so that the ID of a job that was acknowledged but not saved is not issued
 * again. slurmctld itself steps over the IDs of jobs that it still has.
 */
export function skipJobIds(nextJobId: number, range: JobIdRange): number {
  return advance(nextJobId, range.skipped, range);
}

/**
 * Whether the job got its ID after the moment when `nextJobId` was the next one. An ID that is far ahead belongs to a
 * job from before the last wrap.
 */
export function isIssuedSince(jobId: number, nextJobId: number, range: JobIdRange): boolean {
  const id = localIdOf(jobId);
  // MaxJobId was raised after the range was read.
  if (id >= range.max) return id >= nextJobId;
  return (
    id >= range.first && distance(nextJobId, id, range) < Math.min(maxSkippedJobIds, (range.max - range.first) / 2)
  );
}

/** The ID after the newest of `ids`, which were all issued since `nextJobId`. */
export function idAfter(ids: readonly number[], nextJobId: number, range: JobIdRange): number {
  const count = ids.reduce((most, id) => Math.max(most, distance(nextJobId, localIdOf(id), range) + 1), 0);
  return advance(nextJobId, count, range);
}

/** The later of two values of the next job ID. Where they are far apart, no wrap is assumed between them. */
export function laterNextId(a: number, b: number, range: JobIdRange): number {
  const [lower, higher] = [Math.min(a, b), Math.max(a, b)];
  return higher < range.max && isIssuedSince(lower, higher, range) ? lower : higher;
}

/** A federation puts the cluster's number above the low 26 bits. The header of job_state counts without it. */
function localIdOf(id: number): number {
  return id & 0x03ffffff;
}

function advance(id: number, count: number, {first, max}: JobIdRange): number {
  return first + ((Math.max(id, first) - first + count) % (max - first));
}

function distance(from: number, to: number, {first, max}: JobIdRange): number {
  const size = max - first;
  return (((to - Math.max(from, first)) % size) + size) % size;
}
