// Sessions and templates through the real service, helper and session program, on this machine and without Slurm.

import {execFileSync} from 'node:child_process';
import {X509Certificate} from 'node:crypto';
import {once} from 'node:events';
import {cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync} from 'node:fs';
import {request} from 'node:http';
import {dirname, join} from 'node:path';
import {json} from 'node:stream/consumers';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {WebSocket} from 'ws';
import {programText} from '../../../src/assets.ts';
import {appDirectories} from '../../../src/base/core/web/apps.ts';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {createSessionCertificate} from '../../../src/portal/apps/session-certificate.ts';
import {openTunnel} from '../../../src/portal/apps/tunnel.ts';
import {makeRegisterJobs} from '../../../src/portal/jobs/register-jobs.ts';
import type {Claims} from '../../../src/portal/session/verify-token.ts';
import {debianProgram} from '../../browser/chromium/open-browser.ts';
import {asRoot, type HelpedService, makeHelpedService, uids, type Who} from '../support/helped-service.ts';
import {makeTestKey, newSid, signToken, testOrigin} from '../support/test-service.ts';

const echo = `exec python3 -c '
import http.server, json, os, socketserver
class Echo(http.server.BaseHTTPRequestHandler):
  def do_POST(self):
    self.send_response_only(200)
    for each in "own=1", "__Host-hpcha_access=x": self.send_header("Set-Cookie", each)
    self.end_headers()
    self.wfile.write(json.dumps([self.path, self.headers["cookie"], len(self.rfile.read(int(self.headers["content-length"])))]).encode())
socketserver.UnixStreamServer(os.environ["SOCKET"], Echo).serve_forever()'`;
const soon = {timeout: 20_000, interval: 100};

