// Asks Slurm for jobs, as whoever this process is: those that slurmctld knows and those that only the accounting knows, together.

import * as z from 'zod';
import {belongsTo, jobToQuery, parseJobId, type SlurmJobId, type Usage, usageOf} from '../../core/slurm-job.ts';
import {cleanText} from '../../transport/output.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {activeJobsArgs, countJobs, type JobCounts, readActiveJobs, statisticsArgs} from './active-jobs.ts';
import {type ActiveAndEnded, type CachedEnded, type EndedJobs, endedJobsArgs, readEndedJobs} from './ended-jobs.ts';
import type {Job, JobFilter} from './job.ts';
import {makeMark, readMarkedRows, runSlurm, type SlurmRun, secondsOf, slurmRefusal} from './run-slurm.ts';

/** Days that the accounting is searched for one job: it knows the id, so this only bounds nothing that matters. */
const anyDays = 90;

/** `isCut`: there are more jobs than one answer holds, and the oldest are missing. */
export type ActiveJobs = {readonly jobs: readonly Job[]; readonly isCut: boolean};

export async function askActive(run: SlurmRun, only: Parameters<typeof activeJobsArgs>[1]): Promise<ActiveJobs> {
  const mark = makeMark();
  const args = activeJobsArgs(mark, only);
  const output = await runSlurm(run, 'squeue', args, {mayBeCut: true});
  if (output.code === 0) return {jobs: readActiveJobs(output.stdout, mark, output.isCut), isCut: output.isCut};
  // squeue says so with exit code 1 where slurmctld has forgotten the job already.
  if (/invalid job id/i.test(output.stderr)) return {jobs: [], isCut: false};
  throw slurmRefusal(output);
}

/** Folders with a sacct from before 24.05, and from before 21.08, as long as this process lives. */
const withoutOutputs = new Set<string>();
const withoutSubmitLine = new Set<string>();

type EndedQuestion = Omit<Parameters<typeof endedJobsArgs>[1], 'hasOutputs'>;

export async function askEnded(run: SlurmRun, only: EndedQuestion): Promise<readonly Job[]> {
  const mark = makeMark();
  const hasOutputs = !withoutOutputs.has(run.bin);
  const lacksSubmitLine = withoutSubmitLine.has(run.bin);
  const args = endedJobsArgs(mark, {...only, hasOutputs, lacksSubmitLine});
  const output = await runSlurm(run, 'sacct', args);
  if (output.code === 0) return readEndedJobs(output.stdout, mark, hasOutputs);
  if (lacksSubmitLine || !/invalid field requested/i.test(output.stderr)) throw slurmRefusal(output);
  (hasOutputs ? withoutOutputs : withoutSubmitLine).add(run.bin);
  return askEnded(run, only);
}

/** Ended jobs of so many days, or of fewer where there are more than one answer of sacct holds: it has the oldest first. */
async function askEndedDays(run: SlurmRun, {user, partition, days: wanted}: JobFilter): Promise<EndedJobs> {
  let days = wanted;
  for (;;) {
    try {
      return {jobs: await askEnded(run, {user, partition, days}), days};
    } catch (thrown) {
      if (days === 1 || !(thrown instanceof WebRefusal) || thrown.refusal !== 'slurm-unreadable') throw thrown;
      days = Math.ceil(days / 4);
    }
  }
}

export function askStatistics(run: SlurmRun): Promise<JobCounts> {
  return askRows(run, 'squeue', statisticsArgs, countJobs);
}

export function askUsage(run: SlurmRun): Promise<readonly Usage[]> {
  return askRows(
    run,
    'squeue',
    (mark) => ['--noheader', '--states=RUNNING', `--Format=UserName:${mark},tres-alloc:${mark}`],
    (output, mark) =>
      usageOf(
        readMarkedRows(output, {mark, columns: 2, command: 'squeue'}).map(([user = '', tres = '']) => ({
          user: user.trim(),
          tres,
        })),
      ),
  );
}

export function askPartitions(run: SlurmRun): Promise<readonly Partition[]> {
  return askRows(run, 'sinfo', partitionArgs, readPartitions);
}

async function askRows<T>(
  run: SlurmRun,
  command: 'squeue' | 'sinfo',
  words: (mark: string) => readonly string[],
  read: (output: string, mark: string) => T,
): Promise<T> {
  const mark = makeMark();
  const output = await runSlurm(run, command, words(mark));
  if (output.code !== 0) throw slurmRefusal(output);
  return read(output.stdout, mark);
}

export type JobPage = {
  readonly jobs: readonly Job[];
  readonly total: number;
  /**
   * `accounting` could not be asked: then the list holds only what slurmctld knows. `queue`: slurmctld knows more jobs than one answer holds, and
   * the oldest are missing.
   */
  readonly missing: 'accounting' | 'queue' | null;
  /** So far back the ended jobs reach: fewer days than asked for where there are too many. */
  readonly days: number;
};

export type ListedWith = {
  readonly run: SlurmRun;
  readonly kept: CachedEnded;
  /** The jobs of that filter's user and partition that slurmctld knows; squeue is asked where it is left out. */
  readonly active?: () => Promise<ActiveJobs>;
};

