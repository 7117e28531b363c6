// The first page of each role in a browser.

import {mkdirSync} from 'node:fs';
import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {signIn} from './open-browser.ts';
import {canBrowse, useSite} from './use-site.ts';

const panel = (page: Page, name: string) => page.getByRole('region', {name});

describe.runIf(canBrowse)('the first page', () => {
  const at = useSite();

  it('shows a user their jobs, the free resources, their disk usage and one line about the cluster', async () => {
    const {page} = await at.visit('mina');
    const jobs = panel(page, 'Running and pending jobs');
    await jobs.getByRole('row', {name: /^48 relax-bulk pending .* expected to start at /}).waitFor();
    expect(await jobs.getByRole('link').allInnerTexts()).toEqual(['47', '48']);
    await panel(page, 'Free resources').getByRole('row', {name: 'main (default) 4 of 8 1 of 4 1 about 2 h'}).waitFor();
    await panel(page, 'Disk usage')
      .getByText(/^\d+ KiB$/)
      .waitFor();
    await page.getByText('The cluster is working normally.').waitFor();
    at.site.show('owner-lost');
    await page.getByText('The cluster is running, with a warning').waitFor();
    expect(await page.locator('body').innerText()).not.toMatch(/galera|mariadb|keepalived|VIP|fault tolerance/i);
    at.site.live.cut(true);
    await page.getByText('The state of the cluster is not known').waitFor();
  });

  it('warns a user about their lost jobs and a nearly full quota', async () => {
    const {page} = await at.open();
    const volume = {freeBytes: 1000, totalBytes: 2000};
    const usage = {path: '/home/mina', bytes: 95, quotaBytes: 100, entries: 1, incomplete: null, volume};
    await page.route('**/api/files/usage', (route) => route.fulfill({json: {...usage, measuredAt: new Date()}}));
    await page.route('**/api/jobs/lost', (route) => route.fulfill({json: [{at: 5, count: 3, ids: [31, 32]}]}));
    await signIn(page, 'mina');
    const warnings = page.locator('[role=alert][data-level=warning]');
    await warnings.getByText('removed 3 of your jobs from the queue (31, 32, …).').waitFor();
    await warnings.getByText('Your quota is almost used').waitFor();
  });

  it('shows an operator the cluster, and their own overview with an incomplete disk usage as such', async () => {
    mkdirSync(`${at.site.storage.home('oscar')}/of-root`, {mode: 0o700});
    const {page} = await at.visit('oscar');
    await page.getByRole('heading', {name: 'Cluster', level: 1}).waitFor();
    await page.getByRole('link', {name: 'My overview'}).click();
    await panel(page, 'Running and pending jobs').getByRole('link', {name: '46'}).waitFor();
    await panel(page, 'Disk usage')
      .getByText(/^at least \d+ \w*B$/)
      .waitFor();
  });
});
