// Opens a lab's portal in Debian's Firefox through WebDriver BiDi.
//
// It needs its own version of Playwright, because 1.65 always sends `emulation.setMediaFeaturesOverride`, which Firefox
// ESR 153 rejects.

import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {firefox, type Page} from 'playwright-core-firefox';
import {certutilPath, debianProgram} from '../../browser/chromium/open-browser.ts';
import {trustPortal} from './web-browser.ts';

export type SiteFirefox = {
  readonly page: Page;
  /** The uncaught errors of the page's scripts. */
  readonly errors: readonly string[];
  readonly close: () => Promise<void>;
};

export function firefoxPath(): string | undefined {
  return debianProgram('/usr/bin/firefox-esr', ['firefox-esr']);
}

/** The browser trusts the portal's CA. It resolves every host name to `address`, in place of a wildcard DNS record. */
export async function openFirefox(address: string): Promise<SiteFirefox> {
  const [executablePath, certutil] = [firefoxPath(), certutilPath()];
  if (executablePath === undefined || certutil === undefined)
    throw new Error('firefox-esr or libnss3-tools is not installed');
  const home = mkdtempSync(join(tmpdir(), 'hpcha-firefox-'));
  const profile = join(home, 'profile');
  await trustPortal(certutil, profile, address);
  const context = await firefox.launchPersistentContext(profile, {
    channel: 'moz-firefox',
    executablePath,
    env: {...process.env, HOME: home},
    viewport: {width: 1280, height: 860},
    firefoxUserPrefs: {'network.dns.forceResolve': address, 'network.proxy.type': 0},
  });
  const page = await context.newPage();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  return {
    page,
    errors,
    close: async () => {
      await context.close();
      rmSync(home, {recursive: true, force: true});
    },
  };
}
