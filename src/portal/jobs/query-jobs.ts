// Queries Slurm for jobs as the current process user, and merges the results of slurmctld and the accounting.

import type {Job} from '../../base/core/job.ts';
import {pickJob} from '../../base/core/slurm/pick-job.ts';
import {jobToQuery, parseJobId} from '../../base/core/slurm-job.ts';
import {type Usage, usageByUser} from '../../base/core/slurm-usage.ts';
import {activeJobsArgs, isPurgedJob, readActiveJobs} from '../../engine/workload/active-jobs.ts';
import {type EndedQuery, runSupportedSacct} from '../../engine/workload/ended-jobs.ts';
import {makeMark, readMarkedRows} from '../../engine/workload/marked-rows.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {ActiveAndEnded, CachedEnded, EndedJobs} from './ended-jobs-cache.ts';
import {readSchedules, type Schedule, scheduleArgs} from './expected-wait.ts';
import {type FreeResources, freeResourcesArgs, readFreeResources} from './free-resources.ts';
import type {JobFilter} from './job.ts';
import {countJobs, type JobCounts, statisticsArgs} from './job-statistics.ts';
import {type NodeState, nodeStateArgs, readNodeStates} from './nodes.ts';
import {type Partition, partitionArgs, readPartitions} from './partitions.ts';
import {runSlurm, type SlurmRun, slurmRefusal, unreadableAsRefusal} from './run-slurm.ts';

/** sacct ignores this range when it is given a job ID. */
const anyDays = 90;

/** `isCut` means that the output was truncated and the oldest jobs are missing. */
export type ActiveJobs = {readonly jobs: readonly Job[]; readonly isCut: boolean};

export async function queryActiveJobs(run: SlurmRun, only: Parameters<typeof activeJobsArgs>[1]): Promise<ActiveJobs> {
  const mark = makeMark();
  const args = activeJobsArgs(mark, only);
  const output = await runSlurm(run, 'squeue', args, {mayBeCut: true});
  const {stdout, isCut} = output;
  if (output.code === 0) return {jobs: refuseIfUnreadable(() => readActiveJobs(stdout, mark, isCut)), isCut};
  if (isPurgedJob(output.stderr)) return {jobs: [], isCut: false};
  throw slurmRefusal(output);
}

export async function queryEndedJobs(run: SlurmRun, only: EndedQuery): Promise<readonly Job[]> {
  const {output, parse} = await runSupportedSacct(run.bin, only, (args) => runSlurm(run, 'sacct', args));
  if (output.code !== 0) throw slurmRefusal(output);
  return refuseIfUnreadable(parse);
}

function refuseIfUnreadable<T>(parse: () => T): T {
  try {
    return parse();
  } catch (thrown) {
    throw unreadableAsRefusal(thrown);
  }
}

/**
 * Queries finished jobs. If the output is too large it retries with fewer days, because sacct prints the oldest first.
 */
async function queryEndedDays(run: SlurmRun, {user, partition, days: wanted}: JobFilter): Promise<EndedJobs> {
  let days = wanted;
  for (;;) {
    try {
      return {jobs: await queryEndedJobs(run, {user, partition, days}), days};
    } catch (thrown) {
      if (days === 1 || !(thrown instanceof WebRefusal) || thrown.refusal !== 'slurm-unreadable') throw thrown;
      days = Math.ceil(days / 4);
    }
  }
}

export function queryStatistics(run: SlurmRun): Promise<JobCounts> {
  return queryRows(run, 'squeue', statisticsArgs, countJobs);
}

export function queryUsage(run: SlurmRun): Promise<readonly Usage[]> {
  return queryRows(
    run,
    'squeue',
    (mark) => ['--noheader', '--all', '--states=RUNNING', `--Format=UserName:${mark},tres-alloc:${mark}`],
    (output, mark) =>
      usageByUser(
        readMarkedRows(output, {mark, columns: 2, command: 'squeue'}).map(([user = '', tres = '']) => ({
          user: user.trim(),
          tres,
        })),
      ),
  );
}

export function queryPartitions(run: SlurmRun): Promise<readonly Partition[]> {
  return queryRows(run, 'sinfo', partitionArgs, readPartitions);
}

export function queryFreeResources(run: SlurmRun): Promise<readonly FreeResources[]> {
  return queryRows(run, 'sinfo', freeResourcesArgs, readFreeResources);
}

export function querySchedules(run: SlurmRun): Promise<ReadonlyMap<string, Schedule>> {
  return queryRows(run, 'squeue', scheduleArgs, (output, mark) => readSchedules(output, mark, Date.now() / 1000));
}

export function queryNodeStates(run: SlurmRun): Promise<readonly NodeState[]> {
  return queryRows(run, 'sinfo', nodeStateArgs, readNodeStates);
}

async function queryRows<T>(
  run: SlurmRun,
  command: 'squeue' | 'sinfo',
  words: (mark: string) => readonly string[],
  read: (output: string, mark: string) => T,
): Promise<T> {
  const mark = makeMark();
  const output = await runSlurm(run, command, words(mark));
  if (output.code !== 0) throw slurmRefusal(output);
  return refuseIfUnreadable(() => read(output.stdout, mark));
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
  readonly active?: () => Promise<ActiveJobs>;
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
  const all = [...active, ...others].filter((job) => matchesFilter(job, filter));
  all.sort((a, b) =>
    a.submittedAt === b.submittedAt
      ? Number(b.id) - Number(a.id) || compareIds(b.id, a.id)
      : (a.submittedAt ?? '') < (b.submittedAt ?? '')
        ? 1
        : -1,
  );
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

/** The collator is shared, because `localeCompare` with options creates one for every comparison. */
const compareIds = new Intl.Collator('en', {numeric: true}).compare;

/** Finds a job by any form of its ID, or throws `job-unknown`. */
export async function queryJob(run: SlurmRun, id: string): Promise<Job> {
  const requested = parseJobId(id);
  if (requested === null) throw new WebRefusal('job-unknown', {id});
  const job = jobToQuery(requested);
  const found =
    pickJob((await queryActiveJobs(run, {job})).jobs, requested) ??
    pickJob(await queryEndedJobs(run, {job, days: anyDays}), requested);
  if (found === null) throw new WebRefusal('job-unknown', {id});
  return found;
}

/** Like `queryJob`, but throws `job-foreign` for another account's job. */
export async function queryOwnJob(run: SlurmRun, id: string): Promise<Job> {
  const job = await queryJob(run, id);
  if (job.user !== run.account.name) throw new WebRefusal('job-foreign', {id});
  return job;
}
