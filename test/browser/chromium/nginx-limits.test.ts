// A real nginx passes request bodies on without storing them, and limits the requests of each client.

import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {chmodSync, existsSync, rmSync} from 'node:fs';
import {createServer, type IncomingMessage} from 'node:http';
import {request} from 'node:https';
import {text} from 'node:stream/consumers';
import {describe, expect, it, onTestFinished} from 'vitest';
import {configOf} from '../../actions/support/cluster.ts';
import {siteOf} from '../../portal/apps/nginx-site.ts';
import {configureNginx, freePorts, makeNginxDirectory, nginxProgram, startNginx} from './site/nginx.ts';
import {canBrowse} from './use-site.ts';

/** Runs the generated configuration with Unix sockets in place of all ports, in front of a stand-in service. */
async function startFront(web: object) {
  const folder = makeNginxDirectory();
  const jobs = createServer().listen(`${folder}/upstream`);
  await once(jobs, 'listening');
  chmodSync(`${folder}/upstream`, 0o666);
  const site = siteOf(1, web)
    .replaceAll(/listen (\d+)/g, `listen unix:${folder}/$1`)
    .replaceAll(/server 127\.0\.0\.1:\d+/g, `server unix:${folder}/upstream`);
  const nginx = nginxProgram();
  const args = configureNginx(folder, site);
  execFileSync(nginx, [...args, '-t'], {stdio: 'pipe'});
  for (const name of ['pid', '80', '443', '8443', '8444-8493']) rmSync(`${folder}/${name}`, {force: true});
  const child = spawn(nginx, args, {stdio: 'ignore'});
  onTestFinished(async () => {
    child.kill();
    await once(child, 'exit');
    jobs.close().closeAllConnections();
    rmSync(folder, {recursive: true});
  });
  await expect.poll(() => existsSync(`${folder}/pid`), {timeout: 30_000}).toBe(true);
  const target = {socketPath: `${folder}/8443`, path: '/app/0123456789abcdef/', rejectUnauthorized: false};
  const portal = {socketPath: `${folder}/443`, rejectUnauthorized: false};
  return {jobs, target, portal};
}

function statusesOf(count: number, options: object) {
  const statusOf = async () => (await once(request(options).end(), 'response'))[0].resume().statusCode;
  return Promise.all(Array.from({length: count}, statusOf));
}

describe.runIf(canBrowse)('a real nginx in front of the portal', () => {
  it('admits the session checks of 30 restored tabs, but not 30 sign-ins', async () => {
    const {jobs, portal} = await startFront({});
    jobs.on('request', (_request, response) => response.end());
    const signIns = () => statusesOf(30, {...portal, method: 'POST', path: '/api/auth/login'});
    const checks = (count: number) => statusesOf(count, {...portal, path: '/api/auth/me'});

    await expect.poll(signIns, {timeout: 40_000, interval: 0}).toContain(429);
    expect(new Set(await checks(30))).toEqual(new Set([200]));
    await expect.poll(() => checks(100), {timeout: 40_000, interval: 0}).toContain(429);
  });
});

describe.runIf(canBrowse)('a real nginx and a user on the controller', () => {
  async function startOnLoopback() {
    const port = await freePorts(2);
    const service = createServer(({headers}, response) => response.end(headers['x-forwarded-for']));
    await once(service.listen(port + 1, '127.0.0.1'), 'listening');
    const nginx = await startNginx(configOf(1, {web: {rate_limits: {general: 1, auth: 1}}}), {
      portal: port,
      upstream: port + 1,
    });
    onTestFinished(async () => {
      await nginx.close();
      service.close().closeAllConnections();
    });
    return {host: '127.0.0.1', port, rejectUnauthorized: false};
  }

  it('marks each request as forwarded, with an address that the user cannot choose', async () => {
    const portal = await startOnLoopback();
    const headers = {'x-forwarded-for': '192.0.2.1', connection: 'close, x-forwarded-for'};
    for (const localAddress of ['127.0.0.1', '127.8.9.10'])
      for (const path of ['/api/monitoring/metrics', '/internal/../ws']) {
        const [response] = await once(request({...portal, localAddress, path, headers}).end(), 'response');
        expect(await text(response)).toBe('127.0.0.1');
      }
    for (const path of ['/internal/snapshot', '/ws/../internal/snapshot', '//%69nternal/snapshot'])
      expect(await statusesOf(1, {...portal, path})).toEqual([404]);
  });

  it('limits the sign-ins from all loopback addresses together, but not the health check', async () => {
    const portal = await startOnLoopback();
    const signIn = {...portal, method: 'POST', path: '/api/auth/login'};
    const fromEach = Array.from({length: 30}, (_, index) =>
      statusesOf(1, {...signIn, localAddress: `127.0.1.${index + 1}`}),
    );
    expect((await Promise.all(fromEach)).flat()).toContain(429);
    expect(await statusesOf(30, signIn)).toContain(429);
    expect(await statusesOf(30, {...portal, path: '/hpcha-ca.crt'})).not.toContain(429);
  });
});

describe.runIf(canBrowse)('a real nginx on the port for apps', () => {
  it('lets the service refuse a request whose body is unfinished', {timeout: 40_000}, async () => {
    const {jobs, target} = await startFront({});
    jobs.on('request', (_request, response) => response.writeHead(401).end('not signed in'));
    const upload = request({...target, method: 'POST', agent: false, headers: {'content-length': 200_000_000}});
    upload.write(Buffer.alloc(4096));
    const [response]: IncomingMessage[] = await once(upload, 'response');
    expect([response?.statusCode, response && (await text(response))]).toEqual([401, 'not signed in']);
    upload.destroy();
  });

  it('admits the burst of a page load and then refuses a flood', async () => {
    const {jobs, target} = await startFront({rate_limits: {general: 1}});
    jobs.on('request', (_request, response) => response.end());
    const batch = (count: number) => statusesOf(count, target);
    expect(new Set(await batch(100))).toEqual(new Set([200]));
    await expect.poll(() => batch(100), {timeout: 40_000, interval: 0}).toContain(429);
  });
});
