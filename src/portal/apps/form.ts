// Turns an app and its submitted form into validated values, sbatch options and a script. All functions are pure.

import * as z from 'zod';
import {optionsOfFields} from '../../base/core/slurm/submit-form.ts';
import {optionsWithValues, placeholdersIn, scriptWithValues, type Values} from '../../base/core/web/app-script.ts';
import {expects} from '../../base/text/web/field-rules.ts';
import type {App, AppField} from '../../engine/config/app-schema.ts';
import {inputFault} from '../app/input-fault.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {type SubmitOptions, submitOptionsSchema} from '../jobs/job.ts';

function schemaOf({type, min = -1e15, max = 1e15, choices = []}: AppField): z.ZodType {
  if (type === 'number')
    return z
      .string()
      .regex(/^-?\d+(\.\d+)?(e-?\d+)?$/, expects('number'))
      .transform(Number)
      .pipe(z.number().min(min).max(max));
  if (type === 'choice') return z.enum(choices.map(String));
  return z
    .string()
    .regex(type === 'text' ? /^\P{Cc}*$/u : /^\/\P{Cc}*$/u, expects(type === 'text' ? 'one-line' : 'path'));
}

/**
 * One value for every field, empty if an optional field was left empty. Throws `input-invalid` with the field's name.
 */
export function valuesOf({fields}: App, typed: Values): Values {
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => {
      const value = String((Object.hasOwn(typed, name) ? typed[name] : field.default) ?? '').trim();
      if (value === '' && !field.optional) throw new WebRefusal('input-invalid', {field: name, rule: 'needed'});
      const {error} = schemaOf(field).safeParse(value, {reportInput: true});
      if (value !== '' && error !== undefined) throw faultAt(error, name);
      return [name, value];
    }),
  );
}

/** Throws `input-invalid` for a field that cannot be filled in, or that refuses its own default. */
export function checkFields({fields}: Pick<App, 'fields'>): void {
  for (const [name, field] of Object.entries(fields)) {
    const {min, max, default: initial = ''} = field;
    if (min !== undefined && max !== undefined && min > max)
      throw new WebRefusal('input-invalid', {field: `fields.${name}.min`, rule: 'most', limit: max});
    const {error} = schemaOf(field).safeParse(String(initial), {reportInput: true});
    if (initial !== '' && error !== undefined) throw faultAt(error, `fields.${name}.default`);
  }
}

function faultAt({issues}: z.ZodError, name: string): WebRefusal {
  return inputFault({issues: issues.map((issue) => ({...issue, path: [name]}))});
}

/** Throws `input-invalid`, naming the form field if one caused the error. */
export function slurmOptionsOf({slurm}: Pick<App, 'slurm'>, values: Values): SubmitOptions {
  const filled = optionsOfFields(Object.fromEntries(optionsWithValues(slurm, values)));
  const {data, error} = submitOptionsSchema.safeParse(filled, {reportInput: true});
  if (error === undefined) return data;
  const key = String(error.issues[0]?.path[0] ?? 'slurm');
  throw faultAt(error, placeholdersIn(slurm[key]).find((name) => name in values) ?? key);
}

export function isShellScript(script: string): boolean {
  return !script.startsWith('#!') || /^#!.*\b(ba|da)?sh\b/.test(script);
}

/** Throws `template-not-shell`. */
export function scriptOf({script}: Pick<App, 'script'>, values: Values): string {
  if (Object.keys(values).length > 0 && !isShellScript(script)) throw new WebRefusal('template-not-shell');
  return scriptWithValues(script, values);
}

export function titleOf({title}: Pick<App, 'title'>): string {
  return typeof title === 'string' ? title : title.en;
}
