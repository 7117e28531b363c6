// Builds squeue queries and parses their output into jobs and job counts.

import type {Job} from '../../base/core/job.ts';
import {outputsNamed} from '../../base/core/slurm/output-path.ts';
import {exitOf, instantOf, phaseOf, secondsOf, textOrNull, timeLimitOf} from '../../base/core/slurm/values.ts';
import {cleanText} from '../transport/output.ts';
import {markedRows} from './marked-rows.ts';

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
    // Without this, Slurm omits the jobs in partitions that the querying account may not use.
    '--all',
    '--states=all',
    '--sort=-V',
    ...(only.user == null ? [] : [`--user=${only.user}`]),
    ...(only.partition == null ? [] : [`--partition=${only.partition}`]),
    ...(only.job === undefined ? [] : [`--jobs=${only.job}`]),
    `--Format=${columns.map((column) => `${column}:${mark}`).join(',')}`,
  ];
}

/** Parses jobs in squeue's order. Throws `UnreadableOutput`. For `isCut`, see `readMarkedRows`. */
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

/** squeue exits with code 1 and this message if slurmctld has already purged the requested job. */
export function isPurgedJob(stderr: string): boolean {
  return /invalid job id/i.test(stderr);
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
    timeLimitSeconds: timeLimitOf(field('TimeLimit')),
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
