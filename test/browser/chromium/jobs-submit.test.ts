// Submitting a job on the page, from the form to the end of the job.

import {writeFileSync} from 'node:fs';
import type {Page, Route} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('the page that submits a job', () => {
  const at = useSite();

  it('hands it to Slurm, and shows its end by its event', async () => {
    const {page} = await at.visit('mina', '/submit');
    await page.locator('textarea').fill('#!/bin/bash\n#SBATCH --job-name=quick\ntrue\n');
    await page.getByRole('button', {name: 'Submit the job'}).click();
    await page.getByRole('heading', {name: /^Job \d+$/}).waitFor();
    const job = at.site.slurm.jobs().find(({name}) => name === 'quick');
    expect(job?.user).toBe('mina');
    at.site.slurm.put({id: job?.id ?? '', state: 'COMPLETED', endedAt: Math.floor(Date.now() / 1000)});
    await page.getByText('completed').waitFor();
  });

  const submitted = () => at.site.slurm.jobs().filter(({id}) => Number.parseInt(id, 10) > 48);
  const jobPage = (page: Page) => page.getByRole('heading', {name: /^Job \d+$/}).waitFor();
  async function withScript(lines: string): Promise<Page> {
    const {page} = await at.visit('mina', '/submit');
    await page.locator('textarea').fill(`#!/bin/bash\n${lines}\ntrue\n`);
    return page;
  }

  it('runs the job in the directory of its #SBATCH line', async () => {
    const page = await withScript('#SBATCH --chdir=/scratch/run');
    await page.keyboard.press('Control+Enter');
    await jobPage(page);
    expect(submitted()).toMatchObject([{workDir: '/scratch/run', output: '/scratch/run/slurm-%j.out'}]);
  });

  it('asks before a field overrides a different #SBATCH line', async () => {
    const page = await withScript('#SBATCH --mem=2G\n#SBATCH --time=60');
    await page.getByLabel('Memory per node').fill('20M');
    await page.getByLabel('Time limit').fill('1h');
    await page.getByRole('button', {name: 'Submit the job'}).click();
    await page.getByRole('dialog').getByRole('row', {name: 'Memory per node 20M --mem=2G'}).waitFor();
    expect(await page.getByRole('dialog').locator('tbody tr').count()).toBe(1);
    await page.getByRole('button', {name: 'Submit with the script’s values'}).click();
    await jobPage(page);
    expect(submitted()).toMatchObject([{memory: '2G'}]);
  });

  it('reads a file anew when it is chosen again', async () => {
    const {page} = await at.visit('mina', '/submit');
    const file = `${at.site.storage.mount}/shared/run.sh`;
    for (const text of ['#!/bin/sh\nold\n', '#!/bin/sh\nnew\n']) {
      writeFileSync(file, text);
      await page.locator('input[type=file]').setInputFiles(file);
      await expect.poll(() => page.locator('textarea').inputValue(), {timeout: 20_000}).toBe(text);
      // A browser reports no change while the input still holds the same file.
      expect(await page.locator('input[type=file]').inputValue()).toBe('');
    }
  });

  it('loads a script that is on the cluster', async () => {
    at.site.storage.write('mina', 'stored.sh', '#!/bin/sh\nstored\n');
    const {page} = await at.visit('mina', '/submit');
    await page.getByRole('button', {name: 'Choose a file on the cluster'}).click();
    await page.getByRole('dialog').getByText('stored.sh').click();
    await expect.poll(() => page.locator('textarea').inputValue(), {timeout: 20_000}).toBe('#!/bin/sh\nstored\n');
  });

  it('submits one job if Ctrl+Enter is pressed twice', async () => {
    const page = await withScript('');
    const posts: string[] = [];
    page.on('request', (request) => request.method() === 'POST' && posts.push(request.url()));
    at.site.front.delayMs = 2000;
    await page.keyboard.press('Control+Enter');
    await page.keyboard.press('Control+Enter');
    await jobPage(page);
    expect(posts).toHaveLength(1);
    expect(submitted()).toHaveLength(1);
  });

  it('submits one job if the response is cut after Slurm accepted it', async () => {
    const page = await withScript('');
    const cut = async (route: Route): Promise<void> => {
      await route.fetch();
      await route.abort();
    };
    await page.route('**/api/jobs', cut, {times: 1});
    await page.keyboard.press('Control+Enter');
    await page.getByRole('alert').waitFor();
    await page.keyboard.press('Control+Enter');
    await jobPage(page);
    expect(submitted()).toHaveLength(1);
  });
});
