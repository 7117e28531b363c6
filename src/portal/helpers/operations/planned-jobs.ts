// Looks up the jobs that a plan names, so that the operator sees whose they are before confirming it.

import {mapConcurrently} from '../../../base/core/concurrency.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {EvidenceTable} from '../../../base/core/plan.ts';
import {readQueue} from '../../../base/core/slurm/queue.ts';
import type {SlurmRunner} from '../../../base/core/slurm/runner.ts';
import {jobToQuery, parseJobId} from '../../../base/core/slurm-job.ts';
import {t} from '../../../base/text/phrases.ts';

/** Throws `refused` if none of the jobs is left. Only `requeue` applies to a finished job that Slurm still knows. */
export async function plannedJobs(slurm: SlurmRunner, ids: readonly string[], mode: unknown): Promise<EvidenceTable> {
  const lookUp = async (id: string) => {
    const parsed = parseJobId(id);
    const jobs = parsed === null ? [] : (await readQueue(slurm, {job: jobToQuery(parsed)})).jobs;
    return {id, job: jobs.find(({phase}) => phase !== 'ended' || mode === 'requeue')};
  };
  const found = await mapConcurrently(ids, lookUp, 4);
  const gone = t('finished or unknown');
  if (found.every(({job}) => job === undefined))
    throw new HpchaError({
      code: 'refused',
      where: 'slurm-job',
      what: t('job {job}: {state}', {job: ids.join(', '), state: gone}),
    });
  return {
    head: [t('job ID'), t('owner'), t('job name'), t('state')],
    rows: found.map(({id, job}) => [id, job?.user ?? '', job?.name ?? '', job?.state ?? gone]),
  };
}
