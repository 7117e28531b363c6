// What a page on another port of the portal's host can do with cookies, in a real browser.

import {once} from 'node:events';
import {createServer} from 'node:http';
import type {AddressInfo} from 'node:net';
import {fastify} from 'fastify';
import type {BrowserContext, Page} from 'playwright-core';
import {describe, expect, it, onTestFinished} from 'vitest';
import {sendOnwardPage} from '../../../src/portal/auth/onward-page.ts';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('the session cookies', () => {
  const at = useSite();
  const userOf = (page: Page): Promise<string | null> => page.locator('aside b').last().textContent();

  async function openOtherPort(context: BrowserContext): Promise<Page> {
    const server = createServer((_request, response) => response.end('an app')).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close().closeAllConnections());
    await once(server, 'listening');
    const page = await context.newPage();
    await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/`);
    return page;
  }

  it('give a script on another port neither the token, nor another account, nor a way to block sign-out', async () => {
    const bora = await at.visit('bora');
    const planted = await bora.context.cookies();
    await bora.page.close();
    const {page, context} = await at.visit('mina');
    const app = await openOtherPort(context);
    expect(await app.evaluate(() => [document.cookie, localStorage.length])).toEqual(['', 0]);
    await app.evaluate((cookies) => {
      for (const {name, value} of cookies) {
        // A duplicate refresh cookie ends the session instead, which test/portal/auth-cookies.test.ts covers.
        const partitioned = name === '__Host-hpcha_access_refresh' ? [] : ['Path=/; Partitioned'];
        for (const scope of ['Path=/', 'Path=/api/auth/refresh', 'Path=/api/auth/logout', ...partitioned])
          Reflect.set(document, 'cookie', `${name}=${value}; Secure; ${scope}`);
      }
    }, planted);
    at.site.pass(11 * 60_000);
    await page.reload();
    expect(await userOf(page)).toBe('mina');
    const mark = await page.evaluate(() => localStorage.getItem('hpcha:csrf'));
    await page.getByRole('button', {name: 'Sign out'}).click();
    await page.locator('input[name=password]:visible').waitFor();
    expect([mark?.length, await page.evaluate(() => localStorage.getItem('hpcha:csrf'))]).toEqual([43, '']);
  });

  it('are accompanied by a stored token after single sign-on', async () => {
    const app = fastify({forceCloseConnections: true});
    onTestFinished(() => app.close());
    app.get('/callback', (_request, reply) => sendOnwardPage(reply, '/arrived', 'the-token'));
    app.get('/arrived', () => 'arrived');
    const origin = await app.listen({host: '127.0.0.1', port: 0});
    const {page} = await at.open();
    await page.goto(`${origin}/callback`, {waitUntil: 'commit'});
    await page.waitForURL(`${origin}/arrived`);
    expect(await page.evaluate(() => localStorage.getItem('hpcha:csrf'))).toBe('the-token');
  });
});
