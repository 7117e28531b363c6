// Submitting a job on the page, from the form to the end of the job.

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
});
