// A hostile page in one app against the user's other app, another user's app and the portal. The browser, nginx, the
// services, the helper and the sessions are real. test/long/app-isolation.test.ts does the same with Jupyter.

import {X509Certificate} from 'node:crypto';
import {globSync, readFileSync, symlinkSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import type {Browser, Page} from 'playwright-core';
import {afterAll, beforeAll, describe, expect, it, vi} from 'vitest';
import {parse} from 'yaml';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {openTunnel} from '../../../src/portal/apps/tunnel.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {attackPortal, attackSession, navigateFrom} from './hostile-page.ts';
import {chromiumPath, debianProgram, openBrowser, openPage, signIn} from './open-browser.ts';
import {freePorts, type Nginx, startNginx} from './site/nginx.ts';
import {openSite, type Site} from './site/open-site.ts';
import {buildPages, canBrowse} from './use-site.ts';

const manual = readFileSync(join(import.meta.dirname, '../../../docs/configure/apps.md'), 'utf8');
const example = parse(/```yaml\n(title:.*?)```/s.exec(manual)?.[1] ?? '');

/** Has no protection of its own, allows every origin, and records each request. */
const notebookScript = `exec python3 -c '
import base64, hashlib, http.server, os, socketserver
class Notebook(http.server.BaseHTTPRequestHandler):
  def do_GET(self):
    with open("requests", "a") as log: print(self.command, self.path.split("/", 3)[3], file=log)
    key = self.headers["Sec-WebSocket-Key"]
    if key:
      self.protocol_version = "HTTP/1.1"
      accept = base64.b64encode(hashlib.sha1((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").encode()).digest())
      headers = {"Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Accept": accept.decode()}
    else:
      headers = {"Content-Type": "text/html", "Access-Control-Allow-Credentials": "true"}
      headers["Access-Control-Allow-Origin"] = self.headers["Origin"]
    self.send_response_only(101 if key else 200)
    for each in headers.items(): self.send_header(*each)
    self.end_headers()
    self.rfile.read(1) if key else self.wfile.write(b"[a notebook]")
  do_POST = do_DELETE = do_OPTIONS = do_GET
socketserver.ThreadingUnixStreamServer(os.environ["SOCKET"], Notebook).serve_forever()'`;

const soon = {timeout: 120_000, interval: 200};

// Chromium resolves every name below `localhost` itself. All these names are the same site, which is the harder case.
describe.runIf(canBrowse).each([
  ['ports', undefined],
  ['host names', 'apps.hpc.localhost'],
])('app sessions with their own %s', (_mode, domain) => {
  let site: Site;
  let nginx: Nginx;
  let browser: Browser;
  let portal: string;
  let shared: string;
  let mina: Page;
  let report: Page;
  let notebook: Page;
  let foreignNotebook: Page;
  const idOf = (page: Page): string => /\/app\/(\w+)\//.exec(page.url())?.[1] ?? '';
  const requestsOf = (name: string): string => readFileSync(`${site.storage.home(name)}/requests`, 'utf8');
  const textOf = (page: Page): Promise<string> => page.locator('body').innerText();

  async function signedIn(name: string, apps: readonly string[]): Promise<Page> {
    const {page} = await openPage(browser);
    page.context().setDefaultTimeout(soon.timeout);
    await page.goto(`${portal}/apps`);
    await signIn(page, name);
    await page.evaluate(async (ids) => {
      const offers: {id: string; version: string}[] = (await (await fetch('/api/jobs/apps')).json()).apps;
      const headers = {'content-type': 'application/json', 'x-hpcha-csrf': localStorage.getItem('hpcha:csrf') ?? ''};
      for (const {id, version} of offers.filter((each) => ids.includes(each.id))) {
        const started = await fetch(`/api/jobs/apps/${id}`, {method: 'POST', headers, body: JSON.stringify({version})});
        if (!started.ok) throw new Error(await started.text());
      }
    }, apps);
    await page.reload();
    return page;
  }

  async function open(page: Page, title: string): Promise<Page> {
    const link = page.getByRole('article', {name: title}).getByRole('link', {name: 'Open'});
    const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
    await tab.waitForURL(/\/app\/\w+\/$/);
    return tab;
  }

  beforeAll(async () => {
    buildPages();
    debianProgram('/usr/bin/python3', ['python3']);
    const port = await freePorts(12);
    [portal, shared] = [`https://hpc.localhost:${port}`, `https://hpc.localhost:${port + 1}`];
    const isolation = domain === undefined ? {accept_port_reuse: true} : {domain};
    const addressing = {port: port + 1, session_ports: {first: port + 2, last: port + 11}, ...isolation};
    const own = {
      results: {...example, on: 'controller'},
      notebook: {title: 'Notebook', serve: 'http', on: 'controller', script: notebookScript},
    };
    const apps = {...appsSchema.parse({...addressing, own, built_in: [], idle_minutes: 5}), nodes: ''};
    site = await openSite({settings: {origins: [portal], apps, slurm: {enabled: true, bin: '/nonexistent'}}});
    const config = configOf(1, {web: {domain: 'hpc.localhost', apps: addressing}});
    nginx = await startNginx(config, {portal: port, upstream: site.front.port});
    browser = await openBrowser(chromiumPath() ?? '', undefined, [
      `--ignore-certificate-errors-spki-list=${nginx.keyHash}`,
    ]);
    const results = `${site.storage.home('mina')}/results`;
    writeFileSync(`${results}/report.html`, '<h1>A report</h1>');
    writeFileSync(`${results}/worker.js`, '');
    mina = await signedIn('mina', ['results', 'notebook']);
    foreignNotebook = await open(await signedIn('bora', ['notebook']), 'Notebook');
    notebook = await open(mina, 'Notebook');
    report = await open(mina, 'Browse results');
    await report.getByRole('link', {name: 'report.html'}).click();
    await report.getByText('A report').waitFor();
    symlinkSync(`../.hpcha-sessions/${idOf(notebook)}/secret`, `${results}/link`);
  }, 600_000);

  afterAll(async () => {
    for (const name of site ? ['mina', 'bora'] : []) await endSessionsOf(name);
    await browser?.close();
    await nginx?.close();
    await site?.close();
  });

  async function endSessionsOf(name: string): Promise<void> {
    const root = `${site.storage.home(name)}/.hpcha-sessions`;
    for (const state of globSync(`${root}/*/state.json`)) {
      const secret = readFileSync(join(state, '../secret'), 'utf8');
      const fingerprint = new X509Certificate(readFileSync(join(state, '../tls.pem'))).fingerprint256;
      const route = {...JSON.parse(readFileSync(state, 'utf8')), host: '127.0.0.1', secret, fingerprint};
      if (route.port !== undefined) (await openTunnel(route, 'end')).destroy();
      await vi.waitFor(() => expect(readFileSync(state, 'utf8')).toContain('ended'), soon);
    }
  }

  it('keep a page from reading or driving another session of either user', async () => {
    const before = [requestsOf('mina'), requestsOf('bora')];
    for (const victim of [notebook, foreignNotebook])
      expect(await attackSession(report, {url: victim.url(), socket: 'socket'}, shared)).toEqual([]);
    const [id, {origin}] = [idOf(notebook), new URL(notebook.url())];
    for (const url of [`${notebook.url()}shutdown`, `${portal}/api/jobs/sessions/${id}/open?to=/app/${id}/shutdown`])
      expect(await navigateFrom(report, 'get', url)).toBe(`${portal}/apps`);
    for (const url of [`${notebook.url()}shutdown`, `${origin}/app-entry/${id}/?to=/app/${id}/shutdown`])
      expect(await navigateFrom(report, 'post', url)).toContain('origin-foreign');
    expect([requestsOf('mina'), requestsOf('bora')]).toEqual(before);
  });

  it('let the same requests through from the session’s own page', async () => {
    const succeeded = await attackSession(notebook, {url: notebook.url(), socket: 'socket'}, shared);
    expect(new Set(succeeded)).toEqual(
      new Set(['read', 'post', 'delete', 'frame', 'socket'].map((name) => `${name} ${notebook.url()}`)),
    );
    expect(requestsOf('mina')).toContain('POST api/kernels');
  });

  it('keep a page from the portal and from the secrets of the sessions', async () => {
    expect(await attackPortal(report, portal, idOf(notebook))).toEqual([]);
    const statusOf = (path: string) => report.evaluate(async (url) => (await fetch(url)).status, path);
    expect([await statusOf('report.html'), await statusOf('link')]).toEqual([200, 404]);
    await notebook.reload();
    expect(await textOf(notebook)).toBe('[a notebook]');
  });

  it('allow a service worker only at an origin that is never reused', async () => {
    const isRegistered = await report.evaluate(() =>
      navigator.serviceWorker.register('worker.js').then(
        () => true,
        () => false,
      ),
    );
    expect(isRegistered).toBe(domain !== undefined);
  });

  it('clear what an earlier session stored at the origin, but not what this one or the portal stored', async () => {
    const keptAfterOpening = async (owner: string) => {
      await notebook.evaluate((id) => Object.assign(localStorage, {'hpcha:session': id, kept: 'yes'}), owner);
      return (await open(mina, 'Notebook')).evaluate(() => localStorage.getItem('kept'));
    };
    expect([await keptAfterOpening(idOf(notebook)), await keptAfterOpening('earlier')]).toEqual(['yes', null]);
    expect(await mina.evaluate(() => localStorage.getItem('hpcha:csrf'))).toHaveLength(43);
  });

  it('follow a bookmark to the shared port, for the owner only, and end with the sign-in', async () => {
    const tab = await mina.context().newPage();
    await tab.goto(`${shared}/app/${idOf(foreignNotebook)}/`, {waitUntil: 'commit'});
    await tab.waitForURL(`${portal}/apps`);
    await tab.goto(`${shared}/app/${idOf(notebook)}/tree?a=b`, {waitUntil: 'commit'});
    await tab.waitForURL(`${notebook.url()}tree?a=b`);
    expect(await textOf(tab)).toBe('[a notebook]');
    await site.endSessions('mina');
    site.pass(6000);
    expect(await tab.evaluate(async () => (await fetch('api/kernels')).status)).toBe(401);
  });
});
