// The fields of the portal's submit form, and where they contradict the `#SBATCH` lines of a script.

import {toSlurmMemory, toSlurmTime} from '../slurm-units.ts';
import {scriptOptions} from './parse-sbatch.ts';
import {bytesOf, requestedSeconds} from './values.ts';

/** The sbatch option of each field. */
export const formOptions = {
  name: 'job-name',
  partition: 'partition',
  nodes: 'nodes',
  tasks: 'ntasks',
  cpusPerTask: 'cpus-per-task',
  memory: 'mem',
  gpus: 'gpus',
  timeLimit: 'time',
  array: 'array',
  workDir: 'chdir',
} as const;

export type FormField = keyof typeof formOptions;
export const formFields = Object.keys(formOptions) as readonly FormField[];

type Fields = Readonly<Record<string, string>>;

/** Omits the empty fields. A count that is no number stays as typed, so that its validation can explain it. */
export function optionsOfFields(fields: Fields): Readonly<Record<string, string | number>> {
  const isCount = (name: string, text: string) => ['tasks', 'cpusPerTask', 'gpus'].includes(name) && /^\d+$/.test(text);
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, text]) =>
      text === '' ? [] : [[name, isCount(name, text) ? Number(text) : text]],
    ),
  );
}

/** Other ways to request the same resource. */
const alternatives: Readonly<Partial<Record<FormField, readonly string[]>>> = {
  memory: ['mem-per-cpu', 'mem-per-gpu'],
  gpus: ['gpus-per-node', 'gpus-per-task'],
};

const meaningOf: Readonly<Partial<Record<FormField, (text: string) => number | null>>> = {
  // sbatch takes a plain number as megabytes.
  memory: (text) => bytesOf(toSlurmMemory(text).replace(/\d$/, '$&M')),
  timeLimit: (text) => requestedSeconds(toSlurmTime(text)),
};

export type Conflict = {readonly field: FormField; readonly value: string; readonly directive: string};

export function conflictsOf(fields: Fields, script: string): readonly Conflict[] {
  const {options} = scriptOptions(script);
  return formFields.flatMap((field) => {
    const value = fields[field] ?? '';
    const option = [formOptions[field], ...(alternatives[field] ?? [])].find((name) => options.has(name));
    if (value === '' || option === undefined) return [];
    const own = options.get(option) ?? '';
    const meaning = (text: string) => meaningOf[field]?.(text) ?? text;
    const isSame = option === formOptions[field] && meaning(own) === meaning(value);
    return isSame ? [] : [{field, value, directive: `--${option}=${own}`}];
  });
}