describe.runIf(asRoot)('apps', {timeout: 60_000}, () => {
  let site: HelpedService;
  let base: string;
  const call = async (who: Who, method: 'GET' | 'POST' | 'PUT' | 'DELETE', path: string, payload?: object) =>
    (
      await site.service.app.inject({
        method,
        url: `/api/jobs/${path}`,
        headers: await site.headers(who),
        ...(payload && {payload}),
      })
    ).json();
  const offer = async (who: Who, id: string) =>
    (await call(who, 'GET', 'apps')).apps.find((each: {id: string}) => each.id === id);
  const start = async (who: Who, app: string) =>
    call(who, 'POST', `apps/${app}`, {version: (await offer(who, app))?.version ?? ''});
  const running = async (who: Who, app: string): Promise<string> => {
    const {session, error} = await start(who, app);
    expect(error).toBeUndefined();
    await expect
      .poll(async () => (await call(who, 'GET', 'sessions'))[0], soon)
      .toMatchObject({id: session, state: 'running'});
    return session;
  };
  const view = async (who: Who, id: string, claims: Partial<Claims> = {}, more = {}) => {
    const socket = new WebSocket(`${base}/api/jobs/sessions/${id}/socket`, {
      headers: {...(await site.headers(who, claims)), origin: testOrigin, ...more},
    });
    const seen = {socket, text: '', end: ''};
    socket
      .on('message', (data) => {
        seen.text += data;
      })
      .on('close', (_, why) => {
        seen.end ||= String(why) || 'closed';
      })
      .on('error', ({message}) => {
        seen.end = message;
      });
    await expect.poll(() => seen.text + seen.end, soon).not.toBe('');
    return seen;
  };
  const refusal = (code: string) => ({error: expect.objectContaining({code})});

  beforeAll(async () => {
    debianProgram('/usr/bin/python3', ['python3']);
    site = await makeHelpedService('jobs', makeRegisterJobs, {
      node: 'server1',
      controllers: [{hostname: 'server1', address: '127.0.0.1'}],
      slurm: {enabled: true, bin: '/nonexistent'},
      apps: {
        ...appsSchema.parse({
          max_sessions: 1,
          accept_port_reuse: true,
          idle_minutes: 1,
          own: {echo: {title: 'Echo', serve: 'http', on: 'controller', script: echo}},
        }),
        nodes: '',
      },
    });
    for (const folder of Object.values(appDirectories(site.mount))) mkdirSync(folder);
    base = await site.service.app.listen({host: '127.0.0.1', port: 0});
  });
  afterAll(() => site.close());

  it('keeps a terminal for its user, and lets nobody else in', async () => {
    expect(await start('alice', 'terminal')).toEqual(refusal('app-unknown'));
    const id = await running('oper', 'terminal');
    const first = await view('oper', id);
    first.socket.send('[31,97]\n"echo $(id -u) $(stty size) 한글\\n"\n');
    await expect.poll(() => first.text, soon).toContain(`${uids.oper} 31 97 한글`);
    first.socket.close();
    const sid = newSid();
    const second = await view('oper', id, {sid});
    expect(second.text).toContain('31 97');
    site.ended.add(sid);
    await expect.poll(() => second.end, soon).toBe('closed');

    expect(await start('oper', 'terminal')).toEqual(refusal('sessions-too-many'));
    const byBob = await call('bob', 'DELETE', `sessions/${id}`);
    expect(byBob, site.helper.journal()).toEqual(refusal('session-unknown'));
    const foreign = await signToken(makeTestKey(), {
      unix: 'oper',
      role: 'operator',
      exp: 4e9,
    });
    for (const [viewer, why] of [
      [await view('bob', id, {role: 'admin'}), 'session-unknown'],
      [await view('oper', id, {role: 'user'}), 'session-unknown'],
      [await view('oper', id, {exp: 1}), '401'],
      [await view('oper', id, {}, {authorization: `Bearer ${foreign}`}), '401'],
      [await view('oper', id, {}, {origin: `${testOrigin}:8443`}), '403'],
    ] as const)
      expect(viewer).toMatchObject({text: '', end: expect.stringContaining(why)});
    const file = (name: string) => readFileSync(`${site.home('oper')}/.hpcha-sessions/${id}/${name}`, 'utf8');
    const route = {...JSON.parse(file('state.json')), host: '127.0.0.1', secret: file('secret')};
    const fingerprint = new X509Certificate(file('tls.pem')).fingerprint256;
    for (const wrong of [{fingerprint, secret: 'guessed'}, {fingerprint: 'another'}])
      await expect(openTunnel({...route, ...wrong}, 'end')).rejects.toThrow('is not responding');
    const tunnel = await openTunnel({...route, fingerprint});
    expect(tunnel).toMatchObject({encrypted: true});
    tunnel.destroy();
    const listed = await call('oper', 'GET', 'sessions');
    expect(listed).toMatchObject([{state: 'running'}]);
    expect(site.helper.journal() + JSON.stringify(listed) + file('log')).not.toContain(file('secret'));

    await call('oper', 'DELETE', `sessions/${id}`);
    await expect.poll(() => call('oper', 'GET', 'sessions'), soon).toMatchObject([{state: 'ended'}]);
    expect((await view('oper', id)).end).toBe('session-away');
  });

  it('serves an app’s pages at their own origin only, without the cookies of the site', async () => {
    const id = await running('alice', 'echo');
    const [{port}] = await call('alice', 'GET', 'sessions');
    expect(port).toBeGreaterThan(8443);
    const post = async (who: Who, more = {}, path = 'a%20b?c') => {
      const headers = {
        cookie: `${(await site.headers(who))['cookie']}; own=0`,
        host: `cluster.example:${port}`,
        origin: `${testOrigin}:${port}`,
        ...more,
      };
      return (
        await once(
          request(`${base}/api/jobs/app/${id}/${path}`, {method: 'POST', headers, agent: false}).end(
            'x'.repeat(30_000),
          ),
          'response',
        )
      )[0];
    };
    const answer = await post('alice');
    expect(await json(answer)).toEqual([`/app/${id}/a%20b?c`, 'own=0', 30_000]);
    expect(answer.headers['set-cookie']).toEqual(['own=1']);
    for (const path of ['', '?a', 'b/'])
      expect(await json(await post('alice', {}, path))).toContain(`/app/${id}/${path}`);
    const refused = [
      await post('bob'),
      await post('alice', {host: 'cluster.example'}),
      await post('alice', {origin: 'https://other.example'}),
      await post('alice', {cookie: ''}),
    ];
    expect(refused.map((each) => each.resume().statusCode)).toEqual([404, 404, 403, 401]);
    await call('alice', 'DELETE', `sessions/${id}`);
  });

  it('ends an idle session, one of format 1', async () => {
    await call('bob', 'GET', 'sessions');
    const folder = `${site.home('bob')}/.hpcha-sessions/0123456789abcdef`;
    mkdirSync(folder, {recursive: true, mode: 0o700});
    cpSync(join(import.meta.dirname, 'session-1'), folder, {recursive: true});
    writeFileSync(`${folder}/tls.pem`, await createSessionCertificate());
    execFileSync('python3', ['-c', programText('apps/session.py'), folder], {
      env: {PATH: '/usr/bin:/bin', SLURMD_NODENAME: 'server1'},
    });
    expect(await call('bob', 'GET', 'sessions')).toEqual(refusal('sessions-exposed'));
    execFileSync('chown', ['-R', String(uids.bob), dirname(folder)]);
    expect(await call('bob', 'GET', 'sessions')).toMatchObject([{state: 'idle', app: 'terminal'}]);
  });

  it('leads a bookmark to the Apps page if the user is signed out or the session is over', async () => {
    const tab = {host: `${new URL(testOrigin).hostname}:8443`, 'sec-fetch-dest': 'document', 'sec-fetch-site': 'none'};
    const signedIn = {...tab, cookie: (await site.headers('alice'))['cookie']};
    const [page, opening] = [`/app/${'0'.repeat(16)}/`, `/sessions/${'0'.repeat(16)}/open?to=/app/${'0'.repeat(16)}/`];
    for (const [path, headers] of [
      [page, tab],
      [opening, signedIn],
    ] as const) {
      const response = await site.service.app.inject({url: `/api/jobs${path}`, headers});
      expect(response.headers.location).toBe(`${testOrigin}/apps`);
    }
    const script = await site.service.app.inject({url: `/api/jobs${page}`, headers: {host: tab.host}});
    expect(script.json()).toEqual(refusal('not-signed-in'));
  });

  it('keeps a template to its owner, and checks it', async () => {
    const id = 'a'.repeat(16);
    const save = (who: Who, script: string, group: string | null = null) =>
      call(who, 'PUT', `templates/${id}`, {template: {title: '<b>', script, fields: {mesh: {type: 'file'}}}, group});
    const folders = appDirectories(site.mount);
    await call('alice', 'GET', 'apps');
    execFileSync('mkfifo', [`${folders.templates}/${uids.alice}/${'b'.repeat(16)}.json`]);
    symlinkSync(`${id}.json`, `${folders.templates}/${uids.alice}/${'c'.repeat(16)}.json`);
    writeFileSync(`${folders.apps}/typo.yaml`, 'title: a');
    expect(await save('alice', 'if true')).toEqual(refusal('script-syntax'));
    expect(await save('alice', '#!/usr/bin/python3\n1')).toEqual(refusal('template-not-shell'));
    expect(await save('alice', 'true', 'root')).toEqual(refusal('input-invalid'));
    expect(await save('alice', 'true')).toBeNull();
    expect(await save('bob', 'false')).toBeNull();
    expect(await call('bob', 'DELETE', `templates/${id}`)).toBeNull();
    expect([await offer('bob', id), await offer('alice', 'c'.repeat(16))]).toEqual([undefined, undefined]);
    expect((await call('alice', 'GET', 'apps')).broken).toMatchObject([{fault: expect.stringMatching(/^script:/)}]);
    const launch = {version: (await offer('alice', id)).version, values: {mesh: '/nowhere'}};
    expect(await call('alice', 'POST', `apps/${id}`, launch)).toMatchObject({error: {field: 'mesh'}});
    await save('alice', 'date');
    expect(await call('alice', 'POST', `apps/${id}`, launch)).toEqual(refusal('app-changed'));
  });
});
