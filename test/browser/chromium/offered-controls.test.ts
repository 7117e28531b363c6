// The pages for nodes and apps offer only the controls that apply, and show the script that they would submit.

import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {canBrowse, useSite} from './use-site.ts';

const report = {
  title: 'Report',
  fields: {address: {label: 'Project page', default: 'first'}},
  script: 'echo "$address"',
};

/** The test site's Slurm runs no apps, so the list of sessions is replaced. */
async function showSessions(page: Page, origin: string): Promise<void> {
  const job = {id: '7', name: 'shell', user: 'mina', state: 'RUNNING', phase: 'running', timeLimitSeconds: 3600};
  const common = {app: 'shell', serve: 'terminal', values: {}, log: 'home/mina/session.log', open: null};
  const json = [
    {...common, id: '1', title: 'Limited', state: 'running', job},
    {...common, id: '2', title: 'Unlimited', state: 'running', job: {...job, timeLimitSeconds: null}},
    {...common, id: '3', title: 'Crashed', state: 'failed'},
  ];
  await page.route('**/api/jobs/sessions', (route) => route.fulfill({json}));
  await page.goto(`${origin}/apps`);
  await page.getByRole('article', {name: 'Crashed'}).waitFor({timeout: 120_000});
}

describe.runIf(canBrowse)('the controls of a page', () => {
  const at = useSite({settings: {apps: {...appsSchema.parse({built_in: [], own: {report}}), nodes: ''}}});

  it('offer neither to resume an idle node nor to end the maintenance of a controller in service', async () => {
    const {page} = await at.visit('ada', '/admin');
    const buttonsOf = (host: string) => page.getByRole('button', {name: host}).allInnerTexts();
    await page.getByRole('button', {name: 'Start maintenance: server2'}).waitFor();
    await expect.poll(() => buttonsOf('server2'), {timeout: 120_000}).toEqual(['Start maintenance']);
    await page.getByRole('row', {name: /^node001 .*idle/}).waitFor({timeout: 120_000});
    expect(await buttonsOf('node001')).toEqual(['Drain', 'Reboot']);
  });

  it('offer more time only to an operator and for a session with a limit, and the log after a failure', async () => {
    for (const [name, offers] of [
      ['mina', [0, 0]],
      ['oscar', [1, 0]],
    ] as const) {
      const {page} = await at.visit(name, '/profile');
      await showSessions(page, at.site.origin);
      const session = (title: string) => page.getByRole('article', {name: title, exact: true});
      const offersIn = (title: string) => session(title).getByRole('button', {name: 'Extend by 1 hour'}).count();
      expect([await offersIn('Limited'), await offersIn('Unlimited')]).toEqual(offers);
      expect(await session('Crashed').getByRole('link', {name: 'Log'}).getAttribute('href')).toContain('session.log');
    }
  });

  it('preview the variable that a field exports, although its label hides the name', async () => {
    const {page} = await at.visit('mina', '/apps/start/report');
    await page.getByLabel('Project page').fill('second', {timeout: 120_000});
    const script = page.getByRole('region', {name: 'report', exact: true});
    await expect
      .poll(() => script.innerText(), {timeout: 30_000})
      .toContain(`export address='second'\necho "$address"`);
  });
});
