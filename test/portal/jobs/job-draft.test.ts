// A job that is run again gets the request of the first one, and whatever cannot be copied is named.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import type {Job} from '../../../src/base/core/job.ts';
import {parseSbatchArgs, scriptOptions} from '../../../src/base/core/slurm/parse-sbatch.ts';
import {readQueue} from '../../../src/base/core/slurm/queue.ts';
import {optionsOfFields} from '../../../src/base/core/slurm/submit-form.ts';
import {submitOptionsSchema} from '../../../src/portal/jobs/job.ts';
import {draftOf} from '../../../src/portal/jobs/job-draft.ts';
import {submitArgs} from '../../../src/portal/jobs/sbatch-options.ts';
import {withRows} from '../../support/slurm-runner.ts';

const home = '/home/kim';
const row = {JobArrayID: '7', Name: 'sbatch', WorkDir: home, NumCPUs: '4', NumNodes: '2', 'tres-alloc': 'mem=1G'};
const [job] = (await readQueue(withRows(row), {})).jobs;
const copy = (line: string | null, script = '#!/bin/sh\ntrue\n', changes: Partial<Job> = {}) =>
  draftOf({job: {...job, ...changes}, line, script, home});

it('repeats every submission of the portal', () => {
  const text = fc.stringMatching(/^[a-c][a-c "#\\=]{0,8}[a-c]$/);
  const path = text.map((name) => `/m/${name}`);
  const options = fc.record(
    {
      ...{name: text, comment: text, workDir: path, output: path, error: path, hold: fc.constant(true)},
      ...{tasks: fc.integer({min: 1, max: 9}), memory: fc.constant('4G'), array: fc.constant('1-9%2')},
    },
    {requiredKeys: []},
  );
  const received = (args: readonly string[], script: string) =>
    new Map([...scriptOptions(script).options, ...parseSbatchArgs(args).options]);
  const script = '#!/bin/sh\n#SBATCH --mem=1G -t 5\ntrue\n';
  const property = fc.property(options, (given) => {
    const args = submitArgs(given, script, home);
    const changes = {name: given.name ?? 'sbatch', workDir: given.workDir ?? home};
    const draft = copy(`/usr/bin/sbatch ${args.join(' ')}`, script, changes);
    const again = submitArgs(submitOptionsSchema.parse(optionsOfFields(draft.fields)), draft.script, home);
    expect(received(again, draft.script)).toEqual(received(args, script));
    expect(draft).toMatchObject({origin: 'portal', arguments: null});
  });
  fc.assert(property, {seed: 99});
});

it('keeps options without a field as #SBATCH lines, after those of the script', () => {
  expect(copy('sbatch -c 2 --mem-per-cpu=25M -G a100:1 -H run.sh', '#!/bin/sh\n#SBATCH -G 2\n\ntrue\n')).toEqual({
    script: '#!/bin/sh\n#SBATCH -G 2\n#SBATCH --mem-per-cpu=25M\n#SBATCH --gpus=a100:1\n#SBATCH --hold\n\ntrue\n',
    fields: {cpusPerTask: '2'},
    origin: 'shell',
    arguments: null,
  });
});

it('names the arguments of the script, which it cannot pass again', () => {
  expect(copy('sbatch -n 2 run.sh input.dat -n 9')).toMatchObject({
    fields: {tasks: '2'},
    arguments: 'run.sh input.dat -n 9',
  });
});

it('does not take the command of --wrap for options', () => {
  const script = '#!/bin/sh\n# This script was created by sbatch --wrap.\n\nhead -n 3 x\n';
  expect(copy('sbatch --wrap head -n 3 x -t 5', script)).toEqual({
    script,
    fields: {timeLimit: '5'},
    origin: 'shell',
    arguments: null,
  });
});

it('runs only the task whose page was open', () => {
  expect(copy('sbatch --array=1-9%2 run.sh', undefined, {id: '7_3', taskList: '3'}).fields).toEqual({array: '3'});
});

it('derives the fields from the resources if the command line is unknown', () => {
  expect(copy(null)).toMatchObject({fields: {nodes: '2', tasks: '4', memory: '512'}, origin: 'unknown'});
});
