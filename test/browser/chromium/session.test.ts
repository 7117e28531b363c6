// Whose session is it? Several people in the tabs of one browser, with auth and Redis taken away in between.

import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {signIn} from './open-browser.ts';
import {everyonesPassword} from './site/people.ts';
import {canBrowse, useSite} from './use-site.ts';

const minutes = 60_000;

describe.runIf(canBrowse)('a session', () => {
  const at = useSite();

  const signOut = (page: Page): Promise<void> => page.getByRole('button', {name: 'Sign out'}).click();
  const isLogin = (page: Page): Promise<void> => page.locator('input[name=password]:visible').waitFor();
  const submit = (page: Page): Promise<void> => page.getByRole('button', {name: 'Submit the job'}).click();
  /** The live connection may notice an expired session first and hide the form, so this also presses a hidden button. */
  const pressAfterExpiry = (page: Page, name: string): Promise<void> =>
    page.getByRole('button', {name, includeHidden: true}).dispatchEvent('click');
  const userOf = (page: Page): Promise<string | null> => page.locator('aside b').last().textContent();
  const jobsNamed = (wanted: string) => at.site.slurm.jobs().filter(({name}) => name === wanted);

  it.each([
    ['Redis', () => at.site.redisAway(true), () => at.site.redisAway(false)],
    ['the service', () => at.site.away.add('auth'), () => at.site.away.delete('auth')],
  ])(
    'that cannot be ended while %s does not answer says so, over a reload, and ends by itself',
    async (_who, take, bring) => {
      const {page, context} = await at.visit('mina');
      take();
      await signOut(page);
      await page.getByText('You are not signed out yet').waitFor();
      expect(await page.locator('input[name=password]:visible').count()).toBe(0);
      await page.reload();
      await page.getByText('You are not signed out yet').waitFor();
      const other = await at.tab(context, '/jobs');
      await other.getByText('You are not signed out yet').waitFor();
      bring();
      await isLogin(page);
      await isLogin(other);
      await page.reload();
      await isLogin(page);
    },
  );

  it('of somebody else is noticed before a page does anything, and nothing is done as the wrong person', async () => {
    const {page, context} = await at.visit('mina', '/submit');
    await page.getByLabel('Job name').fill('minas-job');
    const beside = await at.tab(context);
    await beside.locator('main#content h1').waitFor();
    // As another tab does it, and in the same moment: nothing but the service can tell the page.
    await page.evaluate(async (password) => {
      const headers = {'content-type': 'application/json'};
      await fetch('/api/auth/login', {method: 'POST', headers, body: JSON.stringify({name: 'bora', password})});
      document.querySelector<HTMLFormElement>('main form')?.requestSubmit();
    }, everyonesPassword);
    await page.getByText('bora has since signed in with this browser').waitFor();
    expect(at.site.seen).toContainEqual({method: 'POST', path: '/api/jobs', status: 409});
    expect(at.site.slurm.jobs().filter(({user}) => user === 'bora')).toEqual([]);
    expect(jobsNamed('minas-job')).toEqual([]);
    await beside.getByText('bora has since signed in with this browser').waitFor();
    // Back as herself: what was typed is still there, and the job is hers.
    await page.getByRole('button', {name: 'Sign in as mina again'}).click();
    await signIn(page, 'mina');
    expect(await page.getByLabel('Job name').inputValue()).toBe('minas-job');
    await submit(page);
    await page.getByRole('heading', {name: /^Job \d+$/}).waitFor();
    expect(jobsNamed('minas-job').map(({user}) => user)).toEqual(['mina']);
    // The other tab was hers as well.
    await beside.locator('main#content h1:visible').waitFor();
  });

  it('that was signed out in one tab is over in all, and the next person begins afresh in each', async () => {
    const {page, context} = await at.visit('mina', '/submit');
    await page.getByLabel('Job name').fill('minas-job');
    const beside = await at.tab(context);
    await beside.locator('main#content h1').waitFor();
    await signOut(beside);
    await isLogin(beside);
    await isLogin(page);
    await signIn(beside, 'bora');
    await page.locator('main#content h1:visible').waitFor();
    expect(await userOf(page)).toBe('bora');
    await page.goto(`${at.site.origin}/submit`);
    expect(await page.getByLabel('Job name').inputValue()).toBe('');
  });

  it('that began and was signed out between two polls of a tab is cleared from that tab', async () => {
    const {page, context} = await at.open('/submit');
    await isLogin(page);
    // Browsers delay the timers of a background tab. Timer IDs count upwards, so this stops the poll.
    await page.evaluate(() => {
      for (let id = window.setTimeout(() => undefined); id > 0; id -= 1) window.clearInterval(id);
    });
    await signIn(page, 'mina');
    await page.getByLabel('Job name').fill('minas-job');
    const beside = await at.tab(context);
    await signOut(beside);
    await isLogin(beside);

    const reloaded = page.waitForEvent('load');
    await page.evaluate(() => window.dispatchEvent(new Event('focus')));
    await reloaded;

    expect(await page.evaluate(() => JSON.stringify({...sessionStorage}))).toBe('{}');
  });

  it('leaves nothing to the next person in the same tab, however it ended', async () => {
    const {page} = await at.visit('mina', '/submit');
    const write = async (): Promise<void> => {
      await page.locator('textarea').fill('#!/bin/bash\necho a secret of mina\n');
      await page.getByLabel('Job name').fill('minas-job');
    };
    const look = async (): Promise<void> => {
      expect(await userOf(page)).toBe('bora');
      await page.goto(`${at.site.origin}/submit`);
      expect(await page.locator('textarea').inputValue()).not.toContain('secret');
      expect(await page.getByLabel('Job name').inputValue()).toBe('');
      expect(await page.evaluate(() => JSON.stringify({...sessionStorage, ...localStorage}))).not.toContain('mina');
    };
    await write();
    await signOut(page);
    await isLogin(page);
    expect(await page.evaluate(() => JSON.stringify({...sessionStorage}))).toBe('{}');
    await signIn(page, 'bora');
    await look();
    await signOut(page);
    await isLogin(page);
    await signIn(page, 'mina');
    await page.goto(`${at.site.origin}/submit`);
    await write();
    await at.site.endSessions('mina');
    at.site.pass(6_000);
    await page.getByText('Your session has ended').waitFor({timeout: 20_000});
    await signIn(page, 'bora');
    await expect.poll(() => new URL(page.url()).pathname).toBe('/');
    await page.locator('main#content h1').first().waitFor();
    await look();
  });

  it('leaves an upload that was under way to its own person alone', async () => {
    const files = (user: string): string => `/files?${new URLSearchParams({path: at.site.storage.home(user)})}`;
    const {page} = await at.visit('mina', files('mina'));
    await page.getByText('train.sh').waitFor();
    at.site.faults.push({method: 'PATCH', path: /uploads/, how: 'refused', times: 1000});
    const file = {name: 'minas.bin', mimeType: 'application/octet-stream', buffer: Buffer.alloc(100_000, 7)};
    await page.locator('input[type=file]').first().setInputFiles(file);
    await page.getByText('trying again').first().waitFor();
    await at.site.endSessions('mina');
    at.site.pass(11 * minutes);
    await page.getByText('Your session has ended').waitFor({timeout: 30_000});
    at.site.faults.length = 0;
    const before = at.site.seen.length;
    await signIn(page, 'bora');
    await expect.poll(() => new URL(page.url()).pathname).toBe('/');
    await page.goto(at.site.origin + files('bora'));
    await page.getByRole('button', {name: 'New directory'}).waitFor();
    expect(await page.getByText('minas.bin').count()).toBe(0);
    const sent = at.site.seen.slice(before).filter(({method, status}) => method === 'PATCH' && status < 400);
    expect(sent).toEqual([]);
    const own = await at.visit('mina', files('mina'));
    await own.page.getByText('Choose the same file again to resume').waitFor();
    await own.page.getByText('minas.bin').first().waitFor();
  });

  it('that ends while a form is filled in keeps every field for the same person, also over a reload', async () => {
    const {page} = await at.visit('mina', '/submit');
    const fields = {
      'Job name': 'train',
      Nodes: '2-4',
      Tasks: '8',
      'CPUs per task': '2',
      'Memory per node': '4GB',
      'Time limit': '1h',
    };
    const typed = async (): Promise<Record<string, string>> => {
      const values = Object.keys(fields).map(async (label) => {
        return [label, await page.getByLabel(label, {exact: true}).inputValue()] as const;
      });
      return Object.fromEntries(await Promise.all(values));
    };
    await page.locator('textarea').fill('#!/bin/bash\nsleep 1\n');
    for (const [label, value] of Object.entries(fields)) await page.getByLabel(label, {exact: true}).fill(value);
    await page.getByLabel('Partition').selectOption('main');
    await at.site.endSessions('mina');
    at.site.pass(11 * minutes);
    await pressAfterExpiry(page, 'Submit the job');
    await page.getByText('Your session has ended').waitFor();
    await signIn(page, 'mina');
    expect(await typed()).toEqual(fields);
    await page.reload();
    await page.locator('textarea').waitFor();
    expect(await typed()).toEqual(fields);
    expect(await page.locator('textarea').inputValue()).toBe('#!/bin/bash\nsleep 1\n');
    expect(await page.getByLabel('Partition').inputValue()).toBe('main');
    await submit(page);
    await page.getByRole('heading', {name: /^Job \d+$/}).waitFor();
    const [job] = jobsNamed('train');
    expect(job).toMatchObject({user: 'mina', memory: '4G', timeLimit: '1:00:00'});
  });

  it('of an administrator keeps a dialog that was being filled in', async () => {
    const {page} = await at.visit('ada', '/admin/users');
    await page.getByRole('button', {name: 'Add a user'}).click();
    await page.getByLabel('Display name').fill('Kim Minji');
    await at.site.endSessions('ada');
    at.site.pass(11 * minutes);
    await pressAfterExpiry(page, 'Save');
    await page.getByText('Your session has ended').waitFor();
    expect(await page.getByRole('dialog').isVisible()).toBe(false);
    await signIn(page, 'ada');
    expect(await page.getByLabel('Display name').inputValue()).toBe('Kim Minji');
  });
});
