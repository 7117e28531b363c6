// Cookies are shared between ports, so a script in an app can set them. It must gain nothing by that.

import {beforeEach, describe, expect, it} from 'vitest';
import {chiefsPassword, kimsPassword, makeTestAuth, type TestAuth} from './support/test-auth.ts';
import {testOrigin} from './support/test-service.ts';

const access = '__Host-hpcha_access';
const refresh = '__Host-hpcha_access_refresh';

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

it('sets only two cookies, which no script can read, and returns the CSRF token in the body', async () => {
  const response = await renew(kim.cookie(refresh));
  expect(response.json().csrf).toBe(kim.csrf);
  expect(response.cookies).toMatchObject(
    [access, refresh].map((name) => ({name, path: '/', httpOnly: true, secure: true})),
  );
});

describe('a refresh', () => {
  it("refuses cookies that were all replaced by another user's", async () => {
    expect((await renew(chief.cookie(refresh))).statusCode).toBe(403);
  });

  it('refuses the cookie twice', async () => {
    const response = await renew(kim.cookie(refresh), chief.cookie(refresh));
    expect(response.json()).toMatchObject({error: {code: 'refresh-invalid'}});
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
    const {headers} = await renew(kim.cookie(access, refresh), chief.cookie(access));
    expect(headers['set-cookie']).toContainEqual(expect.stringMatching(/^__Host-hpcha_access=;.*Partitioned/));
    expect(headers['set-cookie']).toContainEqual(expect.stringMatching(/^__Host-hpcha_access=ey/));
  });
});

describe('signing out', () => {
  it('works from our own origin, whatever was planted and without the CSRF token', async () => {
    const cookie = `${chief.cookie(refresh)}; ${kim.cookie(refresh)}`;
    expect((await post('/logout', {cookie, 'x-hpcha-account': '7'})).statusCode).toBe(204);
    expect([...auth.sessions.kept.values()].map(({userId}) => userId)).toEqual(['1']);
  });

  it.each([{origin: `${testOrigin}:8443`}, {}])('is refused with %j and no CSRF token', async (more) => {
    const headers = {cookie: kim.cookie(refresh), ...more};
    expect((await auth.app.inject({method: 'POST', url: '/api/auth/logout', headers})).statusCode).toBe(403);
    expect(auth.sessions.kept.size).toBe(2);
  });
});
