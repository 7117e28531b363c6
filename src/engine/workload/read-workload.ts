// Answers one query of a page or a command for daily work.

import {HpchaError} from '../../base/core/error.ts';
import {readEndedJobs} from '../../base/core/slurm/accounting.ts';
import {newestFirst} from '../../base/core/slurm/jobs.ts';
import {readNodes} from '../../base/core/slurm/nodes.ts';
import {readQueue} from '../../base/core/slurm/queue.ts';
import type {WorkloadData, WorkloadQuery} from '../../base/core/workload.ts';
import {isTableTopic} from '../../base/text/table-pages.ts';
import {readJobDetail} from './read-job-detail.ts';
import {onAnyController, requireAccounting, type SlurmClient, type WorkloadSource} from './slurm-client.ts';
import {tableReaders} from './table-readers.ts';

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
  if (query.kind === 'table') {
    if (!isTableTopic(query.topic)) throw new HpchaError({code: 'bug', where: 'table', what: query.topic});
    return {kind: 'table', table: await tableReaders[query.topic](source, signal)};
  }
  if (query.kind === 'jobs' && query.days !== null) requireAccounting(source);
  return onAnyController(source, signal, (slurm) => answer(slurm, query));
}

async function answer(slurm: SlurmClient, query: Exclude<WorkloadQuery, {kind: 'table'}>): Promise<WorkloadData> {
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
  }
}
