// Builds sacct queries and parses their output into finished jobs.

import {cleanText} from '../../transport/output.ts';
import type {Job} from './job.ts';
import {readMarkedRows} from './marked-rows.ts';
import {outputsNamed, outputsOfLine} from './output-path.ts';
import {exitOf, instantOf, phaseOf, stateOf, textOrNull, timeLimitOf} from './slurm-values.ts';

const columns = [
  'JobID',
  'JobIDRaw',
  'User',
  'Account',
  'Partition',
  'QOS',
  'State',
  'ExitCode',
  'NNodes',
  'NCPUS',
  'ReqMem',
  'NodeList',
  'Timelimit',
  'ElapsedRaw',
  'Submit',
  'Start',
  'End',
  'WorkDir',
  'SubmitLine',
  'Comment',
  'JobName',
] as const;

/** These columns exist since Slurm 24.05 (sacct(1)). */
const outputColumns = ['StdOut', 'StdErr'] as const;
const columnsOf = (hasOutputs: boolean) => (hasOutputs ? [...columns, ...outputColumns] : columns);

/** Builds the sacct arguments. Job steps are excluded. */
export function endedJobsArgs(
  mark: string,
  only: {
    readonly user?: string | null;
    readonly job?: string;
    readonly partition?: string | null;
    readonly days: number;
    /** Whether this sacct supports `outputColumns`. */
    readonly hasOutputs: boolean;
    /** True before Slurm 21.08. Another column then serves as a placeholder. */
    readonly lacksSubmitLine?: boolean;
  },
): readonly string[] {
  return [
    '--allocations',
    '--noheader',
    '--parsable',
    `--delimiter=${mark}`,
    `--format=${columnsOf(only.hasOutputs)
      .map((name) => (name === 'SubmitLine' && only.lacksSubmitLine ? 'Cluster' : name))
      .join(',')}`,
    ...(only.job === undefined ? [`--starttime=now-${only.days}days`] : [`--jobs=${only.job}`]),
    ...(only.user == null ? ['--allusers'] : [`--user=${only.user}`]),
    ...(only.partition == null ? [] : [`--partition=${only.partition}`]),
  ];
}

/** Parses finished jobs in sacct's order. Active jobs are left to squeue. Throws `slurm-unreadable`. */
export function readEndedJobs(output: string, mark: string, hasOutputs = false): readonly Job[] {
  const rows = readMarkedRows(output, {mark, columns: columnsOf(hasOutputs).length, command: 'sacct'});
  return rows.map(jobOf).filter((job) => job.phase === 'ended');
}

function jobOf(row: readonly string[]): Job {
  const raw = (name: (typeof columns)[number]): string => row[columns.indexOf(name)] ?? '';
  const field = (name: (typeof columns)[number]): string => cleanText(raw(name).trim());
  const state = stateOf(field('State'));
  const workDir = textOrNull(field('WorkDir'));
  const id = field('JobID');
  const name = field('JobName');
  const nodeList = textOrNull(field('NodeList'));
  const job = {id, rawId: field('JobIDRaw'), name, user: field('User'), workDir, nodeList};
  const [stdout, stderr] = row.slice(columns.length).map((word) => textOrNull(cleanText(word.trim())));
  // Jobs that finished before the accounting recorded output paths have none.
  const outputs = stdout == null ? outputsOfLine(raw('SubmitLine'), job) : outputsNamed(stdout, stderr ?? null, job);
  return {
    id,
    name,
    user: field('User'),
    account: textOrNull(field('Account')),
    partition: textOrNull(field('Partition')),
    qos: textOrNull(field('QOS')),
    state,
    phase: phaseOf(state),
    reason: null,
    nodes: numberOf(field('NNodes')),
    cpus: numberOf(field('NCPUS')),
    memory: textOrNull(field('ReqMem')),
    nodeList,
    timeLimitSeconds: timeLimitOf(field('Timelimit')),
    elapsedSeconds: numberOf(field('ElapsedRaw')),
    submittedAt: instantOf(field('Submit')),
    startedAt: instantOf(field('Start')),
    endedAt: instantOf(field('End')),
    ...exitOf(field('ExitCode')),
    workDir,
    ...outputs,
    comment: textOrNull(field('Comment')),
  };
}

function numberOf(word: string): number | null {
  return /^\d{1,12}$/.test(word) ? Number(word) : null;
}
