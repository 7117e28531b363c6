// Answers one query of a page or a command for daily work.

import {HpchaError} from '../../base/core/error.ts';
import type {Job} from '../../base/core/job.ts';
import {probeJobName} from '../../base/core/probe-user.ts';
import {readEndedJobs} from '../../base/core/slurm/accounting.ts';
import {newestFirst} from '../../base/core/slurm/jobs.ts';
import {readNodes} from '../../base/core/slurm/nodes.ts';
import {readQueue} from '../../base/core/slurm/queue.ts';
import type {WorkloadData, WorkloadQuery} from '../../base/core/workload.ts';
import {isTableTopic} from '../../base/text/table-pages.ts';
import {probeUserName} from '../config/probe-user.ts';
import {readJobDetail} from './read-job-detail.ts';
import {withJobUse, withNodeUse} from './read-live-use.ts';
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
  const data = await onAnyController(source, signal, (slurm) => answer(slurm, query));
  const mode = query.kind === 'job' ? undefined : query.use;
  // A read-only account exists only on the controllers, and its failed logins on the nodes could get it blocked.
  if (mode === undefined || (mode === 'background' && !source.maySudo)) return data;
  if (data.kind === 'jobs') return withJobUse(source, data.jobs, mode, signal);
  return data.kind === 'nodes' ? withNodeUse(source, data.nodes, mode, signal) : data;
}

async function answer(slurm: SlurmClient, query: Exclude<WorkloadQuery, {kind: 'table'}>): Promise<WorkloadData> {
  switch (query.kind) {
    case 'jobs': {
      const {days, user = null} = query;
      const jobs = days === null ? (await readQueue(slurm, {user})).jobs : await readEndedJobs(slurm, {days, user});
      const prober = probeUserName(slurm.source.config);
      const isFinishedProbe = (job: Job): boolean =>
        job.phase === 'ended' && job.name === probeJobName && job.user === prober;
      return {kind: 'jobs', jobs: newestFirst(user === prober ? jobs : jobs.filter((job) => !isFinishedProbe(job)))};
    }
    case 'job':
      return {kind: 'job', detail: await readJobDetail(slurm, query.id)};
    case 'nodes':
      return {kind: 'nodes', nodes: await readNodes(slurm)};
  }
}
