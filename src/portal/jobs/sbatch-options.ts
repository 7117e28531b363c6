// Builds the sbatch arguments of a job that is submitted through the portal.

import {resolve} from 'node:path';
import {type SbatchOptions, scriptOptions} from '../../base/core/slurm/parse-sbatch.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {maxScriptBytes, type SubmitOptions} from './job.ts';

/** An option and its sbatch flag. Each value has been validated, and is passed in the same argument as its flag. */
type Word = readonly [keyof SubmitOptions, string];

const words: readonly Word[] = [
  ['name', '--job-name'],
  ['partition', '--partition'],
  ['account', '--account'],
  ['qos', '--qos'],
  ['reservation', '--reservation'],
  ['nodes', '--nodes'],
  ['tasks', '--ntasks'],
  ['cpusPerTask', '--cpus-per-task'],
  ['memory', '--mem'],
  ['gpus', '--gpus'],
  ['timeLimit', '--time'],
  ['array', '--array'],
  ['dependency', '--dependency'],
  ['begin', '--begin'],
  ['licenses', '--licenses'],
  ['constraint', '--constraint'],
  ['comment', '--comment'],
  ['error', '--error'],
];

/**
 * Builds the sbatch arguments. The script is passed on stdin. An argument overrides an `#SBATCH` line, so each default
 * of the portal yields to the script. `--propagate=NONE` applies the nodes' resource limits instead of the helper's.
 */
export function submitArgs(options: SubmitOptions, script: string, defaultDir: string): readonly string[] {
  const given = words.flatMap(([key, option]) => {
    const value = options[key];
    return value === undefined ? [] : [`${option}=${value}`];
  });
  const {options: own, isHeterogeneous} = scriptOptions(script);
  const workDir = options.workDir ?? workDirOf(own, defaultDir);
  const isArray = options.array !== undefined || own.has('array');
  const defaultOutput = `${workDir.replace(/\/$/, '').replaceAll('%', '%%')}/slurm-${isArray ? '%A_%a' : '%j'}.out`;
  const error = options.error === undefined && !isHeterogeneous ? (own.get('error') ?? null) : null;
  const output = options.output ?? (isHeterogeneous ? null : (own.get('output') ?? defaultOutput));
  return [
    '--parsable',
    `--propagate=${own.has('propagate') ? (own.get('propagate') ?? 'ALL') : 'NONE'}`,
    ...given,
    ...(error === null ? [] : [`--error=${error}`]),
    ...(options.hold === true ? ['--hold'] : []),
    ...(options.exclusive === true ? ['--exclusive'] : []),
    `--chdir=${workDir}`,
    // The output path is always passed explicitly, so that the accounting records it for finished jobs.
    ...(output === null ? [] : [`--output=${output}`]),
  ];
}

/** `defaultDir` is the user's first root, which exists on every controller. A relative --chdir starts there. */
export function workDirOf(own: SbatchOptions, defaultDir: string): string {
  return resolve(defaultDir, own.get('chdir') ?? '');
}

/** Throws `script-unfit` for a script that sbatch would reject with a less helpful message. */
export function checkScript(script: Buffer): string {
  const text = script.toString('utf8');
  if (script.length > maxScriptBytes || !/^#!\s*\/\S/.test(text) || script.includes(0)) {
    throw new WebRefusal('script-unfit', {limit: maxScriptBytes});
  }
  // With Windows line endings, the interpreter would not be found.
  return text.replaceAll('\r\n', '\n');
}

/** Extracts the ID from the output of `sbatch --parsable` (`123` or `123;cluster`), or returns null. */
export function submittedId(output: string): string | null {
  return /^([1-9]\d{0,9})(;[\w.-]+)?\s*$/.exec(output)?.[1] ?? null;
}