/** A page of jobs, newest first. A job that both know is shown as slurmctld sees it. */
export async function listJobs(filter: JobFilter, given: ListedWith): Promise<JobPage> {
  const {run, kept} = given;
  let isCut = false;
  const listed = async (): Promise<readonly Job[]> => {
    const seen = await (given.active?.() ?? askActive(run, {user: filter.user, partition: filter.partition}));
    isCut = seen.isCut;
    return seen.jobs;
  };
  const wantsEnded = filter.phase === null || filter.phase === 'ended';
  const none: EndedJobs = {jobs: [], days: filter.days};
  const [active, ended] = wantsEnded ? await askBoth(run, filter, kept, listed) : [await listed(), none];
  const onlyEnded = new Set(ended?.jobs.map((job) => job.id));
  for (const job of active) onlyEnded.delete(job.id);
  const others = (ended?.jobs ?? []).filter((job) => onlyEnded.has(job.id));
  const all = [...active, ...others].filter((job) => fits(job, filter));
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

/** squeue and sacct, as `KeptEnded` finds them necessary. */
function askBoth(
  run: SlurmRun,
  filter: JobFilter,
  cached: CachedEnded,
  active: () => Promise<readonly Job[]>,
): Promise<ActiveAndEnded> {
  const ended = (asker: SlurmRun) => askEndedDays(asker, filter).catch(onlyIfAccounting);
  return cached.ask(JSON.stringify([filter.user, filter.partition, filter.days]), {
    active,
    ended: () => ended(run),
    // Whoever asked has had an answer and may leave; the command has its own deadline.
    renewed: () => ended({...run, signal: new AbortController().signal}),
  });
}

/** Jobs under way are shown also while slurmdbd is away; the page says that ended ones are missing. */
function onlyIfAccounting(thrown: unknown): null {
  if (thrown instanceof WebRefusal && thrown.status >= 422) return null;
  throw thrown;
}

function fits(job: Job, filter: JobFilter): boolean {
  if (filter.phase !== null && job.phase !== filter.phase) return false;
  return filter.name === null || job.name.toLowerCase().includes(filter.name.toLowerCase());
}

/** Made once: `localeCompare` with options makes one for every pair, and thousands of jobs come in the same second. */
const compareIds = new Intl.Collator('en', {numeric: true}).compare;

/**
 * One job by any form of its id; throws `job-unknown` where neither knows it. Of an array or a heterogeneous job as a whole that part which
 * there is most to do with: what waits, then what runs.
 */
export async function askJob(run: SlurmRun, id: string): Promise<Job> {
  const asked = parseJobId(id);
  if (asked === null) throw new WebRefusal('job-unknown', {id});
  const job = jobToQuery(asked);
  const found =
    pickJob((await askActive(run, {job})).jobs, asked) ?? pickJob(await askEnded(run, {job, days: anyDays}), asked);
  if (found === null) throw new WebRefusal('job-unknown', {id});
  return found;
}

/** The same, and throws `job-foreign` for a job of another account than the one that asks. */
export async function askOwnJob(run: SlurmRun, id: string): Promise<Job> {
  const job = await askJob(run, id);
  if (job.user !== run.account.name) throw new WebRefusal('job-foreign', {id});
  return job;
}

export function pickJob(jobs: readonly Job[], asked: SlurmJobId): Job | null {
  const meant = jobsOf(jobs, asked);
  const same = meant.find(({id}) => isSame(parseJobId(id), asked));
  const phases = ['waiting', 'running', 'ended'] as const;
  return (
    same ?? phases.map((phase) => meant.find((job) => job.phase === phase)).find((job) => job !== undefined) ?? null
  );
}

/** Rows that belong to an id. A SLUID is none that a row shows: whatever Slurm answers to it is that job. */
export function jobsOf(jobs: readonly Job[], asked: SlurmJobId): readonly Job[] {
  if (asked.job.startsWith('s')) return jobs;
  return jobs.filter(({id}) => {
    const row = parseJobId(id);
    return row !== null && belongsTo(row, asked);
  });
}

function isSame(row: SlurmJobId | null, asked: SlurmJobId): boolean {
  return row !== null && JSON.stringify(row.part) === JSON.stringify(asked.part);
}

// Partitions as sinfo knows them: what a submit form offers. Pure.

export const partitionSchema = z.object({
  name: z.string(),
  isDefault: z.boolean(),
  up: z.boolean(),
  timeLimitSeconds: z.number().nullable(),
  nodes: z.object({allocated: z.number(), idle: z.number(), other: z.number(), total: z.number()}),
  cpus: z.object({allocated: z.number(), idle: z.number(), other: z.number(), total: z.number()}),
});
export type Partition = z.output<typeof partitionSchema>;

const columns = ['PartitionName', 'Partition', 'Available', 'Time', 'NodeAIOT', 'CPUsState'] as const;

/** Words after `sinfo`: one row a partition, however many nodes it has. */
function partitionArgs(mark: string): readonly string[] {
  return ['--noheader', '--summarize', `--Format=${columns.map((column) => `${column}:${mark}`).join(',')}`];
}

export function readPartitions(output: string, mark: string): readonly Partition[] {
  return readMarkedRows(output, {mark, columns: columns.length, command: 'sinfo'}).map((row) => {
    const [name = '', shown = '', available = '', time = '', nodes = '', cpus = ''] = row.map((word) =>
      cleanText(word.trim()),
    );
    return {
      name,
      // sinfo marks the default partition with a star (sinfo(1)).
      isDefault: shown.endsWith('*'),
      up: available === 'up',
      timeLimitSeconds: secondsOf(time),
      nodes: countsOf(nodes),
      cpus: countsOf(cpus),
    };
  });
}

/** `allocated/idle/other/total` */
function countsOf(word: string): Partition['nodes'] {
  const [allocated = 0, idle = 0, other = 0, total = 0] = word.split('/').map(Number);
  return {allocated, idle, other, total};
}
