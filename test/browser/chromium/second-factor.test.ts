// The second factor in a browser: the setup at sign-in and in the profile, the sign-in, and the reset.

import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {appCode} from '../../portal/support/memory-sign-in.ts';
import {signIn} from './open-browser.ts';
import {everyonesPassword} from './site/people.ts';
import {canBrowse, useSite} from './use-site.ts';

async function enter(page: Page, field: string, value: string): Promise<void> {
  const input = page.locator(`input[name=${field}]:visible`);
  await input.fill(value);
  await input.press('Enter');
}

async function enterPassword(page: Page, name: string): Promise<void> {
  await page.locator('input[name=name]:visible').fill(name);
  await enter(page, 'password', everyonesPassword);
}

async function shownKey(page: Page): Promise<string> {
  return (await page.locator('code', {hasText: /^([A-Z2-7]{4} ?){8}$/}).textContent()) ?? '';
}

describe.runIf(canBrowse)('a second factor', () => {
  const at = useSite({settings: {secondFactor: {required_roles: ['operator']}}});

  it('is set up at the sign-in of a role that requires it, and then accepts each code once, in Korean', async () => {
    const {page: admin} = await at.visit('ada', '/admin/users');
    await admin.getByRole('row', {name: /oscar/}).getByRole('button').click();
    await admin.getByRole('button', {name: 'Issue a setup code'}).click();
    const setupCode = await admin.getByRole('alert').locator('code').innerText();
    const {page, complaints} = await at.open('/profile', {language: 'ko'});
    await enterPassword(page, 'oscar');
    await enter(page, 'code', setupCode);
    await page.getByRole('img', {name: '인증 앱용 QR 코드'}).waitFor();
    const key = await shownKey(page);
    const [recoveryCode = ''] = await page.getByRole('list', {name: '복구 코드'}).locator('li').allTextContents();
    const used = appCode(key, Date.now());
    await enter(page, 'code', used);
    await page.getByText('남은 복구 코드: 10개').waitFor();
    await page.getByRole('button', {name: '로그아웃'}).click();
    await enterPassword(page, 'oscar');
    await enter(page, 'code', used);
    await page.getByText('코드가 올바르지 않거나 이미 사용되었습니다').waitFor();
    await enter(page, 'code', recoveryCode);
    await page.locator('main#content h1:visible').waitFor();
    expect(complaints.filter((line) => !/status of 40[13]/.test(line))).toEqual([]);
  });

  it('is set up in the profile, used for a sign-in, and reset by an administrator', async () => {
    const {page} = await at.visit('mina', '/profile');
    await page.getByRole('button', {name: 'Set up', exact: true}).click();
    await enter(page, 'password', everyonesPassword);
    const key = await shownKey(page);
    await enter(page, 'code', appCode(key, Date.now()));
    await page.getByText('The second factor is on').waitFor();
    await page.getByRole('button', {name: 'Sign out'}).click();
    await enterPassword(page, 'mina');
    await enter(page, 'code', appCode(key, Date.now() + 30_000));
    await page.locator('main#content h1:visible').waitFor();
    await page.getByRole('button', {name: 'Sign out'}).click();

    const {page: admin} = await at.visit('ada', '/admin/users');
    await admin.getByRole('row', {name: /mina/}).getByRole('button').click();
    const reset = admin.getByRole('button', {name: 'Reset the second factor'});
    await reset.click();
    await reset.nth(1).click();
    await reset.first().waitFor({state: 'detached'});
    await signIn(page, 'mina');
    expect(at.site.log.join('')).toMatch(/"event":"second-factor-reset","user":"mina","by":"ada"/);
  });
});
