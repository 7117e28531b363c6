// The operators' list of compute nodes, and the count of those that can run jobs.

import {describe, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('the compute nodes', () => {
  const at = useSite();

  it('do not count as available while they are drained', async () => {
    at.site.slurm.setNodes([{StateLong: 'drained', Reason: 'fan'}]);
    const {page} = await at.visit('oscar', '/admin');
    await page.getByText('0 of 1 available').waitFor();
    await page.goto(`${at.site.origin}/`);
    await page.getByText('0 of 1 available').waitFor();
  });

  it('are listed for an operator, the unavailable ones first, and can be searched', async () => {
    const nodes = Array.from({length: 120}, (_, index) => ({NodeList: `cn${index + 1}`}));
    at.site.slurm.setNodes([...nodes, {NodeList: 'gpu1', StateLong: 'down*', Reason: 'Not responding'}]);
    const {page} = await at.visit('oscar', '/admin');
    await page.getByRole('row', {name: /^gpu1 down\* Not responding/}).waitFor();
    await page.getByRole('searchbox').fill('cn120');
    await page.getByRole('row', {name: /^cn120 idle/}).waitFor();
  });
});
