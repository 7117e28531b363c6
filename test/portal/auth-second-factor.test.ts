// The second factor through Auth's routes: setup, sign-in, single use, limits, and the ways to recover an account.

import {readFileSync} from 'node:fs';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import * as z from 'zod';
import {Secret} from '../../src/base/core/secret.ts';
import {maxWaitMs} from '../../src/portal/auth/attempts.ts';
import {makePasswords} from '../../src/portal/auth/passwords.ts';
import {resetPassword} from '../../src/portal/auth/reset-password.ts';
import {decideCode, maxFailures} from '../../src/portal/auth/second-factor/factor.ts';
import {appCode} from './support/memory-sign-in.ts';
import {type Browser, chiefsPassword, kimsPassword, makeTestAuth, type TestAuth} from './support/test-auth.ts';

const kim = {name: 'kim', password: kimsPassword};
const chief = {name: 'chief', password: chiefsPassword};
const stepMs = 30_000;
const setupSchema = z.object({
  key: z.string(),
  uri: z.string(),
  recoveryCodes: z.array(z.string()),
  ticket: z.string(),
});

async function start(browser: Browser, credentials: object = kim) {
  return setupSchema.parse((await browser.ask('POST', '/second-factor/start', credentials)).body);
}

function confirm(auth: TestAuth, browser: Browser, {ticket, key}: z.output<typeof setupSchema>) {
  return browser.ask('POST', '/second-factor/confirm', {ticket, code: appCode(key, auth.now())});
}

/** Leaves the clock at the step after the one whose code confirmed the setup. */
async function enrolled(auth: TestAuth, credentials: object = kim) {
  const browser = auth.newBrowser();
  const setup = await start(browser, credentials);
  expect((await confirm(auth, browser, setup)).status).toBe(200);
  auth.pass(stepMs);
  const login = async (code?: string) => {
    const {status, code: refusal} = await auth.newBrowser().ask('POST', '/login', {...kim, code});
    return refusal ?? status;
  };
  const code = (steps = 0) => appCode(setup.key, auth.now() + steps * stepMs);
  const wrong = () => ['000000', '000001', '000002', '000003'].find((each) => ![-1, 0, 1].map(code).includes(each));
  return {...setup, browser, login, code, wrong};
}

describe('the decision about a code', () => {
  const key = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ';
  const factor = {encryptedKey: '', lastStep: 0, recoveryHashes: [], failures: 0};

  it.each([
    [59, '287082'],
    [1_111_111_109, '081804'],
    [20_000_000_000, '353130'],
  ])('accepts the test vector of RFC 6238 for second %i', (second, code) => {
    expect(appCode(key, second * 1000)).toBe(code);
    expect(decideCode(factor, new Secret(key), new Secret(code), second * 1000).outcome).toBe('totp');
  });

  it('refuses arbitrary text without throwing', () => {
    const texts = fc.oneof(fc.string({unit: 'binary'}), fc.stringMatching(/^[0-9０-９ -]{0,8}$/));
    const isWrong = (text: string) => decideCode(factor, new Secret(key), new Secret(text), 59_000).outcome === 'wrong';
    fc.assert(fc.property(texts, isWrong), {seed: 36});
  });
});

it('accepts the codes of a factor that was stored in format 1', async () => {
  const auth = await makeTestAuth();
  const sample = JSON.parse(readFileSync(new URL('second-factor-1.json', import.meta.url), 'utf8'));
  auth.secondFactors.all.set('7', sample.stored);
  for (const code of [appCode(sample.key, auth.now()), sample.recoveryCode])
    expect((await auth.newBrowser().ask('POST', '/login', {...kim, code})).status).toBe(200);
});

it('is described in the OpenAPI document, with an optional code at sign-in', async () => {
  const {paths} = (await (await makeTestAuth()).app.inject('/api/auth/openapi.json')).json();
  const {properties, required} = paths['/api/auth/login'].post.requestBody.content['application/json'].schema;
  expect([properties.code.type, required]).toEqual(['string', ['name', 'password']]);
  expect(Object.keys(paths)).toContain('/api/auth/second-factor/start');
});

