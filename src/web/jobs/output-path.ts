// Where a job writes its output: the patterns that Slurm names, filled in as slurmd does; for older accounting, from the line of its submission. Pure.

import {parseJobId} from '../../core/slurm-job.ts';
import {type SbatchOptions, sbatchOptions} from './sbatch-options.ts';

export type NamedJob = {
  /** As shown: `12`, `12_3`. */
  readonly id: string;
  readonly rawId: string;
  readonly name: string;
  readonly user: string;
  readonly workDir: string | null;
  /** `cn[001-003]`; null where it never ran. */
  readonly nodeList: string | null;
};

export type Outputs = {readonly stdout: string | null; readonly stderr: string | null};

/** Paths from the patterns that squeue, and sacct since 24.05, print; errors go where the output goes unless Slurm names a place for them. */
export function outputsNamed(stdout: string | null, stderr: string | null, job: NamedJob): Outputs {
  const out = stdout === null ? null : fillPattern(isOldDefault(stdout, job) ? defaultPattern(job) : stdout, job);
  return {stdout: out, stderr: stderr === null || isOldDefault(stderr, job) ? out : fillPattern(stderr, job)};
}

/** squeue before 24.05 names `slurm-ID.out` also for a task of an array, whose output is `slurm-ARRAY_TASK.out` (print.c, _print_job_std_out). */
function isOldDefault(path: string, {id, rawId, workDir}: NamedJob): boolean {
  return id.includes('_') && path === `${workDir}/slurm-${rawId}.out`;
}

function defaultPattern({id}: NamedJob): string {
  return id.includes('_') ? 'slurm-%A_%a.out' : 'slurm-%j.out';
}

/** The accounting before 24.05 keeps the words of sbatch only: its own options count, not those of the script behind them. */
export function outputsOfLine(submitLine: string, job: NamedJob): Outputs {
  const own = ownOptions(submitLine, job.workDir);
  const {output, error} = own ?? sbatchOptions(submitLine.split(' ').slice(1));
  // A submission of ours names the output unless the script does, and what stood in the script alone is not known any more.
  const stdout = output ?? (own === null ? defaultPattern(job) : null);
  return outputsNamed(stdout, error, job);
}

/** The line has no quotes; what `submitArgs` made can be read all the same, because it ends in the folder, which is known, and the output. */
function ownOptions(line: string, workDir: string | null): Pick<SbatchOptions, 'output' | 'error'> | null {
  const folder = ` --chdir=${workDir}`;
  const at = line.lastIndexOf(folder);
  if (!/^\S*sbatch --parsable --propagate=NONE /.test(line) || at < 0) return null;
  const rest = line.slice(at + folder.length);
  if (rest !== '' && !rest.startsWith(' --output=')) return null;
  const before = line
    .slice(0, at)
    .replace(/ --exclusive$/, '')
    .replace(/ --hold$/, '');
  const error = before.lastIndexOf(' --error=');
  return {
    output: rest === '' ? null : rest.slice(' --output='.length),
    error: error < 0 ? null : before.slice(error + ' --error='.length),
  };
}

/**
 * Fills a filename pattern of sbatch(1) as it is for the batch script. null where it needs what is not known: the task of an array that has not
 * begun, the node of a job without one, how often it was restarted.
 */
export function fillPattern(pattern: string, job: NamedJob): string | null {
  const path = pattern.includes('\\') ? pattern.replaceAll('\\', '') : replaceSymbols(pattern, job);
  if (path === null || path.startsWith('/')) return path;
  return job.workDir === null ? null : `${job.workDir.replace(/\/$/, '')}/${path}`;
}

function replaceSymbols(pattern: string, job: NamedJob): string | null {
  // What nearly every job has.
  if (job.id === job.rawId && !/%(?!j)/.test(pattern)) return pattern.replaceAll('%j', job.id);
  const id = parseJobId(job.id);
  const isList = id?.part.kind === 'tasks';
  // What slurmctld has as the task of a job that is none: 32 bits, all set but one.
  const task = id?.part.kind === 'task' ? id.part.task : 4_294_967_294;
  const number = isList ? null : job.rawId;
  const numbers: Readonly<Record<string, string | null>> = {
    A: id?.part.kind === 'component' ? job.rawId : (id?.job ?? null),
    a: isList ? null : `${task}`,
    b: isList ? null : `${task % 10}`,
    j: number,
    J: number,
    n: '0',
    t: '0',
    r: null,
  };
  const words: Readonly<Record<string, string | null>> = {
    N: firstNode(job.nodeList),
    S: null,
    s: 'batch',
    u: job.user,
    x: job.name,
  };
  let known = true;
  const path = pattern.replace(/%(?:%|(\d*)(.))/g, (whole, width: string | undefined, letter: string | undefined) => {
    if (letter === undefined) return '%';
    const value =
      numbers[letter] === undefined ? words[letter] : numbers[letter]?.padStart(Math.min(Number(width), 10), '0');
    if (value === undefined && !(letter in numbers)) return whole;
    known &&= value !== undefined && value !== null;
    return value ?? '';
  });
  return known ? path : null;
}

/** `cn001` of `cn[001-003,7]`, without its domain. */
function firstNode(nodeList: string | null): string | null {
  const found = /^([^[,]*)(?:\[([^\],-]+)[^\]]*\]([^,]*))?/.exec(nodeList ?? '');
  const name = `${found?.[1] ?? ''}${found?.[2] ?? ''}${found?.[3] ?? ''}`.split('.')[0] ?? '';
  return name === '' ? null : name;
}
