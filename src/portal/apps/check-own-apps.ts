// Finds the apps in the configuration file that no input could start, with the functions that prepare a launch.

import {placeholdersIn} from '../../base/core/web/app-script.ts';
import {t} from '../../base/text/phrases.ts';
import type {App} from '../../engine/config/app-schema.ts';
import type {KeyPath, Report} from '../../engine/config/message.ts';
import {nearestWord} from '../../engine/config/nearest.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {submitOptionsSchema} from '../jobs/job.ts';
import {isShellScript, slurmOptionsOf} from './form.ts';

const optionNames = Object.keys(submitOptionsSchema.shape);

/** The options of sbatch whose names here are too different for `nearestWord`. */
const sbatchNames = new Map(Object.entries({ntasks: 'tasks', 'job-name': 'name', chdir: 'workDir', gres: 'gpus'}));

export function checkOwnApps({web}: ClusterConfig, report: Report): void {
  for (const [name, app] of Object.entries(web.apps?.own ?? {})) {
    const path = ['web', 'apps', 'own', name];
    if (Object.keys(app.fields).length > 0 && !isShellScript(app.script))
      report('error', [...path, 'script'], t('the fields can be passed only to a script for bash or sh'));
    for (const [field, {type, choices, optional}] of Object.entries(app.fields))
      if (type === 'choice' && choices === undefined && !optional)
        report(
          'error',
          [...path, 'fields', field],
          t('{key} is required because {cause} is set', {key: 'choices', cause: 'type: choice'}),
        );
    const isJob = app.serve === undefined || app.on === 'node';
    if (isJob)
      for (const option of Object.entries(app.slurm)) checkOption(option, app, [...path, 'slurm', option[0]], report);
  }
}

function checkOption(
  [key, value]: readonly [string, string | number],
  {fields}: App,
  path: KeyPath,
  report: Report,
): void {
  if (!optionNames.includes(key)) {
    const near = sbatchNames.get(key) ?? nearestWord(key.replaceAll(/[-_]/g, ''), optionNames);
    const hint =
      near === undefined
        ? t('one of {names}', {names: optionNames.join(', ')})
        : t('did you mean {word}?', {word: near});
    report('error', path, t('unknown job option {name}', {name: key}), hint);
    return;
  }
  const placeholders = placeholdersIn(value);
  const unknown = placeholders.find((name) => !Object.hasOwn(fields, name));
  // What a user enters is not known yet. A digit stands in for it, to test whether braces are allowed in this option.
  const values = Object.fromEntries(Object.keys(fields).map((name) => [name, '1']));
  if ((unknown === undefined && placeholders.length > 0) || isAccepted(key, value, values)) return;
  report(
    'error',
    path,
    unknown === undefined
      ? t('{value} is not a valid value of this job option', {value: `"${value}"`})
      : t('this app has no field {name}', {name: unknown}),
  );
}

function isAccepted(key: string, value: string | number, values: Readonly<Record<string, string>>): boolean {
  try {
    slurmOptionsOf({slurm: {[key]: value}}, values);
    return true;
  } catch (thrown) {
    if (thrown instanceof WebRefusal) return false;
    throw thrown;
  }
}
