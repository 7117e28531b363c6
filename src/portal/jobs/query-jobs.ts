// Queries Slurm for jobs as the current process user, and merges the results of slurmctld and the accounting.

import type {Job} from '../../base/core/job.ts';
import {readEndedJobs} from '../../base/core/slurm/accounting.ts';
import {findJob, newestFirst} from '../../base/core/slurm/jobs.ts';
import {type QueuedJobs, type QueueQuery, readQueue} from '../../base/core/slurm/queue.ts';
import {queryRows} from '../../base/core/slurm/rows.ts';
import {parseJobId} from '../../base/core/slurm-job.ts';
import {type Usage, usageByUser} from '../../base/core/slurm-usage.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {ActiveAndEnded, CachedEnded, EndedJobs} from './ended-jobs-cache.ts';
import type {JobFilter} from './job.ts';
import {runnerOf, type SlurmRun} from './run-slurm.ts';

export function queryActiveJobs(run: SlurmRun, only: QueueQuery): Promise<QueuedJobs> {
  return readQueue(runnerOf(run), only);
}

/**
 * Queries finished jobs. If the output is too large it retries with fewer days, because sacct prints the oldest first.
 */
async function queryEndedDays(run: SlurmRun, {user, partition, days: wanted}: JobFilter): Promise<EndedJobs> {
  let days = wanted;
  for (;;) {
    try {
      return {jobs: await readEndedJobs(runnerOf(run), {user, partition, days}), days};
    } catch (thrown) {
      if (days === 1 || !(thrown instanceof WebRefusal) || thrown.refusal !== 'slurm-unreadable') throw thrown;
      days = Math.ceil(days / 4);
    }
  }
}

export async function queryUsage(run: SlurmRun): Promise<readonly Usage[]> {
  const {rows} = await queryRows(runnerOf(run), {
    program: 'squeue',
    args: ['--all', '--states=RUNNING'],
    columns: ['UserName', 'tres-alloc'],
    map: (row) => ({user: row.UserName, tres: row['tres-alloc']}),
  });
  return usageByUser(rows);
}

export type JobPage = {
  readonly jobs: readonly Job[];
  readonly total: number;
  /**
   * With `accounting`, sacct failed and the list has only the jobs known to slurmctld. With `queue`, the squeue output
   * was truncated and the oldest jobs are missing.
   */
  readonly missing: 'accounting' | 'queue' | null;
  /** How far back the finished jobs reach. It is less than requested if there were too many. */
  readonly days: number;
};

export type ListDeps = {
  readonly run: SlurmRun;
  readonly kept: CachedEnded;
  /** Supplies the active jobs for the filter's user and partition. The default is to run squeue. */
  readonly active?: () => Promise<QueuedJobs>;
};

/** Returns one page of jobs, newest first. For a job known to both sources, slurmctld's data wins. */
export async function listJobs(filter: JobFilter, given: ListDeps): Promise<JobPage> {
  const {run, kept} = given;
  let isCut = false;
  const listed = async (): Promise<readonly Job[]> => {
    const seen = await (given.active?.() ?? queryActiveJobs(run, {user: filter.user, partition: filter.partition}));
    isCut = seen.isCut;
    return seen.jobs;
  };
  const wantsEnded = filter.phase === null || filter.phase === 'ended';
  const none: EndedJobs = {jobs: [], days: filter.days};
  const [queued, ended] = wantsEnded ? await queryActiveAndEnded(run, filter, kept, listed) : [await listed(), none];
  const active = withoutCancelledArrays(queued, ended?.jobs ?? []);
  const onlyEnded = new Set(ended?.jobs.map((job) => job.id));
  for (const job of active) onlyEnded.delete(job.id);
  const others = (ended?.jobs ?? []).filter((job) => onlyEnded.has(job.id));
  const all = newestFirst([...active, ...others].filter((job) => matchesFilter(job, filter)));
  return {
    jobs: all.slice(filter.offset, filter.offset + filter.limit),
    total: all.length,
    missing: ended === null ? 'accounting' : isCut ? 'queue' : null,
    days: ended?.days ?? filter.days,
  };
}

/** squeue names the cancelled pending tasks of an array `7`, and sacct names them `7_[1-20]`. The latter says more. */
function withoutCancelledArrays(queued: readonly Job[], ended: readonly Job[]): readonly Job[] {
  const arrays = new Set(ended.flatMap(({id}) => /^(\d+)_\[/.exec(id)?.[1] ?? []));
  return arrays.size === 0 ? queued : queued.filter(({id, phase}) => phase !== 'ended' || !arrays.has(id));
}

/** Runs squeue, and sacct if the cache requires it. */
function queryActiveAndEnded(
  run: SlurmRun,
  filter: JobFilter,
  cached: CachedEnded,
  active: () => Promise<readonly Job[]>,
): Promise<ActiveAndEnded> {
  const ended = (asker: SlurmRun) => queryEndedDays(asker, filter).catch(onlyIfAccounting);
  return cached.ask(JSON.stringify([filter.user, filter.partition, filter.days]), {
    active,
    ended: () => ended(run),
    // A background refresh outlives the request. The command has its own timeout.
    renewed: () => ended({...run, signal: new AbortController().signal}),
  });
}

/** Active jobs are still listed while slurmdbd is down. The page reports that finished jobs are missing. */
function onlyIfAccounting(thrown: unknown): null {
  if (thrown instanceof WebRefusal && thrown.status >= 422) return null;
  throw thrown;
}

function matchesFilter(job: Job, filter: JobFilter): boolean {
  if (filter.phase !== null && job.phase !== filter.phase) return false;
  return filter.name === null || job.name.toLowerCase().includes(filter.name.toLowerCase());
}

/** Finds a job by any form of its ID, or throws `job-unknown`. */
export async function queryJob(run: SlurmRun, id: string): Promise<Job> {
  const requested = parseJobId(id);
  const found = requested && (await findJob(runnerOf(run), requested));
  if (found === null) throw new WebRefusal('job-unknown', {id});
  return found;
}

/** Like `queryJob`, but throws `job-foreign` for another account's job. */
export async function queryOwnJob(run: SlurmRun, id: string): Promise<Job> {
  const job = await queryJob(run, id);
  if (job.user !== run.account.name) throw new WebRefusal('job-foreign', {id});
  return job;
}
