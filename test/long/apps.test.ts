// Desktop, notebook, shells and templates in a real browser: used, left, found again, closed to others, and under load.

import {once} from 'node:events';
import {readFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {type AddressInfo, connect} from 'node:net';
import {basename, join} from 'node:path';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, beforeEach, expect, it} from 'vitest';
import {WebSocket} from 'ws';
import type {AppSession} from '../../src/portal/apps/sessions.ts';
import {cli} from '../lab/support/cli.ts';
import type {OwnLab} from '../lab/support/own-lab.ts';
import {ownLab} from '../lab/support/own-lab.ts';
import type {SiteBrowser} from '../lab/support/web-browser.ts';
import {openSite, signInOn} from '../lab/support/web-browser.ts';
import type {Person} from '../lab/support/web-people.ts';
import {administrator, person} from '../lab/support/web-people.ts';

let site: OwnLab;
let browser: SiteBrowser;
let kim: Person;
let lee: Person;
let page: Page;
const soon = {timeout: 40_000, interval: 500};
const home = '/mnt/glusterfs/home/kim';
const say = (line: string) => process.stdout.write(`${line}\n`);
const picture = (name: string, of = page) => of.screenshot({path: join(site.lab.paths.dir, `${name}.png`)});
const api = async (who: Person, method: string, path: string, json?: object) =>
  JSON.parse((await who.visitor.ask(method, `/api/jobs/${path}`, json && {json})).text);
const offer = async (who: Person, id: string) =>
  (await api(who, 'GET', 'apps')).apps.find((each: {id: string}) => each.id === id);
const sessions = (): Promise<AppSession[]> => api(kim, 'GET', 'sessions');
const press = (name: string) => page.getByRole('button', {name, exact: true}).last().click();
const connected = () => page.getByRole('dialog').getByText('connected', {exact: true}).waitFor();
const inFiles = (name: string, text: string) =>
  expect
    .poll(async () => (await kim.visitor.ask('GET', `/api/files/content?path=${home}/${name}`)).text.trim(), soon)
    .toBe(text);
const type = (text: string) => page.keyboard.type(text, {delay: 30});

async function open(title: string) {
  await page.goto(`${browser.origin}/apps`);
  await page.getByRole('article', {name: title}).getByRole('link', {name: 'Open'}).first().click();
}

async function start(title: string) {
  await page.goto(`${browser.origin}/apps`);
  await page.getByRole('link', {name: title}).click();
  await press('Start');
  await page.getByRole('article', {name: title}).getByRole('link', {name: 'Open'}).first().waitFor();
}

async function tabOf(from: Page, click: Promise<void>) {
  return (await Promise.all([from.context().waitForEvent('page'), click]))[0];
}

beforeAll(async () => {
  site = await ownLab('apps');
  if (site.isNew) {
    const made = await cli(
      ['bundle', '--apps', '--release', 'bookworm', '--output', join(site.lab.paths.dir, 'bundle')],
      {timeoutMs: 900_000},
    );
    expect(made.exitCode, made.stderr).toBe(0);
    site.edit((file) => {
      for (const [key, value] of Object.entries({
        packages: {offline: 'bundle'},
        'web.apps': {max_sessions: 100, accept_port_reuse: true},
        'web.rate_limits': {general: 200, api: 200},
        'nodes.compute_nodes.0.node_type': 'viz',
        'nodes.compute_nodes.0.cpus': 96,
        'nodes.compute_nodes.0.memory': 16_000,
        slurm: {options: {Licenses: 'solver:2'}},
        users: [
          {name: 'kim', uid: 2001, groups: ['cfd']},
          {name: 'lee', uid: 2002, groups: ['cfd']},
        ],
      }))
        file.setIn(key.split('.'), file.createNode(value));
    });
    await site.run('setup');
    expect(await site.run('start --phase 6')).toMatch(/^0 changed/m);
  }
  await site.on('server1', `scancel -u kim; rm -rf ${home}/* /mnt/glusterfs/hpcha-web/templates/*/*`);
  const admin = await administrator(site.config, `${site.net}.100`);
  kim = await person(admin, {name: 'kim', role: 'operator', unix: 'kim'});
  lee = await person(admin, {name: 'lee', role: 'admin', unix: 'lee'});
  browser = await openSite(`${site.net}.100`);
  ({page} = await browser.page({width: 1200, height: 760}));
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await signInOn(page, browser.origin, kim.name, kim.password);
}, 1_800_000);

