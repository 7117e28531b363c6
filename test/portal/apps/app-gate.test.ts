// Which requests reach a session's pages, with ports and with host names. The helper and the sessions are not involved.

import {describe, expect, it, onTestFinished} from 'vitest';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {admitToApp} from '../../../src/portal/apps/app-gate.ts';
import {confineResponse} from '../../../src/portal/apps/confine.ts';
import {addEntryRoutes} from '../../../src/portal/apps/entry.ts';
import {makeGrants} from '../../../src/portal/apps/grants.ts';
import {openingPath, originOfSession, sessionIdFor} from '../../../src/portal/apps/session-origin.ts';
import type {WebRedis} from '../../../src/portal/redis.ts';
import type {Presence} from '../../../src/portal/session/verify-token.ts';
import {makeTestService, testNow, testOrigin} from '../support/test-service.ts';

type Headers = Record<string, string>;

const route = {host: 'node001', port: 40_000, secret: 'the secret of the session', serve: 'http', stripPath: false};
const id = sessionIdFor('kim', 8450);
const otherId = sessionIdFor('kim', 8451);
const earlierId = '0123456789abcdef';
const newTab = {'sec-fetch-dest': 'document', 'sec-fetch-site': 'none'};

/** The Jobs service of one controller. An admitted request gets status 200. */
async function openController(domain?: string) {
  const apps = appsSchema.parse({domain});
  const state = {now: testNow, refreshedAt: testNow, status: 'valid' as Presence};
  const redis = {
    exists: async () => 0,
    hgetall: async () => ({userId: '7', generation: 1, rotatedAt: state.refreshedAt, createdAt: 0, agent: ''}),
  } as unknown as WebRedis;
  const service = await makeTestService(
    async (app, context) => {
      const site = {context, apps, grants: domain === undefined ? null : await makeGrants(context)};
      addEntryRoutes(app, site, async () => route);
      for (const path of ['/app/:id', '/app/:id/*'])
        app.all(path, async (request, reply) => {
          const admission = await admitToApp(site, request, request.url.split('/')[4] ?? '');
          return 'redirect' in admission ? reply.redirect(admission.redirect, 307) : admission;
        });
    },
    {now: () => state.now, sessionStatus: () => state.status, redis: () => redis, credentials: {app_key: 'a key'}},
  );
  onTestFinished(() => service.app.close());
  const send = (method: 'GET' | 'POST', url: string, headers: Headers, payload?: string) => {
    const {host, pathname, search} = new URL(url);
    return service.app.inject({
      method,
      url: `${pathname.startsWith('/api/') ? '' : '/api/jobs'}${pathname}${search}`,
      headers: {host, ...(payload !== undefined && {'content-type': 'text/plain'}), ...headers},
      ...(payload !== undefined && {payload}),
    });
  };
  const outcome = async (method: 'GET' | 'POST', url: string, headers: Headers): Promise<string> => {
    const response = await send(method, url, headers);
    return response.headers.location ?? response.json().error?.code ?? 'admitted';
  };
  const portalCookie = async (unix = 'kim') => (await service.browser({unix}))['cookie'] ?? '';
  const formOf = async (session: string, unix = 'kim') => {
    const {body} = await send('GET', testOrigin + openingPath(session), {cookie: await portalCookie(unix)});
    const [, action = '', grant = ''] = /action="(.*?)".*value="(.*?)"/.exec(body) ?? [];
    return {action, grant};
  };
  /** Opens a session as a browser does, and returns the cookie that the browser then sends to it. */
  const enter = async (session: string, unix = 'kim') => {
    const {action, grant} = await formOf(session, unix);
    const entered = await send('POST', action, {origin: testOrigin}, `grant=${grant}\r\n`);
    expect(entered.statusCode).toBe(200);
    const cookie = String(entered.headers['set-cookie'] ?? '').split(';')[0] || (await portalCookie(unix));
    const {origin} = new URL(action);
    return {origin, url: `${origin}/app/${session}/tree/`, cookie};
  };
  return {apps, state, service, send, outcome, portalCookie, formOf, enter};
}

