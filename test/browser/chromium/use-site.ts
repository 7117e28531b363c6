// For every file of browser tests: the pages built, one Chromium for the file, and for each test a site of its own with whoever visits it.

import {spawnSync} from 'node:child_process';
import type {Browser, BrowserContext, Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, beforeEach, expect, vi} from 'vitest';
import {headlessShellPath, type OpenPage, openBrowser, openPage, type Reads, signIn} from './open-browser.ts';
import {openSite, type Site, type SiteOptions} from './site/open-site.ts';

const program = process.getuid?.() === 0 ? headlessShellPath() : undefined;
if (program === undefined) {
  process.stdout.write('\n!!! THE PAGES WERE NOT TESTED: they need root and chromium-headless-shell. !!!\n');
}

// Each person's first request to files or jobs starts a process, which takes seconds where the machine is busy.
vi.setConfig({testTimeout: 240_000, hookTimeout: 120_000});

/** For `describe.runIf`: false where there is no Chromium, or no root for the helper that acts as others. */
export const canBrowse = program !== undefined;

export type Visits = {
  /** The site of the test that runs now. */
  readonly site: Site;
  /** A browser of its own, signed in as that person and at that path. */
  readonly visit: (name: string, path?: string, looks?: Reads) => Promise<OpenPage>;
  /** A browser of its own where nobody is signed in yet. */
  readonly open: (path?: string, looks?: Reads) => Promise<OpenPage>;
  /** One more tab of the same browser: it has the same cookies. */
  readonly tab: (context: BrowserContext, path?: string) => Promise<Page>;
  /** Replaces the test's site by one with other settings. */
  readonly reopen: (options: SiteOptions) => Promise<void>;
};

/** In a process of its own, as `npm run build` does it; nothing is built where nothing has changed. */
export function buildPages(): void {
  const env = {...process.env, NODE_ENV: 'production'};
  const built = spawnSync(process.execPath, ['scripts/build/web.ts'], {stdio: ['ignore', 'ignore', 'inherit'], env});
  expect(built.status).toBe(0);
}

/** Called once inside of a `describe`. Everything that a test opens is closed after it. */
export function useSite(options: SiteOptions = {}): Visits {
  let browser: Browser | undefined;
  let site: Site | undefined;
  const contexts: BrowserContext[] = [];
  const there = <T>(one: T | undefined): T => {
    if (one === undefined) throw new Error('only while a test runs');
    return one;
  };
  const closeAll = async (): Promise<void> => {
    for (const context of contexts.splice(0)) await context.close();
    await site?.close();
    site = undefined;
  };
  beforeAll(async () => {
    buildPages();
    browser = await openBrowser(program ?? '');
  }, 300_000);
  afterAll(async () => browser?.close());
  beforeEach(async () => {
    site = await openSite(options);
  });
  afterEach(closeAll);
  const open: Visits['open'] = async (path = '/', looks = {}) => {
    const opened = await openPage(there(browser), looks);
    contexts.push(opened.context);
    await opened.page.goto(there(site).origin + path);
    return opened;
  };
  return {
    get site() {
      return there(site);
    },
    open,
    visit: async (name, path = '/', looks = {}) => {
      const opened = await open(path, looks);
      await signIn(opened.page, name);
      return opened;
    },
    tab: async (context, path = '/') => {
      const page = await context.newPage();
      await page.goto(there(site).origin + path);
      return page;
    },
    reopen: async (changed) => {
      await closeAll();
      site = await openSite({...options, ...changed});
    },
  };
}
