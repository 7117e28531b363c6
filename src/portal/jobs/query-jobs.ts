// Queries Slurm for jobs as the current process user, and merges the results of slurmctld and the accounting.

import type {Job} from '../../base/core/job.ts';
import {probeUser} from '../../base/core/probe-user.ts';
import {readEndedJobs, readSubmitLine} from '../../base/core/slurm/accounting.ts';
import {arrayIdOf, summarizeArray} from '../../base/core/slurm/arrays.ts';
import {isFailure} from '../../base/core/slurm/failure-cause.ts';
import {type FindOptions, findJob, newestFirst, readScript, recordedId} from '../../base/core/slurm/jobs.ts';
import {type QueuedJobs, type QueueQuery, readQueue} from '../../base/core/slurm/queue.ts';
import {queryRows} from '../../base/core/slurm/rows.ts';
import {belongsTo, parseJobId} from '../../base/core/slurm-job.ts';
import {type Usage, usageByUser} from '../../base/core/slurm-usage.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {ActiveAndEnded, CachedEnded, EndedJobs} from './ended-jobs-cache.ts';
import type {JobFilter} from './job.ts';
import {draftOf, type JobDraft} from './job-draft.ts';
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
      const jobs = await readEndedJobs(runnerOf(run), {user, partition, days});
      return {jobs: jobs.filter((job) => job.user !== probeUser.name || user === probeUser.name), days};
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
  const onlyActive = filter.phase === null || filter.phase === 'ended' ? null : await listed();
  // The counts of an active array include its finished tasks.
  const hasArray = filter.groupArrays === true && onlyActive?.some(({taskList}) => taskList !== null) === true;
  const none: EndedJobs = {jobs: [], days: filter.days};
  const [queued, ended] =
    onlyActive === null || hasArray
      ? await queryActiveAndEnded(run, filter, kept, async () => onlyActive ?? listed())
      : [onlyActive, none];
  const active = withoutCancelledArrays(queued, ended?.jobs ?? []);
  const onlyEnded = new Set(ended?.jobs.map((job) => job.id));
  for (const job of active) onlyEnded.delete(job.id);
  const others = (ended?.jobs ?? []).filter((job) => onlyEnded.has(job.id));
  const rows = [...others, ...active];
  const jobs = filter.groupArrays === true ? await withWholeArrays(run, rows, ended?.days ?? null) : rows;
  const all = newestFirst(jobs.filter((job) => matchesFilter(job, filter)));
  return {
    jobs: all.slice(filter.offset, filter.offset + filter.limit),
    total: all.length,
    missing: ended === null ? 'accounting' : isCut ? 'queue' : null,
    days: ended?.days ?? filter.days,
  };
}

/** A command line can hold the IDs of this many arrays. */
const maxArraysPerQuery = 5000;

/**
 * Replaces the tasks of each array with one job. The rows have the finished tasks of the last `days` days, so the
 * accounting is asked for the arrays that are older. `days` is null if it is unreachable.
 */
async function withWholeArrays(run: SlurmRun, rows: readonly Job[], days: number | null): Promise<readonly Job[]> {
  const arrays = Map.groupBy(rows, arrayIdOf);
  const since = new Date(Date.now() - (days ?? 0) * 86_400_000).toISOString();
  const isOlder = ({submittedAt}: Job): boolean => days === null || (submittedAt ?? '') < since;
  const older = new Set([...arrays].flatMap(([id, tasks]) => (id !== null && tasks.some(isOlder) ? [id] : [])));
  const earlier =
    days !== null && older.size > 0 && older.size <= maxArraysPerQuery
      ? await readEndedJobs(runnerOf(run), {job: [...older].join(',')}).catch(onlyIfAccounting)
      : null;
  const earlierTasks = Map.groupBy(earlier ?? [], arrayIdOf);
  return [...arrays].flatMap(([id, tasks]) =>
    id === null
      ? tasks.filter((job) => !arrays.has(job.id))
      : (summarizeArray([...(earlierTasks.get(id) ?? []), ...tasks], older.has(id) && earlier === null) ?? []),
  );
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
  const states = job.array?.outcomes ?? [job];
  if (filter.onlyFailed === true && !states.some(({state}) => isFailure(state))) return false;
  if (filter.name === null || job.name.toLowerCase().includes(filter.name.toLowerCase())) return true;
  const [row, wanted] = [parseJobId(job.id), parseJobId(filter.name.trim())];
  return row !== null && wanted !== null && belongsTo(row, wanted);
}

/** Finds a job by any form of its ID, or throws `job-unknown`. */
export async function queryJob(run: SlurmRun, id: string, options?: FindOptions): Promise<Job> {
  const requested = parseJobId(id);
  const found = requested && (await findJob(runnerOf(run), requested, options));
  if (found === null) throw new WebRefusal('job-unknown', {id});
  return found;
}

/** Like `queryJob`, but throws `job-foreign` for another account's job. */
export async function queryOwnJob(run: SlurmRun, id: string, options?: FindOptions): Promise<Job> {
  const job = await queryJob(run, id, options);
  if (job.user !== run.account.name) throw new WebRefusal('job-foreign', {id});
  return job;
}

/** Throws `script-gone`. */
export async function queryScript(run: SlurmRun, job: Job): Promise<string> {
  const script = await readScript(runnerOf(run), job);
  if (script === null) throw new WebRefusal('script-gone', {id: job.id});
  return script;
}

/** Throws `script-gone`, or `no-failed-tasks` if only those are wanted and the list of them may be incomplete or empty. */
export async function queryDraft(run: SlurmRun, job: Job, home: string, onlyFailed = false): Promise<JobDraft> {
  const [script, line] = await Promise.all([queryScript(run, job), readSubmitLine(runnerOf(run), recordedId(job))]);
  const hasFailedTasks = job.array?.isPartial === false && job.array.outcomes.some(({state}) => isFailure(state));
  if (onlyFailed && !hasFailedTasks) throw new WebRefusal('no-failed-tasks', {id: job.id});
  return draftOf({job, line, script, home}, onlyFailed);
}
