// `npm run web-review -- DIRECTORY [--only TEXT]`: takes a picture of every portal page in both themes, languages and
// sizes, from the test site with recorded lab states. `--only` filters by name.

import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {parseArgs} from 'node:util';
import type {Browser} from 'playwright-core';
import {everyPage} from '../test/browser/chromium/every-page.ts';
import {chromiumPath, openBrowser, openPage, type Reads, signIn} from '../test/browser/chromium/open-browser.ts';
import type {Moment} from '../test/browser/chromium/site/cluster.ts';
import {openSite} from '../test/browser/chromium/site/open-site.ts';
import {buildWeb} from './build/web.ts';
import {settledScreenshot} from './screenshot/settled-screenshot.ts';

const {values, positionals} = parseArgs({options: {only: {type: 'string', default: ''}}, allowPositionals: true});
const [into] = positionals;
if (into === undefined) throw new Error('Name a directory: npm run web-review -- DIRECTORY');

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
    const to = path.join(into, `${file}.png`);
    writeFileSync(to, await settledScreenshot(page, {fullPage: true}));
    process.stderr.write(`${to}\n`);
  } finally {
    await context.close();
    await site.close();
  }
}

const program = chromiumPath();
if (program === undefined) throw new Error('Chromium is not installed, and this user cannot install it');
await buildWeb();
mkdirSync(into, {recursive: true});
const browser = await openBrowser(program);
try {
  for (const shot of [...plans, ...listed].filter(({file}) => file.includes(values.only)))
    await take(browser, shot, into);
} finally {
  await browser.close();
}
