// The rules that apply to users' templates but not to the apps of the site, which an administrator writes.

import type {Params} from '../../base/core/message.ts';
import type {FieldRule} from '../../base/text/web/field-rules.ts';
import type {App} from '../../engine/config/app-schema.ts';

export type TemplateFault = Params & {readonly field: string; readonly rule: FieldRule};
type Template = Pick<App, 'title' | 'fields' | 'slurm' | 'script'>;

const maxFields = 100;

/** Finds what would overload or break the page of anyone who sees the template. */
export function shapeFault({fields, slurm}: Template): TemplateFault | undefined {
  if (Object.keys(fields).length > maxFields) return {field: 'fields', rule: 'most', limit: maxFields};
  const options = Object.keys(slurm);
  if (options.length > maxFields) return {field: 'slurm', rule: 'most', limit: maxFields};
  return options.every((name) => /^[A-Za-z]{1,32}$/.test(name)) ? undefined : {field: 'slurm', rule: 'form'};
}

/** Lower-case variables that curl, wget, Python, npm, Yarn and bash obey. */
const obeyedVariable = /_proxy$|^(npm_config|yarn)_|^(histchars|auto_resume)$/;
const changesDirection = /\p{Bidi_Control}/u;
/** Control characters and separators that a page hides or shows as a line break, although the shell sees none. */
const hidesText = /(?![\t\n]|\r\n)[\p{Cc}\p{Zl}\p{Zp}]/u;

/** Finds what would let a template do more than its reader expects. */
export function disguiseFault({title, fields, slurm, script}: Template): TemplateFault | undefined {
  const variable = Object.keys(fields).find((name) => obeyedVariable.test(name));
  if (variable !== undefined) return {field: `fields.${variable}`, rule: 'own-variable'};
  if (hidesText.test(script)) return {field: 'script', rule: 'visible'};
  const parts = [
    ...Object.entries({script, title, slurm}),
    ...Object.entries(fields).map(([name, field]) => [`fields.${name}`, field] as const),
  ];
  const disguised = parts.find(([, part]) => changesDirection.test(JSON.stringify(part)));
  return disguised && {field: disguised[0], rule: 'visible'};
}
