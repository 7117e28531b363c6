// Answers one query of a page or a command for daily work.

import {HpchaError} from '../../base/core/error.ts';
import {readEndedJobs} from '../../base/core/slurm/accounting.ts';
import {newestFirst} from '../../base/core/slurm/jobs.ts';
import {readNodes} from '../../base/core/slurm/nodes.ts';
import {readQueue} from '../../base/core/slurm/queue.ts';
import type {WorkloadData, WorkloadQuery} from '../../base/core/workload.ts';
import {t} from '../../base/text/phrases.ts';
import {readJobDetail} from './read-job-detail.ts';
import {readTable} from './read-tables.ts';
import {onAnyController, type SlurmClient, type WorkloadSource} from './slurm-client.ts';

export function readWorkload<Query extends WorkloadQuery>(
  source: WorkloadSource,
  query: Query,
  signal: AbortSignal,
): Promise<WorkloadData<Query>>;
export async function readWorkload(
  source: WorkloadSource,
  query: WorkloadQuery,
  signal: AbortSignal,
): Promise<WorkloadData> {
  const needsAccounting =
    (query.kind === 'jobs' && query.days !== null) ||
    (query.kind === 'table' && (query.topic === 'qos' || query.topic === 'fairshare'));
  if (needsAccounting && !source.config.slurm.accounting)
    throw new HpchaError({
      code: 'config',
      where: 'slurm',
      what: t('this needs the accounting, but slurm.accounting is off'),
    });
  return onAnyController(source, signal, (slurm) => answer(slurm, query));
}

async function answer(slurm: SlurmClient, query: WorkloadQuery): Promise<WorkloadData> {
  switch (query.kind) {
    case 'jobs': {
      const {days, user = null} = query;
      const jobs = days === null ? (await readQueue(slurm, {user})).jobs : await readEndedJobs(slurm, {days, user});
      return {kind: 'jobs', jobs: newestFirst(jobs)};
    }
    case 'job':
      return {kind: 'job', detail: await readJobDetail(slurm, query.id)};
    case 'nodes':
      return {kind: 'nodes', nodes: await readNodes(slurm)};
    case 'table':
      return {kind: 'table', table: await readTable(slurm, query.topic)};
  }
}
