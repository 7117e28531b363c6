// Which job ID a new slurmctld issues first, so that no ID of a job that was acknowledged and not saved is issued
// again.

import {slurmLines} from '../../core/slurm-conf.ts';

export type JobIdRange = {readonly first: number; readonly max: number; readonly skipped: number};

/** More than slurmctld can accept between two saves. */
export const maxSkippedJobIds = 100_000;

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

/** It wraps around as Slurm does. slurmctld itself steps over the IDs of jobs that it still has. */
export function skipJobIds(nextJobId: number, {first, max, skipped}: JobIdRange): number {
  return first + ((Math.max(nextJobId, first) - first + skipped) % (max - first));
}
