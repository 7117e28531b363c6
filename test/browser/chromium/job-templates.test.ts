// Templates keep the request of their job, and the editor refuses a form that could never be filled in.

import {chmodSync, mkdirSync} from 'node:fs';
import {beforeEach, describe, expect, it} from 'vitest';
import {appDirectories} from '../../../src/base/core/web/apps.ts';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('a template', () => {
  const at = useSite({settings: {apps: {...appsSchema.parse({built_in: []}), nodes: ''}}});

  beforeEach(() => {
    const {templates} = appDirectories(at.site.storage.mount);
    mkdirSync(templates, {recursive: true});
    chmodSync(templates, 0o1777);
  });

  it('made from a job submits the same request', async () => {
    const submitLine = 'sbatch --mem=300M -n 3 --cpus-per-task 2 --gpus=1 run.sh';
    at.site.slurm.put({id: '100', submitLine, script: '#!/bin/sh\n#SBATCH --job-name=own\ntrue\n', name: 'own'});
    const {page} = await at.visit('mina', '/apps/template?job=100');
    await page.getByLabel('Title').fill('My template');
    await page.getByRole('button', {name: 'Save'}).click();
    await page.getByRole('button', {name: 'Start'}).click();
    await page.getByRole('heading', {name: 'Job 101'}).waitFor();
    const job = at.site.slurm.jobs().find(({id}) => id === '101');
    expect(job?.submitLine).toContain('--ntasks=3 --cpus-per-task=2 --mem=300M --gpus=1');
    expect(job?.name).toBe('own');
  });

  it('is refused with two fields of one variable, or a minimum above the maximum', async () => {
    const {page} = await at.visit('mina', '/apps/template');
    await page.getByLabel('Title').fill('My template');
    for (const index of [0, 1]) {
      await page.getByRole('button', {name: 'Add a field'}).click();
      await page.getByLabel('Variable').nth(index).fill('mesh');
    }
    await page.getByRole('button', {name: 'Save'}).click();
    await page.getByText('Another field has this variable').waitFor();
    await page.getByLabel('Variable').last().fill('steps');
    await page.getByLabel('Type').last().selectOption('number');
    await page.getByLabel('Minimum').fill('9');
    await page.getByLabel('Maximum').fill('1');
    await page.getByRole('button', {name: 'Save'}).click();
    await page.getByText('Must be at most 1').waitFor();
    await page.getByLabel('Type').last().selectOption('choice');
    await page.getByLabel('Choices').fill('a, b');
    await page.getByLabel('Default').last().fill('c');
    await page.getByRole('button', {name: 'Save'}).click();
    await page.getByText('Must be one of: a, b').waitFor();
  });
});
