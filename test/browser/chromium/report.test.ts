// The report of the cluster and a user's own usage in a browser.

import {readFileSync} from 'node:fs';
import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

const panel = (page: Page, name: string) => page.getByRole('region', {name, exact: true});
const statusOf = (page: Page, path: string) => page.evaluate(async (url) => (await fetch(url)).status, path);

async function download(page: Page, format: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', {name: `Download ${format}`}).click(),
  ]);
  return readFileSync(await file.path(), 'utf8');
}

describe.runIf(canBrowse)('reports', () => {
  const at = useSite();

  it('show a user only their own usage in the chosen months', async () => {
    const now = new Date();
    const start = new Date(now.getFullYear(), now.getMonth() - 6, 10);
    const month = `${start.getFullYear()}-${String(start.getMonth() + 1).padStart(2, '0')}`;
    const startedAt = start.getTime() / 1000;
    const job = {state: 'COMPLETED', submittedAt: startedAt - 600, startedAt, endedAt: startedAt + 3600};
    at.site.slurm.put({...job, id: '1', cpus: 4});
    at.site.slurm.put({...job, id: '2', cpus: 64, user: 'oscar'});
    const {page} = await at.visit('mina', '/usage');
    await page.getByLabel('First month').selectOption(month);
    await page.getByLabel('Last month').selectOption(month);
    await panel(page, 'Usage by month').getByRole('row', {name: 'total 1 4.0 0.0 10.0 10.0 25 50'}).waitFor();
    expect(await download(page, 'CSV')).toContain(`"${month}","default","mina",1,4,0,10,10,25,50\r\n`);
    expect(await statusOf(page, '/api/monitoring/report')).toBe(403);
    for (const query of ['user=oscar', 'from=2026-13', 'from=2026-05&to=2026-01', 'from=2001-01'])
      expect([query, await statusOf(page, `/api/jobs/report?${query}`)]).toEqual([query, 422]);
  });

  it('show an operator all usage and the availability, and keep names as text in the page and the files', async () => {
    const {page} = await at.visit('oscar', '/admin/report');
    await panel(page, 'Usage by user').getByRole('cell', {name: '<img src=x>'}).waitFor();
    await panel(page, 'Availability')
      .getByRole('row', {name: /^2026-12 /})
      .waitFor();
    const csv = await download(page, 'CSV');
    expect(csv).toMatch(/^\ufeff"Cluster report/);
    expect(csv).toContain('"물리학과"');
    expect(csv).toContain(`"'=1+1"`);
    expect(await download(page, 'HTML')).toContain('<td>&#60;img src=x&#62;</td>');
  });
});
