// Jobs on the pages, with the real service over a Slurm of the tests: every form of id, whose jobs, how far back, and what a job has written.

import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('the pages of jobs', () => {
  const at = useSite();
  const now = Math.floor(Date.now() / 1000);
  const day = 86_400;
  const ended = (days: number) => ({
    state: 'COMPLETED',
    submittedAt: now - days * day - 60,
    startedAt: now - days * day - 60,
    endedAt: now - days * day,
    forgotten: true,
  });
  /** A followed output is looked at every three seconds. */
  const patient = {timeout: 20_000};
  const row = (page: Page, text: string) => page.locator('tr', {hasText: text});
  const confirm = async (page: Page): Promise<void> =>
    page.getByRole('dialog').getByRole('button', {name: 'Cancel the job'}).click();

  it('open, hold, release and cancel an array that waits', async () => {
    at.site.slurm.put({id: '116_[1-4%1]', name: 'sweep', reason: 'Priority'});
    const {page} = await at.visit('mina', '/jobs');
    await row(page, 'sweep').getByRole('button', {name: 'Hold'}).click();
    await row(page, 'sweep').getByRole('button', {name: 'Release'}).waitFor();
    await page.getByRole('link', {name: '116', exact: true}).click();
    await page.getByRole('heading', {name: 'Job 116'}).waitFor();
    await page.reload();
    await page.getByRole('button', {name: 'Release'}).click();
    await page.getByRole('button', {name: 'Hold'}).waitFor();
    await page.getByRole('button', {name: 'Cancel', exact: true}).click();
    await confirm(page);
    await page.getByText('4 cancelled').waitFor();
    expect(at.site.slurm.jobs().find(({name}) => name === 'sweep')?.state).toBe('CANCELLED');
  });

  it('cancel a waiting job of several components as one', async () => {
    at.site.slurm.put({id: '126+0', name: 'coupled', reason: 'Priority'});
    at.site.slurm.put({id: '126+1', rawId: '127', name: 'coupled', reason: 'Priority'});
    const {page} = await at.visit('mina', '/jobs');
    await row(page, '126+1').getByRole('button', {name: 'Cancel'}).click();
    await page.getByText('they are cancelled together').waitFor();
    await confirm(page);
    await row(page, '126+0').getByText('cancelled').waitFor();
    await row(page, '126+1').getByText('cancelled').waitFor();
  });

  it('show all jobs to an administrator without a Unix account, and lead the array to the action', async () => {
    at.site.slurm.put({id: '116_[1-4%1]', name: 'sweep', reason: 'Priority'});
    const {page} = await at.visit('ada', '/admin/jobs');
    await row(page, 'sweep').waitFor();
    await page.getByRole('searchbox', {name: 'Filter by user'}).fill('oscar');
    await row(page, 'sweep').waitFor({state: 'detached'});
    await row(page, 'train-unet').waitFor();
    await page.getByRole('searchbox', {name: 'Filter by user'}).fill('');
    await page.getByRole('link', {name: '116', exact: true}).click();
    await page.getByRole('heading', {name: 'Job 116'}).waitFor();
    await page.getByRole('button', {name: /Hold/}).click();
    await page.waitForURL(/actions\/slurm-job/);
    expect(new URL(page.url()).searchParams.get('job')).toBe('116');
  });

  it('say how far back they search, and go further', async () => {
    at.site.slurm.put({id: '12', name: 'ten-days-ago', ...ended(10)});
    const {page} = await at.visit('mina', '/jobs');
    await page.getByRole('searchbox').fill('ten-days');
    await page.getByText('of the last 7 days are searched').waitFor();
    await page.getByRole('button', {name: 'Search the last 30 days'}).click();
    await page.getByRole('link', {name: '12', exact: true}).click();
    await page.getByRole('heading', {name: 'Job 12'}).waitFor();
    await page.goBack();
    await row(page, 'ten-days-ago').waitFor();
    expect(await page.getByRole('searchbox').inputValue()).toBe('ten-days');
  });

  it('keep the page of a long list when one comes back to it', async () => {
    for (let id = 200; id < 330; id += 1)
      at.site.slurm.put({id: String(id), name: `relax-${id}`, submittedAt: now - 1000 + id});
    const {page} = await at.visit('mina', '/jobs?name=relax-');
    await page.getByText('1–50 of 131').waitFor();
    await page.getByRole('button', {name: 'Older'}).click();
    await page.getByText('51–100 of 131').waitFor();
    await page.getByRole('link', {name: '260', exact: true}).click();
    await page.getByRole('heading', {name: 'Job 260'}).waitFor();
    await page.goBack();
    await page.getByText('51–100 of 131').waitFor();
    await page.goBack();
    await page.getByText('1–50 of 131').waitFor();
    expect(await page.getByText('0 ms').count()).toBe(0);
  });

  it('draw a progress bar once, also while it moves, and find the file where Slurm says', async () => {
    const {storage, slurm} = at.site;
    const file = 'my runs/bar 1.txt';
    storage.write('mina', file, 'training\n 10%\r 20%');
    const output = `${storage.home('mina')}/my runs/bar %a.txt`;
    slurm.put({
      id: '300_1',
      rawId: '301',
      name: 'bar',
      state: 'RUNNING',
      startedAt: now,
      output,
      submitLine: 'sbatch run.sh -o x',
    });
    const {page} = await at.visit('mina', '/jobs/300_1');
    const shown = page.locator('pre');
    await page.getByText(file).first().waitFor();
    await expect.poll(() => shown.textContent(), patient).toBe('training\n 20%');
    storage.write('mina', file, 'training\n 10%\r 20%\r100%\ndone\n');
    await expect.poll(() => shown.textContent(), patient).toBe('training\n100%\ndone\n');
    slurm.put({id: '300_1', ...ended(0)});
    await page.reload();
    await expect.poll(() => shown.textContent(), patient).toBe('training\n100%\ndone\n');
  });
});