describe.each([undefined, 'Apps.Example.net'])('with the domain %s', (domain) => {
  it('admits the pages of the session and the address bar', async () => {
    const {enter, outcome} = await openController(domain);
    const {origin, url, cookie} = await enter(id);
    expect([
      await outcome('GET', url, {cookie, ...newTab}),
      await outcome('GET', url, {cookie, 'sec-fetch-site': 'same-origin'}),
      await outcome('POST', url, {cookie, origin, 'sec-fetch-site': 'same-origin'}),
      await outcome('GET', url, {cookie, origin, upgrade: 'websocket'}),
    ]).toEqual(Array(4).fill('admitted'));
  });

  it('refuses every request that another origin caused, although it has the cookie', async () => {
    const {enter, outcome} = await openController(domain);
    const {url, cookie} = await enter(id);
    for (const origin of [(await enter(otherId)).origin, `${testOrigin}:8443`, testOrigin, 'null']) {
      expect(await outcome('POST', url, {cookie, origin})).toBe('origin-foreign');
      expect(await outcome('GET', url, {cookie, origin, upgrade: 'websocket'})).toBe('origin-foreign');
    }
    expect(await outcome('POST', url, {cookie})).toBe('origin-foreign');
    expect(await outcome('GET', url, {cookie, upgrade: 'websocket'})).toBe('origin-foreign');
    for (const site of ['same-site', 'cross-site']) {
      const from = (dest: string) => ({cookie, 'sec-fetch-site': site, 'sec-fetch-dest': dest});
      for (const dest of ['empty', 'iframe', 'script', 'image', 'object'])
        expect(await outcome('GET', url, from(dest))).toBe('origin-foreign');
      expect(await outcome('POST', url, from('document'))).toBe('origin-foreign');
      expect(await outcome('GET', url, from('document'))).toBe(`${testOrigin}/apps`);
    }
  });

  it('serves neither another session nor the secrets at the origin of a session', async () => {
    const {enter, outcome} = await openController(domain);
    const {origin, url, cookie} = await enter(id);
    for (const each of [otherId, earlierId])
      expect(await outcome('GET', `${origin}/app/${each}/`, {cookie})).toBe('session-unknown');
    for (const name of ['.hpcha-sessions', '%2ehpcha%2Dsessions'])
      expect(await outcome('GET', `${url}${name}/${id}/secret`, {cookie})).toBe('not-found');
  });

  it('refuses the cookie of another user who has created a session with the same ID', async () => {
    const {enter, outcome} = await openController(domain);
    const [own, copy] = [await enter(id), await enter(id, 'lee')];
    expect(copy.origin).not.toBe(own.origin);
    expect(await outcome('GET', own.url, {cookie: copy.cookie})).toMatch(/^(session-unknown|not-signed-in)$/);
    expect(await outcome('GET', own.url, {cookie: `${own.cookie}; ${copy.cookie}`})).toMatch(/invalid|not-signed-in/);
  });

  it('lets only the portal open a session', async () => {
    const {formOf, send, outcome, portalCookie} = await openController(domain);
    const opening = testOrigin + openingPath(id);
    const cookie = await portalCookie();
    expect(await outcome('GET', opening, {cookie, 'sec-fetch-site': 'same-site'})).toBe('/apps');
    expect(await outcome('GET', opening, {})).toBe('/apps');
    for (const to of ['', '?to=//evil.example/', '?to=javascript:1'])
      expect(await outcome('GET', opening.replace(/\?.*/, to), {cookie})).toBe('input-invalid');
    const {action, grant} = await formOf(id);
    for (const headers of [{}, {origin: 'null'}, {origin: `${testOrigin}:8451`}])
      expect((await send('POST', action, headers, `grant=${grant}`)).statusCode).toBe(403);
    expect(await outcome('POST', action.replace(/\?.*/, 'reset'), {origin: testOrigin})).toBe('origin-foreign');
  });

  it('serves a bearer token at the shared port, and nothing at the port of the portal', async () => {
    const {service, outcome} = await openController(domain);
    expect(await outcome('POST', `${testOrigin}:8443/app/${id}/`, await service.bearer())).toBe('admitted');
    expect(await outcome('GET', `${testOrigin}/app/${id}/`, await service.bearer())).toBe('not-found');
  });

  it('refuses a revoked sign-in, and only changes while Redis is down', async () => {
    const {enter, outcome, state} = await openController(domain);
    const {origin, url, cookie} = await enter(id);
    state.status = 'unknown';
    expect(await outcome('GET', url, {cookie})).toBe('admitted');
    expect(await outcome('POST', url, {cookie, origin})).toBe('sessions-unknown');
    state.status = 'ended';
    expect(await outcome('GET', url, {cookie})).toBe('session-ended');
  });
});

