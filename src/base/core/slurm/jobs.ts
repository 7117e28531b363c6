// Finds a job and its script in slurmctld or, once slurmctld has purged the job, in the accounting.

import type {Job} from '../job.ts';
import {jobToQuery, parseJobId, type SlurmJobId} from '../slurm-job.ts';
import {readEndedJobs} from './accounting.ts';
import {pickJob} from './pick-job.ts';
import {readQueue} from './queue.ts';
import type {SlurmOptions, SlurmOutput, SlurmRunner} from './runner.ts';

export async function findJob(slurm: SlurmRunner, requested: SlurmJobId, hasAccounting = true): Promise<Job | null> {
  const job = jobToQuery(requested);
  const queued = pickJob((await readQueue(slurm, {job})).jobs, requested);
  return queued ?? (hasAccounting ? pickJob(await readEndedJobs(slurm, {job}), requested) : null);
}

/**
 * Null if Slurm no longer has the script. The accounting has it only with AccountingStoreFlags=job_script. The text is
 * not sanitised.
 */
export async function readScript(slurm: SlurmRunner, job: Job, options?: SlurmOptions): Promise<string | null> {
  const id = parseJobId(job.id)?.job ?? job.id;
  const scriptIn = ({stdout}: SlurmOutput) => /^#!.*/ms.exec(stdout)?.[0];
  const current = await slurm.attempt('scontrol', ['write', 'batch_script', id, '-'], options);
  const script =
    scriptIn(current) ?? scriptIn(await slurm.attempt('sacct', ['--batch-script', `--jobs=${id}`], options));
  if (script === undefined && job.phase !== 'ended') throw slurm.failure('scontrol', current);
  return script ?? null;
}

/** Slurm keeps whole seconds, so the ID orders the jobs of one second. The tasks of an array keep their order. */
export function newestFirst(jobs: readonly Job[]): readonly Job[] {
  return jobs.toSorted((a, b) => {
    if (a.submittedAt === b.submittedAt) return Number.parseInt(b.id, 10) - Number.parseInt(a.id, 10);
    return (a.submittedAt ?? '') < (b.submittedAt ?? '') ? 1 : -1;
  });
}
