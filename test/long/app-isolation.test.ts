// A colleague's HTML file in the manual's example app against real Jupyter sessions of two users, first with a port and
// then with a host name for each session. The tests run in order, on the same sessions.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import type {Page} from 'playwright-core';
import {afterAll, beforeAll, expect, it, vi} from 'vitest';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {openSite, type SiteBrowser, signInOn} from '../lab/support/web-browser.ts';
import {administrator, type Person, person} from '../lab/support/web-people.ts';
import {expectJupyterIsolated, kernelsOf, type Tabs} from './support/jupyter-isolation.ts';

const appDomain = 'apps.cluster.local';
const soon = {timeout: 120_000, interval: 1000};

let site: OwnLab;
let browser: SiteBrowser;
let kim: Person;
let lee: Person;
let tabs: Tabs;

async function start({visitor}: Person, app: string, values: object): Promise<void> {
  const {apps} = JSON.parse((await visitor.expect(200, 'GET', '/api/jobs/apps')).text);
  const {version} = apps.find(({id}: {id: string}) => id === app);
  await visitor.expect(200, 'POST', `/api/jobs/apps/${app}`, {json: {version, values}});
  await vi.waitFor(async () => {
    const sessions = JSON.parse((await visitor.expect(200, 'GET', '/api/jobs/sessions')).text);
    expect(sessions[0]).toMatchObject({app, state: 'running'});
  }, soon);
}

async function open(page: Page, title: string, url: RegExp): Promise<Page> {
  const link = page.getByRole('article', {name: title}).getByRole('link', {name: 'Open'}).first();
  const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await tab.waitForURL(url);
  return tab;
}

async function openTabs(portal: string): Promise<Tabs> {
  const [ofKim, ofLee] = [(await browser.page()).page, (await browser.page()).page];
  for (const page of [ofKim, ofLee]) page.context().setDefaultTimeout(soon.timeout);
  await signInOn(ofKim, `${portal}/apps`, kim.name, kim.password);
  await signInOn(ofLee, `${portal}/apps`, lee.name, lee.password);
  const notebook = await open(ofKim, 'Jupyter', /\/app\/\w+\/tree/);
  const foreignNotebook = await open(ofLee, 'Jupyter', /\/app\/\w+\/tree/);
  const report = await open(ofKim, 'Browse results', /\/app\/\w+\/$/);
  await report.getByRole('link', {name: 'report.html'}).click();
  await report.getByText('A report').waitFor();
  return {portal, shared: `${portal}:8443`, report, notebook, foreignNotebook};
}

function openTrustingBrowser(): Promise<SiteBrowser> {
  const vip = `${site.net}.100`;
  return openSite(vip, [`--host-resolver-rules=MAP cluster.local ${vip}, MAP *.${appDomain} ${vip}`]);
}

beforeAll(async () => {
  site = await ownLab('app-isolation', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  if (site.isNew) {
    const output = join(site.lab.paths.dir, 'bundle');
    const made = await cli(['bundle', '--apps', '--release', 'bookworm', '--output', output], {timeoutMs: 900_000});
    expect(made.exitCode, made.stderr).toBe(0);
  }
  site.edit((file) => {
    for (const [key, value] of Object.entries({
      packages: {offline: 'bundle'},
      'web.apps': {built_in: ['jupyter'], accept_port_reuse: true},
      'web.rate_limits': {general: 200, api: 200},
      'nodes.compute_nodes.0.node_type': 'viz',
      'nodes.compute_nodes.0.cpus': 16,
      'nodes.compute_nodes.0.memory': 16_000,
      users: [
        {name: 'kim', uid: 2001},
        {name: 'lee', uid: 2002},
      ],
    }))
      file.setIn(key.split('.'), file.createNode(value));
  });
  await site.run('setup');
  const manual = readFileSync(join(import.meta.dirname, '../../docs/configure/apps.md'), 'utf8');
  await site.on(
    'server1',
    'scancel -u kim; scancel -u lee; cat >/mnt/glusterfs/hpcha-web/apps/results.yaml',
    /```yaml\n(title:.*?)```/s.exec(manual)?.[1],
  );
  const vip = `${site.net}.100`;
  const admin = await administrator(site.config, vip);
  kim = await person(admin, {name: 'kim', role: 'user', unix: 'kim'});
  lee = await person(admin, {name: 'lee', role: 'admin', unix: 'lee'});
  await start(kim, 'results', {});
  await start(kim, 'jupyter', {memory: '1G'});
  await start(lee, 'jupyter', {memory: '1G'});
  await site.on(
    'node001',
    'cd /mnt/glusterfs/home/kim && mkdir -p results && echo "<h1>A report</h1>" >results/report.html && chmod -R a+rX results',
  );
  browser = await openTrustingBrowser();
}, 1_800_000);

afterAll(async () => {
  await browser?.close();
  await site.end();
});

it('isolates sessions by their ports, on which every controller listens', async () => {
  tabs = await openTabs(browser.origin);
  const ports = [tabs.report, tabs.notebook].map((page) => new URL(page.url()).port);
  expect(new Set(['8443', ...ports]).size).toBe(3);
  await expectJupyterIsolated(tabs);
  for (const host of ['server1', 'server2', 'server3'])
    expect(await site.on(host, "ss -Hltn 'sport >= :8443 and sport <= :8493' | wc -l")).toBe('51');
});

it('isolates the same sessions by their host names after web.apps.domain is set', async () => {
  for (const page of [tabs.notebook, tabs.foreignNotebook]) await page.context().close();
  site.edit((file) => file.setIn(['web', 'apps', 'domain'], appDomain));
  await site.run('start --phase 6');
  // The CA is constrained to the names that the cluster had when it was created.
  await site.run('rotate web-ca');
  await browser.close();
  browser = await openTrustingBrowser();
  tabs = await openTabs('https://cluster.local');
  expect(new URL(tabs.notebook.url()).host).toMatch(/^[0-9a-f]{32}\.apps\.cluster\.local:8443$/);
  await expectJupyterIsolated(tabs);
});

it('keeps a notebook usable without opening it again after its controller loses power', async () => {
  const kernels = await kernelsOf(tabs.notebook);
  const host = String((await kim.visitor.ask('GET', '/api/jobs/healthz')).field('node'));
  await site.lab.poweroff(host);
  await expect.poll(() => kernelsOf(tabs.notebook), soon).toEqual(kernels);
  await site.lab.poweron(host);
});
