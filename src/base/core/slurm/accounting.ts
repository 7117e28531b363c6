// Reads finished jobs from the accounting, with the columns that the installed sacct has.

import type {Job} from '../job.ts';
import {arrayFields} from './arrays.ts';
import {outputsNamed, outputsOfLine} from './output-path.ts';
import {queryRows, type Row} from './rows.ts';
import type {SlurmRunner} from './runner.ts';
import {exitOf, instantOf, numberOf, phaseOf, resourcesOf, stateOf, textOrNull, timeLimitOf} from './values.ts';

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
  'ReqTRES',
  'StdOut',
  'StdErr',
] as const;

type Column = (typeof columns)[number];

/** What sacct lacks since 24.05, before it, and before 21.08 (sacct(1)). */
const missingColumns: readonly (readonly Column[])[] = [[], ['StdOut', 'StdErr'], ['StdOut', 'StdErr', 'SubmitLine']];

const unknownColumn = /invalid field requested/i;

/** Each installation's index into `missingColumns`, remembered for the life of the process. */
const generations = new Map<string, number>();

export type EndedQuery = {readonly user?: string | null; readonly partition?: string | null} & (
  | {readonly job: string}
  | {readonly days: number}
);

/** Returns the jobs without their steps, oldest first. Active jobs are left to squeue. */
export async function readEndedJobs(slurm: SlurmRunner, only: EndedQuery): Promise<readonly Job[]> {
  const generation = generations.get(slurm.installation) ?? 0;
  let lacksColumn = false;
  const {rows} = await queryRows(slurm, {
    program: 'sacct',
    args: [
      '--allocations',
      'job' in only ? `--jobs=${only.job}` : `--starttime=now-${only.days}days`,
      only.user == null ? '--allusers' : `--user=${only.user}`,
      ...(only.partition == null ? [] : [`--partition=${only.partition}`]),
    ],
    columns: columns.filter((column) => !missingColumns[generation]?.includes(column)),
    map: jobOf,
    allTasks: true,
    isEmptyIf(stderr) {
      lacksColumn = generation + 1 < missingColumns.length && unknownColumn.test(stderr);
      return lacksColumn;
    },
  });
  if (!lacksColumn) return rows.filter((job) => job.phase === 'ended');
  generations.set(slurm.installation, generation + 1);
  return readEndedJobs(slurm, only);
}

/** This is known once jobs have been read from the installation. */
export function recordsOutputs({installation}: SlurmRunner): boolean {
  return !generations.has(installation);
}

export function isAccountingOff(stderr: string): boolean {
  return /accounting storage is disabled/i.test(stderr);
}

/** The sbatch command line of a job, without quotes. Null if the accounting does not have it. */
export async function readSubmitLine(slurm: SlurmRunner, job: string): Promise<string | null> {
  const {rows} = await queryRows(slurm, {
    program: 'sacct',
    args: ['--allocations', `--jobs=${job}`],
    columns: ['SubmitLine'],
    map: (row) => row.SubmitLine,
    isEmptyIf: (stderr) => isAccountingOff(stderr) || unknownColumn.test(stderr),
  });
  return rows.find((line) => line !== '') ?? null;
}

type Optional = 'StdOut' | 'StdErr' | 'SubmitLine';

function jobOf(row: Row<Exclude<Column, Optional>> & Partial<Row<Optional>>): Job {
  const state = stateOf(row.State);
  const workDir = textOrNull(row.WorkDir);
  const {id, taskList} = arrayFields(row.JobID);
  const name = row.JobName;
  const nodeList = textOrNull(row.NodeList);
  const job = {id, rawId: row.JobIDRaw, name, user: row.User, workDir, nodeList};
  const [stdout, stderr] = [textOrNull(row.StdOut ?? ''), textOrNull(row.StdErr ?? '')];
  // Jobs that finished before the accounting recorded output paths have none.
  const outputs = stdout === null ? outputsOfLine(row.SubmitLine ?? '', job) : outputsNamed(stdout, stderr, job);
  return {
    id,
    rawId: job.rawId,
    taskList,
    name,
    user: row.User,
    account: textOrNull(row.Account),
    partition: textOrNull(row.Partition),
    qos: textOrNull(row.QOS),
    state,
    phase: phaseOf(state),
    reason: null,
    dependency: null,
    nodes: numberOf(row.NNodes),
    cpus: numberOf(row.NCPUS),
    ...resourcesOf(row.ReqTRES, row.ReqMem),
    nodeList,
    timeLimitSeconds: timeLimitOf(row.Timelimit),
    elapsedSeconds: numberOf(row.ElapsedRaw),
    submittedAt: instantOf(row.Submit),
    startedAt: instantOf(row.Start),
    endedAt: instantOf(row.End),
    ...exitOf(row.ExitCode),
    workDir,
    ...outputs,
    comment: textOrNull(row.Comment),
  };
}
