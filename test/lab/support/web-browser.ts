// Opens a lab's portal in Debian's Chromium, which trusts the cluster's CA as a user's browser would.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import type {Browser, Page} from 'playwright-core';
import {
  certutilPath,
  chromiumPath,
  type OpenPage,
  openBrowser,
  openPage,
  type Reads,
} from '../../browser/chromium/open-browser.ts';

export type SiteBrowser = {
  /** `https://` and the VIP. */
  readonly origin: string;
  /** A page that shares no cookies or storage with the others. */
  readonly page: (looks?: Reads) => Promise<OpenPage>;
  readonly close: () => Promise<void>;
};

/** Downloads the CA certificate from the portal, and opens a browser that trusts it. Throws if Chromium is missing. */
export async function openSite(address: string, args: readonly string[] = []): Promise<SiteBrowser> {
  const [chromium, certutil] = [chromiumPath(), certutilPath()];
  if (chromium === undefined || certutil === undefined) throw new Error('there is no chromium or no certutil here');
  const home = mkdtempSync(join(tmpdir(), 'hpcha-browser-'));
  await trustPortal(certutil, join(home, '.pki/nssdb'), address);
  const browser = await openBrowser(chromium, home, args);
  return {
    origin: `https://${address}`,
    page: async (looks) => openPage(browser, looks),
    close: async () => {
      await closeAll(browser);
      rmSync(home, {recursive: true, force: true});
    },
  };
}

/** Creates an NSS database with the portal's CA in the directory `store`. */
export async function trustPortal(certutil: string, store: string, address: string): Promise<void> {
  const answer = await fetch(`http://${address}/hpcha-ca.crt`, {signal: AbortSignal.timeout(10_000)});
  if (!answer.ok) throw new Error(`http://${address}/hpcha-ca.crt: ${answer.status}`);
  mkdirSync(store, {recursive: true});
  const authority = join(store, 'ca.crt');
  writeFileSync(authority, await answer.text());
  const database = `sql:${store}`;
  execFileSync(certutil, ['-N', '--empty-password', '-d', database]);
  execFileSync(certutil, ['-A', '-d', database, '-n', 'cluster', '-t', 'C,,', '-i', authority]);
}

async function closeAll(browser: Browser): Promise<void> {
  for (const context of browser.contexts()) await context.close();
  await browser.close();
}

/** Fills in the sign-in form, and waits for the next page. */
export async function signInOn(page: Page, url: string, name: string, password: string): Promise<void> {
  await page.goto(url);
  await fillSignIn(page, name, password);
  await page.locator('main#content h1').waitFor();
}

export async function fillSignIn(page: Page, name: string, password: string): Promise<void> {
  await page.locator('input[name=name]').fill(name);
  await page.locator('input[name=password]').fill(password);
  await page.locator('button[type=submit]').click();
}

/** Limits the page's upload rate in bytes per second, so that an upload is still running when a fault is injected. */
export async function slowUploads(page: Page, uploadThroughput: number): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', {
    ...{offline: false, latency: 0, downloadThroughput: -1},
    uploadThroughput,
  });
}
