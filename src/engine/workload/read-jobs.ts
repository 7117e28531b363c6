// Reads lists of jobs from slurmctld and from the accounting.

import type {Job} from '../../base/core/job.ts';
import {activeJobsArgs, isPurgedJob, readActiveJobs} from './active-jobs.ts';
import {type EndedQuery, runSupportedSacct} from './ended-jobs.ts';
import {makeMark} from './marked-rows.ts';
import type {SlurmClient} from './slurm-client.ts';

/** The jobs that slurmctld knows, newest first. It keeps finished jobs for MinJobAge. */
export async function readQueue(
  slurm: SlurmClient,
  only: Parameters<typeof activeJobsArgs>[1],
): Promise<readonly Job[]> {
  const mark = makeMark();
  const output = await slurm.attempt('squeue', activeJobsArgs(mark, only));
  if (output.exitCode === 0) return newestFirst(readActiveJobs(output.stdout, mark));
  if (isPurgedJob(output.stderr)) return [];
  throw slurm.failure('squeue', output);
}

/** The finished jobs in the accounting, newest first. */
export async function readFinishedJobs(slurm: SlurmClient, only: EndedQuery): Promise<readonly Job[]> {
  const installation = `${slurm.source.config.cluster.name} ${slurm.host}`;
  const {output, parse} = await runSupportedSacct(installation, only, (args) => slurm.attempt('sacct', args));
  if (output.exitCode !== 0) throw slurm.failure('sacct', output);
  return newestFirst(parse());
}

/** Slurm keeps whole seconds, so the ID orders the jobs of one second. The tasks of an array keep Slurm's order. */
function newestFirst(jobs: readonly Job[]): readonly Job[] {
  return jobs.toSorted((a, b) => {
    if (a.submittedAt === b.submittedAt) return Number.parseInt(b.id, 10) - Number.parseInt(a.id, 10);
    return (a.submittedAt ?? '') < (b.submittedAt ?? '') ? 1 : -1;
  });
}
