// Estimates how long a new job would wait in each partition, from the start and end times that Slurm has planned.

import * as z from 'zod';
import {queryRows} from '../../base/core/slurm/rows.ts';
import type {SlurmRunner} from '../../base/core/slurm/runner.ts';
import type {FreeResources} from './free-resources.ts';

export const waitSchema = z.object({
  /** The jobs that wait only for resources. The pending tasks of an array count as one job. */
  jobsAhead: z.number(),
  /** Null if Slurm has no estimate. */
  seconds: z.number().nullable(),
  /** Some of the jobs ahead have no planned start yet, so `seconds` does not cover them. */
  isPartial: z.boolean(),
});
export type Wait = z.output<typeof waitSchema>;

/** The times are in seconds since the epoch. */
export type Schedule = {jobsAhead: number; isPartial: boolean; lastStart?: number; firstEnd?: number};

const columns = ['JobArrayID', 'Partition', 'State', 'Reason', 'StartTime', 'EndTime'] as const;

/** A job that is held, or waits for a dependency or a limit, delays no other job. `None` precedes the first pass. */
const competingReasons = new Set(['Priority', 'Resources', 'None']);
/** Slurm plans with one year for a job without a time limit, so a time this far ahead is no estimate. */
const horizonSeconds = 180 * 86_400;

/** Returns the schedule of each partition that has jobs. */
export async function readSchedules(slurm: SlurmRunner, nowSeconds: number): Promise<ReadonlyMap<string, Schedule>> {
  const args = ['--all', '--states=PENDING,RUNNING'];
  const {rows} = await queryRows(slurm, {program: 'squeue', args, columns, map: (row) => ({...row})});
  const schedules = new Map<string, Schedule>();
  const timeOf = (word: string): number | undefined =>
    /^[1-9]\d*$/.test(word) && Number(word) < nowSeconds + horizonSeconds ? Number(word) : undefined;
  for (const {JobArrayID: id, Partition: partitions, State: state, Reason: reason, StartTime, EndTime} of rows) {
    const [startsAt, endsAt] = [timeOf(StartTime), timeOf(EndTime)];
    // A pending job lists every partition that it was submitted to.
    for (const name of partitions.split(',')) {
      const schedule = schedules.get(name) ?? {jobsAhead: 0, isPartial: false};
      schedules.set(name, schedule);
      if (state === 'RUNNING' && endsAt !== undefined)
        schedule.firstEnd = Math.min(schedule.firstEnd ?? endsAt, endsAt);
      if (state !== 'PENDING' || !competingReasons.has(reason)) continue;
      schedule.jobsAhead += 1;
      // The start time of an array is that of its next task.
      schedule.isPartial ||= startsAt === undefined || id.includes('[');
      if (startsAt !== undefined) schedule.lastStart = Math.max(schedule.lastStart ?? startsAt, startsAt);
    }
  }
  return schedules;
}

/** A new job waits for the last job ahead of it to start. Without one, it waits for a free CPU. */
export function expectedWait({up, cpus}: FreeResources, schedule: Schedule | undefined, nowSeconds: number): Wait {
  const {jobsAhead = 0, isPartial = false, lastStart, firstEnd} = schedule ?? {};
  if (!up) return {jobsAhead, seconds: null, isPartial};
  if (jobsAhead === 0 && cpus.free > 0) return {jobsAhead, seconds: 0, isPartial};
  const at = jobsAhead > 0 ? lastStart : firstEnd;
  // A time that has passed means that Slurm is about to act, which is not the same as no wait.
  return {jobsAhead, seconds: at === undefined ? null : Math.max(1, Math.ceil(at - nowSeconds)), isPartial};
}
