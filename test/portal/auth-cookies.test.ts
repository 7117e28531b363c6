// Cookies are shared between ports, so a script in an app can set them. It must gain nothing by that.

import {beforeEach, describe, expect, it} from 'vitest';
import {chiefsPassword, kimsPassword, makeTestAuth, type TestAuth} from './support/test-auth.ts';
import {testOrigin} from './support/test-service.ts';

const access = '__Host-hpcha_access';
const refresh = '__Host-hpcha_access_refresh';
const oldRefresh = '__Secure-hpcha_refresh';
const csrfCookie = '__Host-hpcha_csrf';

type Headers = Readonly<Record<string, string>>;
type Session = {readonly csrf: string; readonly cookie: (...names: string[]) => string};

let auth: TestAuth;
let kim: Session;
let chief: Session;

function post(path: string, headers: Headers, payload?: object) {
  return auth.app.inject({
    method: 'POST',
    url: `/api/auth${path}`,
    headers: {origin: testOrigin, ...headers},
    ...(payload && {payload}),
  });
}

function sessionOf(response: Awaited<ReturnType<typeof post>>): Session {
  const pair = (name: string): string => `${name}=${response.cookies.find((each) => each.name === name)?.value}`;
  return {csrf: response.json().csrf, cookie: (...names) => names.map(pair).join('; ')};
}

const asKim = (...cookies: string[]): Headers => ({cookie: cookies.join('; '), 'x-hpcha-csrf': kim.csrf});
const renew = (...cookies: string[]) => post('/refresh', asKim(...cookies));

beforeEach(async () => {
  auth = await makeTestAuth();
  kim = sessionOf(await post('/login', {}, {name: 'kim', password: kimsPassword}));
  chief = sessionOf(await post('/login', {}, {name: 'chief', password: chiefsPassword}));
});

describe('the CSRF token', () => {
  it('is in no cookie that scripts can read if the page stores it itself', async () => {
    const response = await post('/refresh', {
      ...asKim(kim.cookie(refresh, oldRefresh, csrfCookie)),
      'x-hpcha-csrf-stored': '1',
    });
    expect(response.json().csrf).toBe(kim.csrf);
    expect(response.cookies.filter(({httpOnly}) => httpOnly !== true)).toEqual([]);
    // Services of an older version still compare the cookie.
    expect(sessionOf(response).cookie(csrfCookie)).toBe(`${csrfCookie}=${kim.csrf}`);
  });

  it('stays readable for a page of an older version', async () => {
    const {cookies} = await renew(kim.cookie(oldRefresh, csrfCookie));
    expect(cookies.filter(({httpOnly}) => httpOnly !== true).map(({name}) => name)).toEqual([csrfCookie]);
  });

  it('counts only in the header, so an overwritten cookie blocks nothing', async () => {
    const headers = asKim(kim.cookie(access, refresh, oldRefresh), `${csrfCookie}=overwritten`);
    const change = await post('/password', headers, {current: kimsPassword, next: 'a much newer password'});
    expect(change.statusCode).toBe(200);
  });
});

describe('a refresh', () => {
  it('uses a cookie that cannot be given another path', async () => {
    const {cookies} = await renew(kim.cookie(oldRefresh, csrfCookie));
    expect(cookies.find(({name}) => name === refresh)).toMatchObject({path: '/', httpOnly: true, secure: true});
  });

  it('ignores a planted cookie with a longer path', async () => {
    const cookie = `${chief.cookie(oldRefresh, csrfCookie)}; ${kim.cookie(refresh, oldRefresh)}`;
    expect((await renew(cookie)).json()).toMatchObject({user: {name: 'kim'}});
    expect((await post('/refresh', {cookie, 'x-hpcha-csrf': chief.csrf})).statusCode).toBe(403);
  });

  it("refuses cookies that were all replaced by another user's", async () => {
    expect((await renew(chief.cookie(refresh, oldRefresh, csrfCookie))).statusCode).toBe(403);
  });

  it.each([refresh, oldRefresh])('refuses %s twice', async (name) => {
    const response = await renew(kim.cookie(name, csrfCookie), chief.cookie(name));
    expect(response.json()).toMatchObject({error: {code: 'refresh-invalid'}});
  });

  it('continues after an older controller has rotated only the old cookie', async () => {
    const rotated = sessionOf(await renew(kim.cookie(oldRefresh, csrfCookie)));
    auth.pass(600_000);
    expect((await renew(kim.cookie(refresh, csrfCookie), rotated.cookie(oldRefresh))).statusCode).toBe(200);
  });
});

describe('a duplicate access cookie', () => {
  it('is refused, whichever comes first', async () => {
    for (const pair of [
      [kim, chief],
      [chief, kim],
    ]) {
      const cookie = pair.map((each) => each.cookie(access)).join('; ');
      expect((await auth.app.inject({url: '/api/auth/me', headers: {cookie}})).statusCode).toBe(401);
    }
  });

  it('is deleted at the next refresh, so that it locks no one out', async () => {
    const {headers} = await renew(kim.cookie(access, refresh, csrfCookie), chief.cookie(access));
    expect(headers['set-cookie']).toContainEqual(expect.stringMatching(/^__Host-hpcha_access=;.*Partitioned/));
    expect(headers['set-cookie']).toContainEqual(expect.stringMatching(/^__Host-hpcha_access=ey/));
  });
});

describe('signing out', () => {
  it('works from our own origin, whatever was planted and without the CSRF token', async () => {
    const cookie = `${chief.cookie(oldRefresh)}; ${kim.cookie(refresh, oldRefresh)}; ${csrfCookie}=overwritten`;
    expect((await post('/logout', {cookie, 'x-hpcha-account': '7'})).statusCode).toBe(204);
    expect([...auth.sessions.kept.values()].map(({userId}) => userId)).toEqual(['1']);
  });

  it.each([{origin: `${testOrigin}:8443`}, {}])('is refused with %j and no CSRF token', async (more) => {
    const headers = {cookie: kim.cookie(refresh, oldRefresh, csrfCookie), ...more};
    expect((await auth.app.inject({method: 'POST', url: '/api/auth/logout', headers})).statusCode).toBe(403);
    expect(auth.sessions.kept.size).toBe(2);
  });
});