beforeEach(async () => {
  for (const {visitor} of [kim, lee]) await visitor.expect(200, 'POST', '/api/auth/refresh');
});
afterEach(async ({task}) => void (await picture(task.name.replaceAll(/\W+/g, '-').slice(0, 20))));
afterAll(async () => {
  await browser.close();
  await site.end();
});

it.each([
  ['Shell on a node', 'node'],
  ['Terminal on the controller', 'serv'],
])('%s: keeps its state when reopened on a phone, and can be stopped and started again', async (title, host) => {
  await start(title);
  await open(title);
  await connected();
  await type('kept=$(hostname | cut -c1-4)\n');
  await page.setViewportSize({width: 390, height: 700});
  await open(title);
  await connected();
  await type('echo $kept >shell.txt\n');
  await inFiles('shell.txt', host);
  await picture('phone');
  await page.setViewportSize({width: 1200, height: 760});
  await page.goto(`${browser.origin}/apps`);
  const row = page.getByRole('article', {name: title});
  await row.getByRole('button', {name: 'Stop'}).first().click();
  await press('Stop');
  await row.getByRole('button', {name: 'Start again'}).first().click();
  await row.getByRole('link', {name: 'Open'}).first().waitFor();
});

it('extends a session where Slurm allows it', async () => {
  const {id} = (await sessions()).find(({app}) => app === 'shell') ?? {};
  const extend = () => api(kim, 'POST', `sessions/${id}/extend`, {minutes: 60});
  expect(await extend()).toMatchObject({error: {code: 'extension-refused'}});
  await site.on('server1', 'sacctmgr -i modify user kim set adminlevel=operator');
  await expect.poll(extend, soon).toBeNull();
  await site.on('server1', 'sacctmgr -i modify user kim set adminlevel=none');
  expect((await sessions()).find((each) => each.id === id)?.job?.timeLimitSeconds).toBe(3 * 3600);
});

it('notebook: its kernel outlives the tab', async () => {
  await start('Jupyter');
  const tree = await tabOf(page, open('Jupyter'));
  await tree.locator('#new-dropdown-button').click();
  const book = await tabOf(tree, tree.locator('#kernel-python3 a').click());
  const run = async (code: string, shown: string) => {
    await book.locator('.kernel_idle_icon').waitFor();
    await book.locator('.CodeMirror').last().click();
    await book.keyboard.insertText(code);
    await book.keyboard.press('Shift+Enter');
    await book.locator('.output_text', {hasText: shown}).waitFor();
  };
  await run('kept = 6 * 7; kept', '42');
  book.on('dialog', (dialog) => dialog.accept());
  await book.reload();
  await run('open("book.txt", "w").write(str(kept)) + 99', '101');
  await inFiles('book.txt', '42');
  expect(
    await book.evaluate(
      (site) =>
        fetch(`${site}/api/auth/me`, {credentials: 'include'}).then(
          () => 'read',
          () => 'closed',
        ),
      browser.origin,
    ),
  ).toBe('closed');
  await picture('notebook', book);
  await Promise.all([tree.close(), book.close()]);
});

