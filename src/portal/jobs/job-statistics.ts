// Counts jobs by state, for each user and for the cluster.

import * as z from 'zod';
import type {JobPhase} from '../../base/core/job.ts';
import {queryRows} from '../../base/core/slurm/rows.ts';
import type {SlurmRunner} from '../../base/core/slurm/runner.ts';
import {phaseOf} from '../../base/core/slurm/values.ts';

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

type Counts = Record<JobPhase, number> & {cpus: number};

/** Counts for the cluster and for each user, so that one squeue call serves all callers. */
export type JobCounts = {
  readonly cluster: Readonly<Counts>;
  readonly users: ReadonlyMap<string, Readonly<Counts>>;
  readonly byState: Readonly<Record<string, number>>;
};

const zeroCounts = (): Counts => ({waiting: 0, running: 0, ended: 0, cpus: 0});

/** Pending arrays are expanded, so that each task is counted. */
export async function countJobs(slurm: SlurmRunner): Promise<JobCounts> {
  const {rows} = await queryRows(slurm, {
    program: 'squeue',
    args: ['--all', '--states=all', '--array'],
    columns: ['UserName', 'State', 'NumCPUs'],
    map: (row) => ({owner: row.UserName, state: row.State, count: row.NumCPUs}),
  });
  const cluster = zeroCounts();
  const users = new Map<string, Counts>();
  const byState: Record<string, number> = {};
  for (const {owner, state, count} of rows) {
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
