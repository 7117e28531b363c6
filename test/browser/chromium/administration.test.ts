// The pages of operators and administrators: users, logs, alerts, the audit log and the forms of actions.

import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {signIn} from './open-browser.ts';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('administration', () => {
  const at = useSite();
  const edit = (page: Page, name: string) => page.getByRole('button', {name: `Edit ${name}`}).click();
  const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).last().click();

  it('refuses an edit of a user who was changed meanwhile, and records the edit that succeeds', async () => {
    const {page} = await at.visit('ada', '/admin/users');
    const rename = async (): Promise<void> => {
      await page.getByLabel('Display name').fill('Oscar O.');
      await press(page, 'Save');
    };
    await edit(page, 'oscar');
    at.site.changeUser('oscar', {role: 'user'});
    await rename();
    await page.getByText('someone else has changed this user').waitFor();
    await press(page, 'Cancel');
    await page.getByRole('row', {name: /oscar.* user /}).waitFor();
    await edit(page, 'oscar');
    await rename();
    await page.getByRole('row', {name: /Oscar O\. user /}).waitFor();
    await page.getByRole('link', {name: 'Audit log'}).click();
    await page.getByText('kernel update').waitFor();
    await page.getByText('Portal users').click();
    await page.getByRole('row', {name: /oscar .*edited .*Display name: Oscar O\. .*ada/}).waitFor();
  });

  it("shows an administrator's own one-time password until it is noted, although the session has ended", async () => {
    const {page} = await at.visit('ada', '/admin/users');
    await edit(page, 'ada');
    await press(page, 'New one-time password');
    await press(page, 'New one-time password');
    await expect
      .poll(() => page.evaluate(async () => (await fetch('/api/auth/me')).status), {timeout: 20_000})
      .toBe(401);
    await page.locator('main#content').waitFor({state: 'hidden'});
    const password = await page.getByRole('alert').locator('code').innerText();
    await press(page, 'I have noted it');
    await page.locator('input[name=name]').fill('ada');
    await page.locator('input[name=password]').fill(password);
    await page.keyboard.press('Enter');
    await page.locator('input[name=new]').waitFor();
  });

  it('lets the server filter the logs', async () => {
    const {page} = await at.visit('oscar', '/admin/logs');
    const request = page.waitForRequest(/\/logs\?.*text=WSREP/);
    await page.getByLabel('Filter by text').fill('WSREP');
    await request;
    await expect
      .poll(() => page.locator('tbody tr').allInnerTexts(), {timeout: 20_000})
      .toEqual([expect.stringContaining('WSREP')]);
  });

  it('lists an alert that was raised before the page was opened', async () => {
    const alert = {code: 'VipNoOwner', where: 'cluster', was: null, what: 'no owner', params: {vip: '10.0.0.9'}};
    await at.site.tell({kind: 'alert', ...alert, level: 'critical', at: Date.now() - 60_000});
    const {page} = await at.visit('oscar', '/monitoring/events');
    await page.locator('article').getByText('no owner').waitFor();
  });

  it('shows the configuration to an operator, as the API does', async () => {
    const {page} = await at.visit('oscar', '/admin/config');
    await page.getByRole('cell', {name: 'cluster.name', exact: true}).waitFor();
  });

  it('requires the reason for a drain in the form, in Korean, and gives it to the audit log', async () => {
    const {page} = await at.open('/admin/actions/slurm-node?nodes=node001', {language: 'ko'});
    await signIn(page, 'oscar');
    await page.locator('select[name=mode]').selectOption({label: '드레인'});
    await press(page, '계획 보기');
    await page.getByText('필수 항목입니다.').waitFor();
    await page.locator('input[name=why]').fill('bad DIMM');
    await press(page, '계획 보기');
    await press(page, '이 계획 실행');
    await expect.poll(() => at.site.runs[0]?.meta.reason, {timeout: 20_000}).toBe('bad DIMM');
  });
});
