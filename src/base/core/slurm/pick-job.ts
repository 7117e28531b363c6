// Selects the rows of squeue or sacct that a job ID stands for.

import type {Job} from '../job.ts';
import {belongsTo, parseJobId, type SlurmJobId} from '../slurm-job.ts';

/** For a whole array or heterogeneous job, this prefers a pending part, then a running one. */
export function pickJob(jobs: readonly Job[], requested: SlurmJobId): Job | null {
  const meant = jobsOf(jobs, requested);
  const same = meant.find(({id}) => isSame(parseJobId(id), requested));
  const phases = ['waiting', 'running', 'ended'] as const;
  return (
    same ?? phases.map((phase) => meant.find((job) => job.phase === phase)).find((job) => job !== undefined) ?? null
  );
}

/** Selects the rows that belong to an ID. Rows do not show a SLUID, so for one every returned row matches. */
export function jobsOf(jobs: readonly Job[], requested: SlurmJobId): readonly Job[] {
  if (requested.job.startsWith('s')) return jobs;
  return jobs.filter(({id}) => {
    const row = parseJobId(id);
    return row !== null && belongsTo(row, requested);
  });
}

function isSame(row: SlurmJobId | null, requested: SlurmJobId): boolean {
  return row !== null && JSON.stringify(row.part) === JSON.stringify(requested.part);
}