it('custom apps: the example from the manual runs, and an app with a missing program is refused', async () => {
  const file =
    /```yaml\n(title:.*?)```/s.exec(
      readFileSync(join(import.meta.dirname, '../../docs/configure/apps.md'), 'utf8'),
    )?.[1] ?? '';
  expect(file.split('\n').length).toBeLessThanOrEqual(30);
  await site.on(
    'server2',
    'cd /mnt/glusterfs/hpcha-web/apps; cat >results.yaml; echo "{title: ParaView, serve: vnc, needs: [paraview], script: paraview}" >paraview.yaml',
    file,
  );
  await start('Browse results');
  const tab = await tabOf(page, open('Browse results'));
  await tab.getByText('Directory listing').waitFor();
  await tab.close();
  await page.getByText('Not installed on the nodes: paraview').waitFor();
  expect(await api(kim, 'POST', 'apps/paraview', {version: (await offer(kim, 'paraview')).version})).toMatchObject({
    error: {code: 'app-lacks'},
  });
});

it('a shared template made from a job runs with an uploaded file and a licence', async () => {
  const {id: job} = await api(kim, 'POST', '', {
    script: '#!/bin/sh\ncat "$mesh" >solved.txt; echo " $(squeue -h -j $SLURM_JOB_ID -o %W)" >>solved.txt\n',
    options: {name: 'solver'},
  });
  await expect.poll(async () => (await site.lab.ssh('server1', `sacct -B -j ${job}`)).stdout, soon).toContain('mesh');
  await page.goto(`${browser.origin}/jobs/${job}`);
  await page.getByRole('link', {name: 'Save as template'}).click();
  await press('Add a field');
  await page.getByLabel('Variable').fill('mesh');
  await page.getByLabel('Type').selectOption('file');
  await page.getByLabel('Licences').fill('solver:1');
  await page.getByLabel('Shared with').selectOption('cfd');
  await picture('editor');
  await press('Save');
  await page.getByText('Upload a file').waitFor();
  expect(await offer(lee, basename(page.url()))).toMatchObject({owner: 'kim', group: 'cfd'});
  await page
    .locator('input[type=file]')
    .setInputFiles({name: "날개 '1'.msh", mimeType: 'text/plain', buffer: Buffer.from('wing')});
  await expect.poll(() => page.locator('[name=mesh]').inputValue(), soon).toContain('날개');
  await press('Check');
  await page.getByText('Slurm would accept this job').waitFor();
  await picture('form');
  await press('Start');
  await inFiles('solved.txt', 'wing solver:1');
});

it('desktop: Hangul input, clipboard and resizing work', async () => {
  await start('Desktop');
  await expect
    .poll(async () => (await site.lab.ssh('node001', 'pgrep -P "$(pgrep -n x-terminal)" bash')).exitCode, soon)
    .toBe(0);
  await page.evaluate('navigator.clipboard.writeText("붙임")');
  await open('Desktop');
  await connected();
  await page.setViewportSize({width: 1280, height: 860});
  await expect.poll(() => page.locator('canvas').first().getAttribute('width'), soon).toBe('1280');
  await page.mouse.click(640, 430);
  await type('kept=');
  await press('한/영');
  await type('gksrmf');
  await press('한/영');
  await type('; read pasted; echo $kept $pasted | tee desk.txt\n');
  await page.keyboard.press('Control+Shift+V');
  await page.keyboard.press('Shift', {delay: 1000});
  await type('\n');
  await inFiles('desk.txt', '한글 붙임');
  await page.mouse.move(640, 430);
  await page.mouse.down();
  await page.mouse.move(330, 260, {steps: 30});
  await page.mouse.up();

  await page.keyboard.press('Control+Shift+C');
  await expect.poll(() => page.evaluate('navigator.clipboard.readText()'), soon).toContain('한글 붙임');
});

