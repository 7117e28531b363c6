// Counts jobs by state, for each user and for the cluster.

import * as z from 'zod';
import type {JobPhase} from '../../base/core/job.ts';
import {phaseOf} from '../../base/core/slurm/values.ts';
import {readMarkedRows} from '../../engine/workload/marked-rows.ts';

const countsSchema = z.object({waiting: z.number(), running: z.number(), ended: z.number()});

export const statisticsSchema = z.object({
  /** The caller's jobs. `ended` counts those that slurmctld still remembers (MinJobAge). */
  mine: countsSchema,
  cluster: countsSchema,
  /** The CPUs of running jobs, for the caller and for the cluster. */
  cpus: z.object({mine: z.number(), cluster: z.number()}),
  byState: z.record(z.string(), z.number()),
});
export type JobStatistics = z.output<typeof statisticsSchema>;

const countedColumns = ['UserName', 'State', 'NumCPUs'] as const;

/** Builds the squeue arguments. Pending arrays are expanded so that each task is counted. */
export function statisticsArgs(mark: string): readonly string[] {
  const format = countedColumns.map((column) => `${column}:${mark}`).join(',');
  return ['--noheader', '--all', '--states=all', '--array', `--Format=${format}`];
}

type Counts = Record<JobPhase, number> & {cpus: number};

/** Counts for the cluster and for each user, so that one squeue call serves all callers. */
export type JobCounts = {
  readonly cluster: Readonly<Counts>;
  readonly users: ReadonlyMap<string, Readonly<Counts>>;
  readonly byState: Readonly<Record<string, number>>;
};

const zeroCounts = (): Counts => ({waiting: 0, running: 0, ended: 0, cpus: 0});

export function countJobs(output: string, mark: string): JobCounts {
  const cluster = zeroCounts();
  const users = new Map<string, Counts>();
  const byState: Record<string, number> = {};
  for (const row of readMarkedRows(output, {mark, columns: countedColumns.length, command: 'squeue'})) {
    const [owner = '', state = '', count = ''] = row.map((word) => word.trim());
    const own = users.get(owner) ?? zeroCounts();
    users.set(owner, own);
    byState[state] = (byState[state] ?? 0) + 1;
    for (const counts of [cluster, own]) {
      counts[phaseOf(state)] += 1;
      if (state === 'RUNNING') counts.cpus += Number(count) || 0;
    }
  }
  return {cluster, users, byState};
}

export function statisticsOf({cluster, users, byState}: JobCounts, user: string | null): JobStatistics {
  const {cpus: allCpus, ...all} = cluster;
  const {cpus, ...mine} = (user === null ? undefined : users.get(user)) ?? zeroCounts();
  return {mine, cluster: all, cpus: {mine: cpus, cluster: allCpus}, byState: {...byState}};
}
