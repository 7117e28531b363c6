// Builds sacct queries and parses their output into finished jobs.

import type {Job} from '../../base/core/job.ts';
import {outputsNamed, outputsOfLine} from '../../base/core/slurm/output-path.ts';
import {exitOf, instantOf, phaseOf, stateOf, textOrNull, timeLimitOf} from '../../base/core/slurm/values.ts';
import {cleanText} from '../transport/output.ts';
import {makeMark, readMarkedRows} from './marked-rows.ts';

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

export type EndedQuery = Omit<Parameters<typeof endedJobsArgs>[1], 'hasOutputs' | 'lacksSubmitLine'>;

/** Installations whose sacct is older than 24.05 or 21.08, remembered for the life of the process. */
const withoutOutputs = new Set<string>();
const withoutSubmitLine = new Set<string>();

/** Runs sacct, and again with fewer columns if this installation rejects some. Call `parse` only after exit code 0. */
export async function runSupportedSacct<Output extends {readonly stdout: string; readonly stderr: string}>(
  installation: string,
  only: EndedQuery,
  sacct: (args: readonly string[]) => Promise<Output>,
): Promise<{readonly output: Output; parse(): readonly Job[]}> {
  const mark = makeMark();
  const hasOutputs = !withoutOutputs.has(installation);
  const lacksSubmitLine = withoutSubmitLine.has(installation);
  const output = await sacct(endedJobsArgs(mark, {...only, hasOutputs, lacksSubmitLine}));
  if (lacksSubmitLine || !/invalid field requested/i.test(output.stderr))
    return {output, parse: () => readEndedJobs(output.stdout, mark, hasOutputs)};
  (hasOutputs ? withoutOutputs : withoutSubmitLine).add(installation);
  return runSupportedSacct(installation, only, sacct);
}

/** Parses finished jobs in sacct's order. Active jobs are left to squeue. Throws `UnreadableOutput`. */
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
