// `npm run web-pictures`: takes the portal pictures of the README in Chromium, from the test site with recorded lab
// states. `--review DIRECTORY` takes every page in both themes, languages and sizes. `--only TEXT` filters by name.

import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {parseArgs} from 'node:util';
import type {Browser, Page} from 'playwright-core';
import {everyPage} from '../test/web-ui/browser/every-page.ts';
import {chromiumPath, openBrowser, openPage, type Reads, signIn} from '../test/web-ui/browser/open-browser.ts';
import type {Moment} from '../test/web-ui/browser/site/cluster.ts';
import {openSite} from '../test/web-ui/browser/site/open-site.ts';
import {buildWeb} from './build/web.ts';

const {values} = parseArgs({
  options: {
    out: {type: 'string', default: 'docs/pictures'},
    review: {type: 'string'},
    only: {type: 'string', default: ''},
  },
});

type Shot = {
  readonly file: string;
  readonly who: string;
  readonly path: string;
  readonly moment: Moment;
  readonly looks: Reads;
  /** A button to press after the page has loaded. The picture is taken when the plan is shown. */
  readonly press?: string;
};

const wide = {width: 1280, height: 800} as const;
const phone = {width: 375, height: 812} as const;

const forReadme: readonly Shot[] = [
  {file: 'web-dashboard', who: 'mina', path: '/', moment: 'calm', looks: {...wide, scheme: 'light'}},
  {file: 'web-monitoring', who: 'ada', path: '/monitoring', moment: 'owner-lost', looks: {...wide, scheme: 'dark'}},
  {file: 'web-admin', who: 'ada', path: '/admin', moment: 'owner-lost', looks: {...wide, scheme: 'light'}},
  {
    file: 'web-phone',
    who: 'mina',
    path: '/monitoring',
    moment: 'owner-lost',
    looks: {...phone, scheme: 'dark', language: 'ko'},
  },
];

const looks: Readonly<Record<string, Reads>> = {
  'wide-dark-en': {...wide, scheme: 'dark', language: 'en'},
  'wide-light-ko': {...wide, scheme: 'light', language: 'ko'},
  'phone-light-en': {...phone, scheme: 'light', language: 'en'},
  'phone-dark-ko': {...phone, scheme: 'dark', language: 'ko'},
};

const planPath = '/admin/actions/maintenance?host=server2&mode=on';
const press = {en: 'Show the plan', ko: '계획 보기'} as const;
const plans = Object.entries(looks).map(([name, look]): Shot => {
  const path = planPath;
  return {
    file: `admin-plan.${name}`,
    who: 'ada',
    path,
    moment: 'calm',
    looks: look,
    press: press[look.language ?? 'en'],
  };
});

const listed: readonly Shot[] = Object.entries(looks).flatMap(([name, look]) =>
  everyPage.flatMap(([who, paths]) =>
    paths.map((at): Shot => {
      const file = `${at.slice(1).replaceAll('/', '-') || `front-${who}`}.${name}`;
      return {file, who, path: at, moment: 'owner-lost', looks: look};
    }),
  ),
);

/** Each picture gets a fresh site, so that it has no traces of the previous one. */
async function take(browser: Browser, {file, who, path: at, moment, looks, press}: Shot, into: string): Promise<void> {
  const site = await openSite();
  const {page, context} = await openPage(browser, looks);
  try {
    site.show(moment);
    await page.goto(site.origin + at);
    await signIn(page, who);
    await page.locator('[class*=Skeleton]').first().waitFor({state: 'detached'});
    if (press !== undefined) {
      await page.getByRole('button', {name: press}).click();
      await page.locator('input[name=reason]').waitFor();
    }
    await page.evaluate('document.fonts.ready');
    const to = path.join(into, `${file}.png`);
    writeFileSync(to, await settled(page));
    process.stderr.write(`${to}\n`);
  } finally {
    await context.close();
    await site.close();
  }
}

/** Takes screenshots until two are identical, because an update may still be arriving. */
async function settled(page: Page): Promise<Buffer> {
  const shoot = (): Promise<Buffer> => page.screenshot({fullPage: values.review !== undefined});
  let before = await shoot();
  for (let tries = 0; tries < 10; tries += 1) {
    await page.waitForTimeout(300);
    const now = await shoot();
    if (now.equals(before)) return now;
    before = now;
  }
  return before;
}

const program = chromiumPath();
if (program === undefined) throw new Error('Chromium is not installed, and this user cannot install it');
await buildWeb();
const into = values.review ?? values.out;
mkdirSync(into, {recursive: true});
const browser = await openBrowser(program);
try {
  for (const shot of values.review === undefined
    ? forReadme
    : [...plans, ...listed].filter(({file}) => file.includes(values.only)))
    await take(browser, shot, into);
} finally {
  await browser.close();
}