describe('with ports', () => {
  it('redirects an old link, and serves a session without a port at the shared one', async () => {
    const {outcome, portalCookie} = await openController();
    const headers = {cookie: await portalCookie(), ...newTab};
    expect(await outcome('GET', `${testOrigin}:8443/app/${id}/a?b`, headers)).toBe(`${testOrigin}:8450/app/${id}/a?b`);
    for (const each of [earlierId, sessionIdFor('kim', 9000)])
      expect(await outcome('GET', `${testOrigin}:8443/app/${each}/`, headers)).toBe('admitted');
  });

  it('lets neither a service worker nor a cached page outlive a session', async () => {
    const {enter, outcome} = await openController();
    const {url, cookie} = await enter(id);
    expect(await outcome('GET', url, {cookie, 'service-worker': 'script'})).toBe('service-worker-refused');
    const headers = {'cache-control': 'max-age=31536000, immutable', 'content-security-policy': 'sandbox'};
    confineResponse(headers, true);
    expect(headers).toMatchObject({
      'cache-control': 'private, no-cache',
      'content-security-policy': "sandbox, frame-ancestors 'self'",
    });
  });
});

describe('with host names', () => {
  const domain = 'apps.example.net';

  it('sends an old link and a browser without a grant through the portal', async () => {
    const {apps, outcome, portalCookie} = await openController(domain);
    for (const origin of [`${testOrigin}:8443`, originOfSession(apps, 'kim', earlierId, '')])
      expect(await outcome('GET', `${origin}/app/${earlierId}/a?b`, {cookie: await portalCookie(), ...newTab})).toBe(
        testOrigin + openingPath(earlierId, `/app/${earlierId}/a?b`),
      );
  });

  it('accepts a grant on another controller, and does not reveal the secret in it', async () => {
    const {url, cookie} = await (await openController(domain)).enter(id);
    const {send, outcome} = await openController(domain);
    expect((await send('GET', url, {cookie})).json()).toEqual({route});
    for (const part of cookie.split(/[=.]/)) expect(String(Buffer.from(part, 'base64url'))).not.toContain(route.secret);
    for (const forged of [cookie.slice(0, -4), '__Host-hpcha_app=a.b', '__Host-hpcha_app=....'])
      expect(await outcome('GET', url, {cookie: forged})).toBe('not-signed-in');
  });

  it('accepts a grant only while the portal refreshes the sign-in, and for at most 12 hours', async () => {
    const {enter, outcome, state} = await openController(domain);
    const {url, cookie} = await enter(id);
    const after = (minutes: number, refreshedAfter: number) => {
      Object.assign(state, {now: testNow + minutes * 60_000, refreshedAt: testNow + refreshedAfter * 60_000});
      return outcome('GET', url, {cookie});
    };
    expect([await after(60, 56), await after(70, 56), await after(80, 79), await after(721, 720)]).toEqual([
      'admitted',
      'session-ended',
      'admitted',
      'not-signed-in',
    ]);
    state.status = 'unknown';
    expect(await after(90, 89)).toBe('sessions-unknown');
  });
});