it('desktop: works with a round-trip time of 60 ms', async () => {
  const line = createServer().on('connect', (_, near) => {
    const far = connect({host: `${site.net}.100`, port: 443, noDelay: true}, () =>
      near.write('HTTP/1.1 200 OK\r\n\r\n'),
    );
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const)
      from
        .on('data', (data) => setTimeout(() => to.write(data), 30))
        .on('error', () => to.destroy())
        .on('end', () => to.end());
  });
  await once(line.listen(0, '127.0.0.1').unref(), 'listening');
  await page.goto('about:blank');
  const far = (
    await browser.page({width: 1280, height: 860, proxy: `http://127.0.0.1:${(line.address() as AddressInfo).port}`})
  ).page;
  await signInOn(far, browser.origin, kim.name, kim.password);
  await far.goto(`${browser.origin}/apps/session/${(await sessions()).find(({app}) => app === 'desktop')?.id}`);
  await far.locator('canvas[width="1280"]').click();
  await far.evaluate(`{ window.times = []; let since; addEventListener('keydown', () => { since = performance.now(); }, true);
    const screen = document.querySelector('canvas').getContext('2d'), draw = screen.drawImage;
    screen.drawImage = (...all) => { if (since) times.push(performance.now() - since); since = 0; draw.apply(screen, all); }; 0 }`);
  await far.keyboard.type('date +far >far.txt\n', {delay: 300});
  await inFiles('far.txt', 'far');
  say(`key to picture: ${await far.evaluate('Math.round(times.sort((a, b) => a - b)[times.length >> 1])')} ms`);
  await far.close();
});

it('another user cannot access the ports, sockets, secrets or paths of a session', async () => {
  const asLee = async (command: string) =>
    (await site.lab.ssh('node001', 'runuser -l lee', {input: command})).stdout.trim();
  // But for a kernel's own, at which it only takes in what its children print, behind a random key (ipykernel, iostream.py).
  expect(Number(await site.on('node001', 'ss -Hltne src 127.0.0.1 | grep -c uid:2001 || true'))).toBeLessThanOrEqual(1);
  const ports = (
    await site.on('node001', "ss -Hltne not src 127.0.0.1 | awk '/uid:2001/ {print $4}' | cut -d: -f2")
  ).split('\n');
  const running = (await sessions()).filter(({state, isJob}) => state === 'running' && isJob);
  expect(ports).toHaveLength(running.length);
  for (const port of ports)
    expect(await asLee(`exec 3<>/dev/tcp/127.0.0.1/${port}; printf o%048d 0 >&3; wc -c <&3`)).toBe('32');
  expect(await asLee(`find /tmp/hpcha-* ${home}/.hpcha-sessions -user kim -readable`)).toBe('');
  expect(
    await asLee('for each in /tmp/.X11-unix/X*; do DISPLAY=:$(basename $each | tr -d X) openbox --exit 2>&1; done'),
  ).toMatch(/Authorization required/);
  for (const host of ['node001', 'server1'])
    expect(
      await site.on(
        host,
        `{ ps axeww; journalctl; scontrol show job; cat /var/log/nginx/* ${home}/.hpcha-sessions/*/log; } | grep -cF "$(awk 1 ${home}/.hpcha-sessions/*/secret)" || true`,
      ),
    ).toBe('0');
  const other = (await browser.page()).page;
  await signInOn(other, browser.origin, lee.name, lee.password);
  for (const {id} of running)
    expect(
      await other.evaluate(
        `new Promise((done) => { new WebSocket('/api/jobs/sessions/${id}/socket').onclose = ({reason}) => done(reason); })`,
      ),
    ).toBe('session-unknown');
  for (const {id} of running) {
    await other.goto(`${browser.origin}:8443/app/${id}/`, {waitUntil: 'commit'});
    await other.waitForURL(`${browser.origin}/apps`);
  }
  await other.close();
});

