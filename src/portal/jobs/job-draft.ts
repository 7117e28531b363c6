// Rebuilds the submission of a job from its script and its sbatch command line, so that it can be submitted again.

import * as z from 'zod';
import type {Job} from '../../base/core/job.ts';
import {isFailure} from '../../base/core/slurm/failure-cause.ts';
import {isPortalLine} from '../../base/core/slurm/output-path.ts';
import {parseSbatchArgs, type SbatchOptions, scriptOptions} from '../../base/core/slurm/parse-sbatch.ts';
import {formOptions, optionsOfFields} from '../../base/core/slurm/submit-form.ts';
import {bytesOf} from '../../base/core/slurm/values.ts';
import {compressTasks, tasksIn} from '../../base/core/slurm-job.ts';
import {submitOptionsSchema} from './job.ts';
import {workDirOf} from './sbatch-options.ts';

export const draftSchema = z.object({
  /** Options of the command line that have no field are added as `#SBATCH` lines. */
  script: z.string(),
  fields: z.record(z.string(), z.string()),
  /** `shell`: the job had its submitter's environment. `unknown`: the fields are derived from the job's resources. */
  origin: z.enum(['portal', 'shell', 'unknown']),
  /** The end of the command line from the script's name on, if it has arguments that cannot be passed again. */
  arguments: z.string().nullable(),
});
export type JobDraft = z.output<typeof draftSchema>;

type Submission = {readonly job: Job; readonly line: string | null; readonly script: string; readonly home: string};

/** These concern the sbatch process or are derived again. */
const skippedOptions = new Set(['parsable', 'quiet', 'verbose', 'wait', 'wrap', 'job-name', 'chdir', 'array']);

export function draftOf({job, line, script, home}: Submission, onlyFailed = false): JobDraft {
  const own = scriptOptions(script).options;
  const {options, leftover} =
    line === null ? {options: resourcesOf(job, own), leftover: null} : parseLine(line, job, script);
  const array = arrayOf(job, options.get('array') ?? own.get('array') ?? null, onlyFailed);
  const wanted = new Map(
    [...options].filter(([name, value]) => !skippedOptions.has(name) && !isImplied(name, value, job)),
  );
  if (job.name !== 'sbatch') wanted.set('job-name', job.name);
  if (job.workDir !== null && job.workDir !== workDirOf(own, home)) wanted.set('chdir', job.workDir);
  if (array !== null) wanted.set('array', array);
  const fields: Record<string, string> = {};
  const directives: string[] = [];
  for (const [name, value] of wanted) {
    if (own.get(name) === value) continue;
    const field = Object.entries(formOptions).find(([, option]) => option === name)?.[0];
    if (
      field !== undefined &&
      value !== null &&
      submitOptionsSchema.safeParse(optionsOfFields({[field]: value})).success
    )
      fields[field] = value;
    else directives.push(`#SBATCH --${name}${value === null ? '' : `=${quoted(value)}`}`);
  }
  const origin = line === null ? 'unknown' : isPortalLine(line) ? 'portal' : 'shell';
  return {script: withDirectives(script, directives), fields, origin, arguments: leftover};
}

function isImplied(name: string, value: string | null, {workDir}: Job): boolean {
  if (name === 'propagate') return value === 'NONE';
  return name === 'output' && ['%j', '%A_%a'].some((id) => value === `${workDir}/slurm-${id}.out`);
}

/** The accounting joins the arguments with spaces, so the spaces in the values that are known are hidden first. */
function parseLine(line: string, job: Job, script: string): {options: SbatchOptions; leftover: string | null} {
  const wrapped = script.split('# This script was created by sbatch --wrap.\n\n')[1]?.trimEnd();
  const known = [wrapped, job.name, job.workDir, job.comment].flatMap((text) => text || []);
  const hidden = known.reduce((all, text) => all.replaceAll(text, () => text.replaceAll(' ', '\0')), line);
  const words = hidden.split(isPortalLine(line) ? / (?=--)/ : ' ').map((word) => word.replaceAll('\0', ' '));
  const {options, rest} = parseSbatchArgs(words.slice(1));
  return {options, leftover: rest.length > (wrapped === undefined ? 1 : 0) ? rest.join(' ') : null};
}

/** Without the command line, the resources that the script does not request are taken from the job. */
function resourcesOf({partition, nodes, cpus, memory, gpus, timeLimitSeconds}: Job, own: SbatchOptions): SbatchOptions {
  const memoryMiB = (bytesOf(memory ?? '') ?? 0) / 2 ** 20 / (nodes || 1);
  const resources = [
    ['partition', partition],
    ['nodes', nodes],
    ['ntasks', cpus, 'cpus-per-task', 'ntasks-per-node'],
    ['mem', Math.ceil(memoryMiB), 'mem-per-cpu', 'mem-per-gpu'],
    ['gpus', gpus, 'gres', 'gpus-per-node', 'gpus-per-task'],
    ['time', Math.ceil((timeLimitSeconds ?? 0) / 60)],
  ] as const;
  return new Map(
    resources.flatMap(([name, value, ...related]) =>
      !value || [name, ...related].some((option) => own.has(option)) ? [] : [[name, String(value)] as const],
    ),
  );
}

/** A selection of tasks keeps the array's limit of concurrent tasks. */
function arrayOf({array, taskList}: Job, submitted: string | null, onlyFailed: boolean): string | null {
  const limit = /%\d+$/.exec(submitted ?? '')?.[0] ?? '';
  if (taskList !== null && /^\d+$/.test(taskList)) return taskList;
  if (array === undefined || (!onlyFailed && submitted !== null)) return submitted;
  const outcomes = array.outcomes.filter(({state}) => !onlyFailed || isFailure(state));
  return compressTasks(outcomes.flatMap(({tasks}) => tasksIn(tasks))) + limit;
}

function quoted(value: string): string {
  return /^[^\s"'\\#]+$/.test(value) ? value : `"${value.replaceAll(/["\\]/g, '\\$&').replaceAll('\n', ' ')}"`;
}

/** The lines go last among those of the first component, where they override the others as the command line did. */
function withDirectives(script: string, directives: readonly string[]): string {
  const lines = script.split('\n');
  const end = lines.findIndex((line) => /^\s*[^\s#]|^#SBATCH\s+(het|pack)job\b/i.test(line));
  const last = lines.slice(0, end < 0 ? undefined : end).findLastIndex((line) => /^#(!|SBATCH)/.test(line));
  return lines.toSpliced(last + 1, 0, ...directives).join('\n');
}
