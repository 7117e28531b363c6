// Reads the jobs that slurmctld knows. It keeps finished jobs for MinJobAge.

import type {Job} from '../job.ts';
import {arrayFields} from './arrays.ts';
import {outputsNamed} from './output-path.ts';
import {queryRows, type Row} from './rows.ts';
import {type SlurmRunner, stdoutOf} from './runner.ts';
import {exitOf, instantOf, numberOf, phaseOf, resourcesOf, secondsOf, textOrNull, timeLimitOf} from './values.ts';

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
  'tres-alloc',
  'Dependency',
] as const;

export type QueueQuery = {readonly user?: string | null; readonly job?: string; readonly partition?: string | null};

/** `isCut` means that the output was truncated and the oldest jobs are missing. */
export type QueuedJobs = {readonly jobs: readonly Job[]; readonly isCut: boolean};

export async function readQueue(slurm: SlurmRunner, only: QueueQuery): Promise<QueuedJobs> {
  const {rows, truncated} = await queryRows(slurm, {
    program: 'squeue',
    args: [
      // Without this, Slurm omits the jobs in partitions that the querying account may not use.
      '--all',
      '--states=all',
      '--sort=-V',
      ...(only.user == null ? [] : [`--user=${only.user}`]),
      ...(only.partition == null ? [] : [`--partition=${only.partition}`]),
      ...(only.job === undefined ? [] : [`--jobs=${only.job}`]),
    ],
    columns,
    map: jobOf,
    mayTruncate: true,
    allTasks: true,
    isEmptyIf: (stderr) => /invalid job id/i.test(stderr),
  });
  return {jobs: rows, isCut: truncated};
}

/** The raw ID of every job. */
export async function readKnownJobIds(slurm: SlurmRunner, user?: string): Promise<ReadonlySet<string>> {
  const args = [
    '--noheader',
    '--all',
    '--states=all',
    '--format=%A',
    ...(user === undefined ? [] : [`--user=${user}`]),
  ];
  return new Set((await stdoutOf(slurm, 'squeue', args)).match(/\d+/g));
}

function jobOf(row: Row<(typeof columns)[number]>): Job {
  const state = row.State;
  const phase = phaseOf(state);
  const {exitCode, signal} = exitOf(row.exit_code);
  const workDir = textOrNull(row.WorkDir);
  const nodeList = textOrNull(row.NodeList);
  const job = {
    ...arrayFields(row.JobArrayID),
    rawId: row.JobID,
    name: row.Name,
    user: row.UserName,
    workDir,
    nodeList,
  };
  const {stdout, stderr} = outputsNamed(textOrNull(row.STDOUT), textOrNull(row.STDERR), job);
  return {
    id: job.id,
    rawId: job.rawId,
    taskList: job.taskList,
    name: job.name,
    user: job.user,
    account: textOrNull(row.Account),
    partition: textOrNull(row.Partition),
    qos: textOrNull(row.QOS),
    state,
    phase,
    reason: phase === 'waiting' ? textOrNull(row.Reason) : null,
    dependency: phase === 'waiting' ? textOrNull(row.Dependency) : null,
    nodes: numberOf(row.NumNodes),
    cpus: numberOf(row.NumCPUs),
    ...resourcesOf(row['tres-alloc'], row.MinMemory),
    nodeList,
    timeLimitSeconds: timeLimitOf(row.TimeLimit),
    elapsedSeconds: secondsOf(row.TimeUsed),
    submittedAt: instantOf(row.SubmitTime),
    startedAt: instantOf(row.StartTime),
    endedAt: phase === 'ended' ? instantOf(row.EndTime) : null,
    exitCode: phase === 'ended' ? exitCode : null,
    signal: phase === 'ended' ? signal : null,
    workDir,
    stdout,
    stderr,
    comment: textOrNull(row.Comment),
  };
}
