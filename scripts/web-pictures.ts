// `npm run web-pictures -- --name LAB`: takes the portal pictures of the README and the manual on a deployed, healthy
// lab. It resets the password of `admin`, adds a user with jobs, and powers one controller off and on again.

import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {parseArgs} from 'node:util';
import type {Page} from 'playwright-core';
import {openLab} from '../src/lab/handle.ts';
import type {Reads} from '../test/browser/chromium/open-browser.ts';
import {untilGreen} from '../test/lab/support/cli.ts';
import {openSite, signInOn} from '../test/lab/support/web-browser.ts';
import {administrator, makeUnixAccount, type Person, person} from '../test/lab/support/web-people.ts';
import {settledScreenshot} from './screenshot/settled-screenshot.ts';

const {values} = parseArgs({
  options: {name: {type: 'string', default: 'lab'}, out: {type: 'string', default: 'docs/pictures'}},
});
const wide = {width: 1280, height: 800} as const;
const phone = {width: 375, height: 812} as const;
const timeoutMs = 180_000;
const userName = 'researcher';
const jobNames = ['align-reads', 'relax-structure', 'train-model'] as const;

const lab = await openLab(values.name);
const {vip} = await untilGreen(lab.config, timeoutMs);
const [victim] = vip.owners;
if (victim === undefined) throw new Error('no controller holds the VIP');
await makeUnixAccount(lab, userName, 61_900);
const admin = await administrator(lab.config, vip.address);
const user = await person(admin, {name: userName, role: 'user', unix: userName});
const site = await openSite(vip.address);

async function open({name, password}: Person, route: string, reads: Reads): Promise<Page> {
  const {page} = await site.page(reads);
  page.setDefaultTimeout(timeoutMs);
  await signInOn(page, site.origin + route, name, password);
  return page;
}

/** Waits until the page has loaded everything and shows the text. */
async function take(page: Page, name: string, text: string | RegExp): Promise<void> {
  await page.getByText(text).filter({visible: true}).first().waitFor();
  await page.locator('[class*=Skeleton]').first().waitFor({state: 'detached'});
  const file = path.join(values.out, `${name}.png`);
  writeFileSync(file, await settledScreenshot(page));
  process.stderr.write(`${file}\n`);
}

async function takeDashboard(): Promise<void> {
  for (const name of jobNames)
    await user.visitor.expect(201, 'POST', '/api/jobs', {
      json: {script: '#!/bin/sh\nsleep 3600\n', options: {name, timeLimit: '2:00:00'}},
    });
  const page = await open(user, '/', {...wide, scheme: 'light'});
  await take(page, 'web-dashboard', jobNames[2]);
  await page.close();
}

async function takeFailure(host: string): Promise<void> {
  const monitoring = await open(admin, '/monitoring', {...wide, scheme: 'dark'});
  const administration = await open(admin, '/admin', {...wide, scheme: 'light'});
  const onPhone = await open(user, '/monitoring', {...phone, scheme: 'dark', language: 'ko'});
  await lab.poweroff(host);
  try {
    await monitoring.getByText('All services are available').first().waitFor();
    await take(monitoring, 'web-monitoring', /^warning$/);
    await take(administration, 'web-admin', /^warning$/);
    await take(onPhone, 'web-phone', /^경고$/);
  } finally {
    await lab.poweron(host);
  }
}

mkdirSync(values.out, {recursive: true});
try {
  await takeDashboard();
  await takeFailure(victim);
} finally {
  await site.close();
  await lab.ssh('node001', `scancel --user=${userName}`);
}
await untilGreen(lab.config, timeoutMs);
