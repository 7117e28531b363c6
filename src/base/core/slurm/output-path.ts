// Determines a job's output paths by expanding Slurm's filename patterns the way slurmd does. For older accounting
// data, the patterns come from the submit line.

import {parseJobId} from '../slurm-job.ts';
import {parseSbatchArgs, scriptOptions} from './parse-sbatch.ts';

export type NamedJob = {
  /** The displayed ID, such as `12` or `12_3`. */
  readonly id: string;
  readonly rawId: string;
  readonly name: string;
  readonly user: string;
  readonly workDir: string | null;
  /** For example `cn[001-003]`. It is null if the job never ran. */
  readonly nodeList: string | null;
};

export type Outputs = {readonly stdout: string | null; readonly stderr: string | null};

/** Expands the patterns printed by squeue, and by sacct since 24.05. stderr defaults to the stdout path. */
export function outputsNamed(stdout: string | null, stderr: string | null, job: NamedJob): Outputs {
  const out = stdout === null ? null : fillPattern(isOldDefault(stdout, job) ? defaultPattern(job) : stdout, job);
  return {stdout: out, stderr: stderr === null || isOldDefault(stderr, job) ? out : fillPattern(stderr, job)};
}

/**
 * Before 24.05, squeue prints `slurm-ID.out` even for an array task, whose output is `slurm-ARRAY_TASK.out` (print.c,
 * _print_job_std_out).
 */
function isOldDefault(path: string, {id, rawId, workDir}: NamedJob): boolean {
  return id.includes('_') && path === `${workDir}/slurm-${rawId}.out`;
}

function defaultPattern({id}: NamedJob): string {
  return id.includes('_') ? 'slurm-%A_%a.out' : 'slurm-%j.out';
}

/** Before 24.05 the accounting has only the sbatch command line, and perhaps the script. The line takes precedence. */
export function outputsOfLine(submitLine: string, job: NamedJob, script = ''): Outputs {
  const own = ownOptions(submitLine, job.workDir);
  if (own !== null) return outputsNamed(own.output, own.error, job);
  const given = new Map([...scriptOptions(script).options, ...parseSbatchArgs(submitLine.split(' ').slice(1)).options]);
  return outputsNamed(given.get('output') ?? defaultPattern(job), given.get('error') ?? null, job);
}

export function isPortalLine(submitLine: string): boolean {
  return /^\S*sbatch --parsable --propagate=\S+ /.test(submitLine);
}

/**
 * The submit line is unquoted. One built by `submitArgs` can still be parsed, because it ends with the known working
 * directory and the output path.
 */
function ownOptions(line: string, workDir: string | null): Readonly<Record<'output' | 'error', string | null>> | null {
  const folder = ` --chdir=${workDir}`;
  const at = line.lastIndexOf(folder);
  if (!isPortalLine(line) || at < 0) return null;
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
 * Expands an sbatch(1) filename pattern for the batch step. Returns null if it needs an unknown value: the task of an
 * array that has not started, the node of an unallocated job, or the restart count.
 */
export function fillPattern(pattern: string, job: NamedJob): string | null {
  const path = pattern.includes('\\') ? pattern.replaceAll('\\', '') : replaceSymbols(pattern, job);
  if (path === null || path.startsWith('/')) return path;
  return job.workDir === null ? null : `${job.workDir.replace(/\/$/, '')}/${path}`;
}

function replaceSymbols(pattern: string, job: NamedJob): string | null {
  // This is the fast path for almost all jobs.
  if (job.id === job.rawId && !/%(?!j)/.test(pattern)) return pattern.replaceAll('%j', job.id);
  const id = parseJobId(job.id);
  const isList = id?.part.kind === 'tasks';
  // slurmctld uses NO_VAL (0xfffffffe) as the task ID of a job that is not an array.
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

/** Returns `cn001` for `cn[001-003,7]`, without the domain. */
function firstNode(nodeList: string | null): string | null {
  const found = /^([^[,]*)(?:\[([^\],-]+)[^\]]*\]([^,]*))?/.exec(nodeList ?? '');
  const name = `${found?.[1] ?? ''}${found?.[2] ?? ''}${found?.[3] ?? ''}`.split('.')[0] ?? '';
  return name === '' ? null : name;
}