describe('the setup', () => {
  it('needs the password, changes nothing until a valid code arrives, and then revokes the other sessions', async () => {
    const auth = await makeTestAuth();
    const [browser, other] = [auth.newBrowser(), auth.newBrowser()];
    expect((await browser.ask('POST', '/second-factor/start', {...kim, password: 'x'})).code).toBe('password-wrong');
    const setup = await start(browser);
    expect(setup.uri).toMatch(new RegExp(`^otpauth://totp/.+:kim\\?.*secret=${setup.key}`));
    const refused = await browser.ask('POST', '/second-factor/confirm', {ticket: setup.ticket, code: 'abc'});
    expect(refused.code).toBe('second-factor-wrong');
    expect((await other.login('kim', kimsPassword)).status).toBe(200);
    await confirm(auth, browser, setup);
    expect((await other.ask('GET', '/me')).status).toBe(401);
    expect((await browser.ask('POST', '/refresh')).status).toBe(200);
    expect((await browser.ask('GET', '/second-factor')).body).toMatchObject({enabled: true, recoveryCodesLeft: 10});
  });

  it.each<[string, (auth: TestAuth) => unknown]>([
    ['after 15 minutes', (auth) => auth.pass(15 * 60_000 + 1000)],
    ['after a change of password', (auth) => auth.users.setPassword('7', null, false)],
    ['after another setup was finished', (auth) => enrolled(auth)],
    ['of a deleted user', (auth) => auth.users.remove('7')],
  ])('refuses a ticket %s', async (_when, change) => {
    const auth = await makeTestAuth();
    const browser = auth.newBrowser();
    const setup = await start(browser);
    await change(auth);
    expect((await confirm(auth, browser, setup)).code).toBe('second-factor-setup-expired');
    expect(browser.cookies.size).toBe(0);
  });

  it('stores and logs neither the key nor a recovery code', async () => {
    const auth = await makeTestAuth();
    const {key, recoveryCodes, login} = await enrolled(auth);
    await login(recoveryCodes[0]);
    const factor = auth.secondFactors.all.get('7');
    const decoded = factor?.encryptedKey.split('.').map((part) => Buffer.from(part, 'base64url').toString());
    const visible = JSON.stringify([factor, decoded, auth.lines]).replaceAll('-', '');
    for (const secret of [key, ...recoveryCodes]) expect(visible).not.toContain(secret.replaceAll('-', ''));
  });

  it('replaces or removes a factor only with a code of that factor', async () => {
    const auth = await makeTestAuth();
    const old = await enrolled(auth);
    const remove = (code?: string) => next.browser.ask('POST', '/second-factor/remove', {password: kimsPassword, code});
    expect((await old.browser.ask('POST', '/second-factor/start', kim)).code).toBe('second-factor-needed');
    const next = await enrolled(auth, {...kim, code: old.code()});
    expect([await old.login(old.code()), await old.login(old.recoveryCodes[0])]).toEqual([
      'second-factor-wrong',
      'second-factor-wrong',
    ]);
    expect((await remove()).code).toBe('second-factor-needed');
    expect((await remove(next.code())).status).toBe(204);
    expect(await next.login()).toBe(200);
  });
});

describe('a sign-in with a second factor', () => {
  it('gives neither cookies nor a token for the password alone, or for the code alone', async () => {
    const auth = await makeTestAuth();
    const {code} = await enrolled(auth);
    const browser = auth.newBrowser();
    for (const as of ['cookies', 'token'])
      expect((await browser.ask('POST', '/login', {...kim, as})).code).toBe('second-factor-needed');
    expect((await browser.ask('POST', '/login', {...kim, password: 'x', code: code()})).code).toBe('sign-in-failed');
    expect(browser.cookies.size).toBe(0);
    expect((await browser.ask('POST', '/login', {...kim, as: 'token', code: code()})).body).toHaveProperty('token');
  });

  it('accepts each code once, including the code of the setup, and tolerates one step of clock skew', async () => {
    const {login, code} = await enrolled(await makeTestAuth());
    expect(await login(code(-1))).toBe('second-factor-wrong');
    expect(await login(code(2))).toBe('second-factor-wrong');
    expect((await Promise.all([login(code()), login(code())])).sort()).toEqual([200, 'second-factor-wrong']);
    expect(await login(code(1).replace(/^.../, '$& '))).toBe(200);
  });

  it('accepts each recovery code once, however it is typed', async () => {
    const {login, browser, recoveryCodes} = await enrolled(await makeTestAuth());
    expect(await login(recoveryCodes[3]?.toUpperCase().replaceAll('-', ' '))).toBe(200);
    expect(await login(recoveryCodes[3])).toBe('second-factor-wrong');
    expect((await browser.ask('GET', '/second-factor')).body).toMatchObject({recoveryCodesLeft: 9});
  });

  it('delays after five incorrect codes, even if the right password is sent alone in between', async () => {
    const {login, code, wrong} = await enrolled(await makeTestAuth());
    for (let guess = 0; guess < 5; guess += 1)
      expect([await login(), await login(wrong())]).toEqual(['second-factor-needed', 'second-factor-wrong']);
    expect(await login(code())).toBe('locked-out');
  });

  it.each(['a recovery code', 'an administrator'])(
    'blocks the app after 20 failures until %s unlocks it',
    async (by) => {
      const auth = await makeTestAuth();
      const {login, code, wrong, recoveryCodes} = await enrolled(auth);
      for (let guess = 0; guess < maxFailures; guess += 1) {
        expect(await login(wrong())).toBe('second-factor-wrong');
        auth.pass(maxWaitMs);
      }
      expect(await login(code())).toBe('second-factor-locked');
      const admin = auth.newBrowser();
      await admin.ask('POST', '/login', chief);
      if (by === 'a recovery code') await login(recoveryCodes[0]);
      else await admin.ask('POST', '/users/7/unlock');
      expect(await login(code())).toBe(200);
    },
  );

  it("does not accept a key that was copied from another user's row, but still accepts recovery codes", async () => {
    const auth = await makeTestAuth();
    const [own, other] = [await enrolled(auth), await enrolled(auth, chief)];
    const encryptedKey = auth.secondFactors.all.get('1')?.encryptedKey ?? '';
    await auth.secondFactors.update('7', async (factor) => ({next: {...factor, encryptedKey}}));
    expect(await own.login(other.code())).toBe('second-factor-unreadable');
    expect(await own.login(own.recoveryCodes[0])).toBe(200);
  });
});

