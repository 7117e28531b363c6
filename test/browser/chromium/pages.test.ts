// The three applications in Debian's Chromium at the tests' site: what a reader sees, can do, and is never told wrongly.

import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {everyPage} from './every-page.ts';
import type {Reads} from './open-browser.ts';
import {onceGiven} from './site/people.ts';
import {canBrowse, useSite} from './use-site.ts';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const minutes = 60_000;

describe.runIf(canBrowse)('the pages', () => {
  const at = useSite();

  it('tell a wrong password, then how long the account is locked', async () => {
    const {page} = await at.open();
    const guess = async (): Promise<void> => {
      await page.locator('input[name=name]').fill('mina');
      await page.locator('input[name=password]').fill('guess');
      await page.locator('button[type=submit]').click();
    };
    await guess();
    await page.getByText('incorrect user name or password').waitFor();
    const body = JSON.stringify({name: 'mina', password: 'guess'});
    const headers = {'content-type': 'application/json'};
    for (let guesses = 0; guesses < 10; guesses += 1) {
      await fetch(`${at.site.origin}/api/auth/login`, {method: 'POST', headers, body});
      // Each wait is twice as long as the one before it.
      at.site.pass(2 * minutes);
    }
    await page.locator('input[name=password]:not([disabled])').waitFor();
    await guess();
    await page.getByText('incorrect user name or password').waitFor();
    await page.locator('input[name=password]:not([disabled])').waitFor();
    await guess();
    await page.getByText(/locked for [12] m/).waitFor();
  });

  it('offer the outside provider where there is one, back to where somebody was, and say when it is out of order', async () => {
    const outside = (page: Page) => page.getByRole('link', {name: 'Sign in with your organisation'});
    const without = await at.open('/monitoring');
    await without.page.locator('button[type=submit]').waitFor();
    expect(await outside(without.page).count()).toBe(0);
    await at.reopen({provider: 'ready'});
    const ready = await at.open('/monitoring');
    await outside(ready.page).waitFor();
    expect(await outside(ready.page).getAttribute('href')).toBe('/api/auth/oidc/start?to=%2Fmonitoring');
    await at.reopen({provider: 'not-ready'});
    const broken = await at.open('/monitoring');
    await broken.page.getByText('is currently unavailable').waitFor();
    expect(await outside(broken.page).count()).toBe(0);
  });

  it('say why the outside provider sent somebody back, once, and nothing that somebody else wrote into the address', async () => {
    const {page} = await at.open('/monitoring?sign-in=no-user');
    await page.getByText('the portal has no user with that name').waitFor();
    expect(new URL(page.url()).search).toBe('');
    await page.reload();
    await page.locator('button[type=submit]').waitFor();
    expect(await page.getByText('the portal has no user with that name').count()).toBe(0);
    await page.goto(`${at.site.origin}/monitoring?sign-in=call%20this%20number`);
    await page.locator('button[type=submit]').waitFor();
    expect(await page.getByText('call this number').count()).toBe(0);
  });

  it('show nothing before a one-time password was replaced', async () => {
    const {page} = await at.open();
    await page.locator('input[name=name]').fill('first');
    await page.locator('input[name=password]').fill(onceGiven);
    await page.locator('button[type=submit]').click();
    await page.getByRole('heading', {name: 'Choose a password'}).waitFor();
    expect(await page.getByRole('navigation').count()).toBe(0);
    await page.locator('input[name=old]').fill(onceGiven);
    await page.locator('input[name=new]').fill('four quiet words here');
    await page.locator('input[name=again]').fill('four quiet words here');
    await page.getByRole('button', {name: 'Change the password'}).click();
    await page.getByRole('heading', {name: 'Cluster', exact: true}).waitFor();
  });

  it('follow the cluster live, and say loudly when nobody tells them any more', async () => {
    const {page} = await at.visit('mina', '/monitoring');
    const strip = page.locator('header').first();
    await strip.getByText('ok', {exact: true}).waitFor();
    at.site.show('owner-lost');
    await strip.getByText('fault tolerance: 0 controllers').waitFor();
    await page.getByText('stale', {exact: false}).first().waitFor();
    at.site.live.cut(true);
    await page.getByText(/No updates for/).waitFor();
    // What was known last is no verdict.
    await strip.getByText('unknown', {exact: true}).waitFor();
    at.site.live.cut(false);
    await strip.getByText('warning', {exact: true}).waitFor({timeout: 20_000});
    expect(await page.getByText(/No updates for/).count()).toBe(0);
  });

  it('renew a session that ran out when they are opened again, and are live anew', async () => {
    const {page} = await at.visit('mina');
    at.site.pass(11 * minutes);
    const before = at.site.live.opened();
    await page.goto(`${at.site.origin}/monitoring/events`);
    await page.getByRole('heading', {name: 'Events', exact: true}).waitFor();
    await expect.poll(() => at.site.live.opened(), {timeout: 15_000}).toBeGreaterThan(before);
    await page.locator('header').first().getByText('ok', {exact: true}).waitFor();
  });

  it('keep a session of which nobody can say whether it goes on, and go on with it when somebody can', async () => {
    const {page} = await at.visit('mina', '/');
    at.site.redisAway(true);
    at.site.pass(11 * minutes);
    await page.keyboard.press('g');
    await page.keyboard.press('j');
    await page.getByText('the session store (Redis) is not responding').first().waitFor();
    expect(await page.locator('input[name=password]').count()).toBe(0);
    at.site.redisAway(false);
    await page.locator('main#content').getByRole('button', {name: 'Try again'}).click();
    await page.getByRole('heading', {name: 'My jobs', level: 1}).waitFor();
    await page.getByRole('table').waitFor();
    expect(await page.locator('input[name=password]').count()).toBe(0);
  });

  it('ask a quiet service before they give it up', async () => {
    const {page} = await at.visit('mina', '/');
    await page.locator('header').first().getByText('ok', {exact: true}).waitFor();
    at.site.live.silence(true);
    await page.getByText(/No updates for/).waitFor({timeout: 15_000});
    at.site.live.silence(false);
    // Slower than the page looks after its connection: each try has its own time.
    at.site.live.slow(1_500);
    await page.locator('header').first().getByText('ok', {exact: true}).waitFor({timeout: 20_000});
    expect(await page.getByText(/No updates for/).count()).toBe(0);
  });

  it('let nobody confirm a plan that was not shown, and take only the target’s name', async () => {
    const {page} = await at.visit('oscar', '/admin/actions/maintenance?host=server2&mode=on');
    await page.getByRole('button', {name: 'Show the plan'}).waitFor();
    expect(await page.getByRole('button', {name: 'Run this plan'}).count()).toBe(0);
    await page.getByRole('button', {name: 'Show the plan'}).click();
    const run = page.getByRole('button', {name: 'Run this plan'});
    await page.locator('input[name=name]').fill('server1');
    await page.locator('input[name=reason]').fill('kernel');
    await run.click();
    await page.getByText('the name does not match server2; nothing was started').waitFor();
    expect(at.site.runs).toEqual([]);
    await page.locator('input[name=name]').fill('server2');
    await run.click();
    await page.getByRole('heading', {name: 'maintenance server2'}).waitFor();
    expect(at.site.runs[0]?.meta.reason).toBe('kernel');
  });

  it('follow a run also where each answer takes longer than the time between two questions', async () => {
    const {page} = await at.visit('oscar', '/admin/actions/maintenance?host=server2&mode=on');
    await page.getByRole('button', {name: 'Show the plan'}).click();
    await page.locator('input[name=name]').fill('server2');
    await page.locator('input[name=reason]').fill('kernel');
    at.site.front.delayMs = 2_600;
    await page.getByRole('button', {name: 'Run this plan'}).click();
    await page.waitForURL(/\/admin\/runs\//);
    await page.getByRole('heading', {name: 'maintenance server2', level: 1}).waitFor();
  });

  it('name the exact command for what needs a terminal', async () => {
    const {page} = await at.visit('ada', '/admin/actions/bootstrap-galera');
    await page.getByRole('button', {name: 'Show the plan'}).click();
    await page.getByText('hpcha-tui bootstrap-galera --confirm lab').waitFor();
    expect(await page.getByRole('button', {name: 'Run this plan'}).count()).toBe(0);
  });

  it('show the journals of all controllers or of one, and name whose is missing', async () => {
    const {page} = await at.visit('ada', '/admin/logs');
    await page.getByText('no log from server3: no response in time').waitFor();
    await page.getByRole('cell', {name: 'server2', exact: true}).waitFor();
    await page.getByLabel('Controller', {exact: true}).selectOption('server2');
    await page.getByRole('heading', {name: 'Journal of server2'}).waitFor();
    expect(await page.getByText('no log from').count()).toBe(0);
  });

  it('share who has seen an alert: what an operator says stands in front of everybody, and only operators say it', async () => {
    const [operator, user] = [
      await at.visit('oscar', '/monitoring/events'),
      await at.visit('mina', '/monitoring/events'),
    ];
    await expect.poll(() => at.site.live.opened(), {timeout: 15_000}).toBeGreaterThan(1);
    const alert = {
      code: 'VipNoOwner',
      where: 'cluster',
      level: 'critical' as const,
      was: null,
      what: 'nobody',
      params: {vip: '10.0.0.9'},
    };
    await at.site.tell({kind: 'alert', ...alert, at: Date.now()});
    await user.page.locator('article').waitFor();
    expect(await user.page.getByRole('button', {name: 'Acknowledge'}).count()).toBe(0);
    await operator.page.getByRole('button', {name: 'Acknowledge'}).click();
    await operator.page.locator('input[name=comment]').fill('a cable, it is being replaced');
    await operator.page.locator('form button[type=submit]').click();
    await operator.page.getByText('a cable, it is being replaced').waitFor();
    await user.page.getByText(/oscar at .*: a cable, it is being replaced/).waitFor({timeout: 20_000});
  });

  it('show a user no admin page, whatever the address says', async () => {
    const {page} = await at.visit('mina', '/admin/users');
    await page.getByText('This page requires the administrator role').waitFor();
  });

  it('are used with the keyboard alone', async () => {
    const {page} = await at.visit('mina', '/');
    await page.keyboard.press('Tab');
    expect(await page.evaluate(() => document.activeElement?.textContent)).toBe('Skip to the content');
    await page.keyboard.press('g');
    await page.keyboard.press('j');
    await page.getByRole('heading', {name: 'My jobs', level: 1}).waitFor();
    await page.keyboard.press('/');
    expect(await page.evaluate(() => document.activeElement?.hasAttribute('data-filter'))).toBe(true);
    await page.keyboard.press('Escape');
    await page.locator('h1').focus();
    await page.keyboard.press('?');
    await page.getByRole('dialog').getByText('Keyboard shortcuts').waitFor();
  });

  const looks: readonly Reads[] = [
    {scheme: 'dark', language: 'en'},
    {scheme: 'light', language: 'ko', width: 375, height: 812},
  ];

  for (const [name, paths] of everyPage) {
    for (const look of looks) {
      it(`have no fault of access and fit their window: ${paths[0]} ${look.scheme} ${look.language}`, async () => {
        at.site.show('owner-lost');
        const {page, complaints} = await at.visit(name, '/', look);
        const faults: string[] = [];
        for (const path of paths) {
          await page.goto(at.site.origin + path);
          await page.locator('main#content h1').waitFor();
          await page.locator('[class*=Skeleton]').first().waitFor({state: 'detached'});
          faults.push(...(await faultsOf(page)).map((fault) => `${path}: ${fault}`));
        }
        expect(faults).toEqual([]);
        expect(complaints.filter((text) => /Content Security Policy|is not|undefined/.test(text))).toEqual([]);
      });
    }
  }
});

type AxeResult = {
  readonly violations: readonly {readonly id: string; readonly nodes: readonly {readonly html: string}[]}[];
};

/** What axe-core finds, and whether anything sticks out of the window. */
async function faultsOf(page: Page): Promise<readonly string[]> {
  await page.evaluate(axe);
  const result: AxeResult = await page.evaluate('axe.run(document, {resultTypes: ["violations"]})');
  const out = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
  const found = result.violations.map(({id, nodes}) => `${id}: ${nodes[0]?.html.slice(0, 160) ?? ''}`);
  return out > 0 ? [...found, `${out} pixels too wide`] : found;
}