it('the desktop reconnects without a sign-in after its controller loses power', async () => {
  await open('Desktop');
  await connected();
  const host = String((await kim.visitor.ask('GET', '/api/jobs/healthz')).field('node'));
  const since = Date.now();
  const off = site.lab.poweroff(host);
  await page.getByRole('dialog').getByText('connecting').waitFor();
  await connected();
  // The label changes at the start of the VNC handshake. The desktop appears, and accepts keys, only at its end.
  await page.locator('canvas:not([width="0"])').first().waitFor();
  const tookMs = Date.now() - since;
  say(`desktop back ${tookMs} ms after ${host} lost its power`);
  await off;
  await page.mouse.click(640, 430);
  await type('echo $kept | tee back.txt\n');
  await inFiles('back.txt', '한글').finally(() => site.lab.poweron(host));
  await site.calm();
  expect(tookMs).toBeLessThanOrEqual(10_000);
});

it('sixty shells and ten desktops stay connected at the same time', async () => {
  await page.goto('about:blank');
  const started: [string, string][] = [];
  for (const [app, count] of [
    ['shell', 60],
    ['desktop', 10],
  ] as const) {
    const {version} = await offer(kim, app);
    for (let n = 0; n < count; n++) started.push([app, (await api(kim, 'POST', `apps/${app}`, {version})).session]);
  }
  await expect
    .poll(
      async () =>
        (await sessions()).filter(({id, state}) => state === 'running' && started.some(([, each]) => each === id))
          .length,
      {timeout: 180_000, interval: 3000},
    )
    .toBe(70);
  await page.goto(`${browser.origin}/profile`, {waitUntil: 'networkidle'});
  const cookie = (await page.context().cookies()).map(({name, value}) => `${name}=${value}`).join('; ');
  const ca = await site.on('server1', 'cat /etc/hpcha/web/tls/ca.crt');
  const host = String((await kim.visitor.ask('GET', '/api/jobs/healthz')).field('node'));
  const cost = async (title: string) => {
    const times: number[] = [];
    const sample = `p=$(systemctl show -p MainPID --value hpcha-web@jobs); for i in $p $(pgrep nginx); do cat /proc/$i/stat; done | awk '{t += $14 + $15; m += $24} END {print t, m / 256}'`;
    const timer = setInterval(async () => {
      const at = performance.now();
      await kim.visitor.expect(200, 'GET', '/api/jobs');
      times.push(performance.now() - at);
    }, 500);
    const [before = 0, , after = 0, mib] = (await site.on(host, `${sample}; sleep 15; ${sample}`))
      .split(/\s+/)
      .map(Number);
    clearInterval(timer);
    say(
      `${title}: Jobs and nginx ${((after - before) / 15).toFixed(1)} % of a core, ${mib} MiB; list of jobs ${times.sort((a, b) => a - b)[times.length >> 1]?.toFixed(0)} ms`,
    );
  };
  await cost('none open');
  // Twice a second each shell gets a key, and each desktop is asked for 256 x 128 raw pixels (RFC 6143).
  const viewers = started.map(([app, id]) => {
    const socket = new WebSocket(`${browser.origin}/api/jobs/sessions/${id}/socket`, {
      ca,
      headers: {cookie, origin: browser.origin},
    });
    const first = app === 'shell' ? [] : ['RFB 003.008\n', '\x01', '\x01'];
    const again = app === 'shell' ? '"a"\n' : Buffer.from([3, 0, 0, 0, 0, 0, 1, 0, 0, 128]);
    const viewer = {
      socket,
      answers: 0,
      timer: setInterval(() => viewer.answers > 0 && socket.send(first.shift() ?? again), 500),
    };
    socket.on('message', (data: Buffer) => {
      viewer.answers += Math.sign(data.length);
    });
    return viewer;
  });
  await expect.poll(() => viewers.filter(({answers}) => answers > 10).length, soon).toBe(70);
  await cost('70 open');
  expect(viewers.filter(({socket}) => socket.readyState !== socket.OPEN)).toEqual([]);
  for (const {socket, timer} of viewers) {
    clearInterval(timer);
    socket.close();
  }
  await site.on('server1', 'scancel -u kim');
  await expect.poll(() => site.on('node001', 'pgrep -lu kim; ls /tmp | grep ^hpcha- || true'), soon).toBe('');
});