describe('a role that requires a second factor', () => {
  const settings = {secondFactor: {required_roles: ['admin' as const]}};

  it('gets no session before the setup and cannot turn it off, while other roles are unaffected', async () => {
    const auth = await makeTestAuth({settings});
    const browser = auth.newBrowser();
    for (const more of [{}, {as: 'token'}, {code: '123456'}])
      expect((await browser.ask('POST', '/login', {...chief, ...more})).code).toBe('second-factor-setup-needed');
    expect(browser.cookies.size).toBe(0);
    expect((await browser.login('kim', kimsPassword)).status).toBe(200);
    auth.setUser('1', {mustChange: true});
    const admin = await enrolled(auth, chief);
    auth.setUser('1', {mustChange: false});
    expect((await admin.browser.ask('POST', '/refresh')).status).toBe(200);
    const removal = {password: chiefsPassword, code: admin.code()};
    expect((await admin.browser.ask('POST', '/second-factor/remove', removal)).code).toBe('second-factor-mandatory');
  });

  it('cannot be set up with the password alone, but for a week with the setup code of an administrator', async () => {
    const auth = await makeTestAuth({settings: {secondFactor: {required_roles: ['user']}}});
    const begin = async (code?: unknown) => {
      const response = await auth.newBrowser().ask('POST', '/second-factor/start', {...kim, code});
      return response.code ?? response.status;
    };
    expect([await begin(), await begin('guessed')]).toEqual(['setup-code-needed', 'setup-code-wrong']);
    const admin = auth.newBrowser();
    await admin.ask('POST', '/login', chief);
    const issue = async (id: string) => (await admin.ask('POST', `/users/${id}/setup-code`)).body['setupCode'];
    const [code, foreign] = [await issue('7'), await issue('1')];
    auth.pass(7 * 86_400_000);
    expect([await begin(foreign), await begin(code)]).toEqual(['setup-code-wrong', 200]);
    auth.pass(86_400_000);
    expect(await begin(code)).toBe('setup-code-wrong');
  });

  it.each([
    ['a password', null, 401],
    ['single sign-on', 'https://idp.example kim', 200],
  ])('decides at the refresh of an earlier session from %s', async (_how, oidcSubject, status) => {
    const auth = await makeTestAuth({settings});
    const browser = auth.newBrowser();
    await browser.login('kim', kimsPassword);
    auth.setUser('7', {role: 'admin', oidcSubject});
    expect((await browser.ask('POST', '/refresh')).status).toBe(status);
  });
});

describe('a lost second factor', () => {
  it("is reset only by an administrator, and that revokes the user's sessions", async () => {
    const auth = await makeTestAuth();
    const {browser, login} = await enrolled(auth);
    expect((await browser.ask('POST', '/users/7/reset-second-factor')).status).toBe(403);
    const admin = auth.newBrowser();
    await admin.ask('POST', '/login', chief);
    expect((await admin.ask('POST', '/users/7/reset-second-factor')).status).toBe(204);
    expect((await browser.ask('GET', '/me')).status).toBe(401);
    expect(await login()).toBe(200);
  });

  it('is removed by reset-web-password, after which a required factor is set up with the one-time password', async () => {
    const auth = await makeTestAuth({settings: {secondFactor: {required_roles: ['admin']}}});
    auth.setUser('1', {mustChange: true});
    await enrolled(auth, chief);
    const {hash} = makePasswords({memory: 64, passes: 1, parallelism: 1});
    await resetPassword({...auth, hash, settings: {oidc: null}}, 'chief', new Secret('given only once'));
    const {browser} = await enrolled(auth, {name: 'chief', password: 'given only once'});
    const changed = await browser.ask('POST', '/password', {current: 'given only once', next: 'a new long password'});
    expect(changed.body).toMatchObject({user: {role: 'admin', mustChange: false}});
  });
});
