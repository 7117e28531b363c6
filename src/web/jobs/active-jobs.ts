// Builds squeue queries and parses their output into jobs and job counts.

import * as z from 'zod';
import {cleanText} from '../../transport/output.ts';
import type {Job, JobPhase} from './job.ts';
import {outputsNamed} from './output-path.ts';
import {exitOf, instantOf, markedRows, phaseOf, readMarkedRows, secondsOf, textOrNull} from './run-slurm.ts';

/**
 * These columns are stable since Slurm 20.02. `squeue --json` is not used, because in Slurm 22.05 it ignores --user and
 * --jobs (measured) and prints hundreds of megabytes for 100,000 jobs.
 */
const columns = [
  'JobArrayID',
  'JobID',
  'UserName',
  'Account',
  'Partition',
  'QOS',
  'State',
  'Reason',
  'NumNodes',
  'NumCPUs',
  'MinMemory',
  'NodeList',
  'TimeLimit',
  'TimeUsed',
  'SubmitTime',
  'StartTime',
  'EndTime',
  'exit_code',
  'WorkDir',
  'STDOUT',
  'STDERR',
  'Comment',
  'Name',
] as const;

/**
 * Builds the squeue arguments. All states are included because slurmctld keeps finished jobs for MinJobAge. The newest
 * jobs come first because the output may be truncated.
 */
export function activeJobsArgs(
  mark: string,
  only: {readonly user?: string | null; readonly job?: string; readonly partition?: string | null},
): readonly string[] {
  return [
    '--noheader',
    '--states=all',
    '--sort=-V',
    ...(only.user == null ? [] : [`--user=${only.user}`]),
    ...(only.partition == null ? [] : [`--partition=${only.partition}`]),
    ...(only.job === undefined ? [] : [`--jobs=${only.job}`]),
    `--Format=${columns.map((column) => `${column}:${mark}`).join(',')}`,
  ];
}

/** Parses jobs in squeue's order. Throws `slurm-unreadable`. For `isCut`, see `readMarkedRows`. */
export function readActiveJobs(output: string, mark: string, isCut = false): readonly Job[] {
  const clean: string[] = [];
  let before: readonly string[] = [];
  return Array.from(markedRows(output, {mark, columns: columns.length, command: 'squeue', isCut}), (row) => {
    // Adjacent rows of a long queue share most columns, so equal values are cleaned and stored only once.
    row.forEach((raw, index) => {
      if (raw !== before[index]) clean[index] = cleanText(raw.trim());
    });
    before = row;
    return jobOf(clean);
  });
}

const columnIndex = new Map(columns.map((name, index) => [name, index]));

function jobOf(row: readonly string[]): Job {
  const field = (name: (typeof columns)[number]): string => row[columnIndex.get(name) ?? -1] ?? '';
  const state = field('State');
  const phase = phaseOf(state);
  const {exitCode, signal} = exitOf(field('exit_code'));
  const workDir = textOrNull(field('WorkDir'));
  const nodeList = textOrNull(field('NodeList'));
  const job = {
    id: field('JobArrayID'),
    rawId: field('JobID'),
    name: field('Name'),
    user: field('UserName'),
    workDir,
    nodeList,
  };
  const {stdout, stderr} = outputsNamed(textOrNull(field('STDOUT')), textOrNull(field('STDERR')), job);
  return {
    id: job.id,
    name: job.name,
    user: job.user,
    account: textOrNull(field('Account')),
    partition: textOrNull(field('Partition')),
    qos: textOrNull(field('QOS')),
    state,
    phase,
    reason: phase === 'waiting' ? textOrNull(field('Reason')) : null,
    nodes: numberOf(field('NumNodes')),
    cpus: numberOf(field('NumCPUs')),
    memory: field('MinMemory') === '0' ? null : textOrNull(field('MinMemory')),
    nodeList,
    timeLimitSeconds: secondsOf(field('TimeLimit')),
    elapsedSeconds: secondsOf(field('TimeUsed')),
    submittedAt: instantOf(field('SubmitTime')),
    startedAt: instantOf(field('StartTime')),
    endedAt: phase === 'ended' ? instantOf(field('EndTime')) : null,
    exitCode: phase === 'ended' ? exitCode : null,
    signal: phase === 'ended' ? signal : null,
    workDir,
    stdout,
    stderr,
    comment: textOrNull(field('Comment')),
  };
}

function numberOf(word: string): number | null {
  return /^\d{1,9}$/.test(word) ? Number(word) : null;
}

const countsSchema = z.object({waiting: z.number(), running: z.number(), ended: z.number()});

export const statisticsSchema = z.object({
  /** The caller's jobs. `ended` counts those that slurmctld still remembers (MinJobAge). */
  mine: countsSchema,
  cluster: countsSchema,
  /** The CPUs of running jobs, for the caller and for the cluster. */
  cpus: z.object({mine: z.number(), cluster: z.number()}),
  byState: z.record(z.string(), z.number()),
});
export type JobStatistics = z.output<typeof statisticsSchema>;

const countedColumns = ['UserName', 'State', 'NumCPUs'] as const;

/** Builds the squeue arguments. Pending arrays are expanded so that each task is counted. */
export function statisticsArgs(mark: string): readonly string[] {
  const format = countedColumns.map((column) => `${column}:${mark}`).join(',');
  return ['--noheader', '--states=all', '--array', `--Format=${format}`];
}

type Counts = Record<JobPhase, number> & {cpus: number};

/** Counts for the cluster and for each user, so that one squeue call serves all callers. */
export type JobCounts = {
  readonly cluster: Readonly<Counts>;
  readonly users: ReadonlyMap<string, Readonly<Counts>>;
  readonly byState: Readonly<Record<string, number>>;
};

const zeroCounts = (): Counts => ({waiting: 0, running: 0, ended: 0, cpus: 0});

export function countJobs(output: string, mark: string): JobCounts {
  const cluster = zeroCounts();
  const users = new Map<string, Counts>();
  const byState: Record<string, number> = {};
  for (const row of readMarkedRows(output, {mark, columns: countedColumns.length, command: 'squeue'})) {
    const [owner = '', state = '', count = ''] = row.map((word) => word.trim());
    const own = users.get(owner) ?? zeroCounts();
    users.set(owner, own);
    byState[state] = (byState[state] ?? 0) + 1;
    for (const counts of [cluster, own]) {
      counts[phaseOf(state)] += 1;
      if (state === 'RUNNING') counts.cpus += Number(count) || 0;
    }
  }
  return {cluster, users, byState};
}

export function statisticsOf({cluster, users, byState}: JobCounts, user: string | null): JobStatistics {
  const {cpus: allCpus, ...all} = cluster;
  const {cpus, ...mine} = (user === null ? undefined : users.get(user)) ?? zeroCounts();
  return {mine, cluster: all, cpus: {mine: cpus, cluster: allCpus}, byState: {...byState}};
}
