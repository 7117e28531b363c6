// Sign-in through PAM in the Auth service, with a directory in memory in place of the helper.

import {describe, expect, it} from 'vitest';
import {Secret} from '../../src/base/core/secret.ts';
import type {Pam} from '../../src/portal/auth/pam/helper-client.ts';
import {makePasswords} from '../../src/portal/auth/passwords.ts';
import {resetPassword} from '../../src/portal/auth/reset-password.ts';
import type {WebSettings} from '../../src/portal/settings.ts';
import {appCode} from './support/memory-sign-in.ts';
import {newUser} from './support/memory-stores.ts';
import {chiefsPassword, kimsPassword, makeTestAuth} from './support/test-auth.ts';

const password = 'the password in the directory';
const pamSettings = {roles: {hpc: 'user', wheel: 'admin'}, session_hours: 8} as const;

async function site(settings: Partial<WebSettings> = {pam: pamSettings}, minRefusalMs = 0) {
  const groups = new Map(['lee', 'kim', 'chief'].map((name) => [name, ['hpc']]));
  const helper = {isDown: false, asked: [] as string[]};
  const pam: Pam = {
    minRefusalMs,
    check: async (request) => {
      helper.asked.push(request.name);
      if (helper.isDown) throw new Error('connect ECONNREFUSED');
      const own = groups.get(request.name);
      const isWrong = request.password !== undefined && request.password.reveal() !== password;
      return own === undefined || isWrong ? {kind: 'refused', why: 'denied'} : {kind: 'accepted', groups: own};
    },
  };
  const auth = await makeTestAuth({settings, pam});
  const browser = auth.newBrowser();
  return {auth, groups, helper, browser, login: (name = 'lee') => browser.login(name, password)};
}

describe('a sign-in through PAM', () => {
  it('is off by default', async () => {
    const {helper, login} = await site({});
    expect([(await login()).code, helper.asked]).toEqual(['sign-in-failed', []]);
  });

  it('creates the user with its Unix account, and applies the highest role of its groups each time', async () => {
    const {auth, groups, login} = await site();
    expect((await login(' Lee ')).body['user']).toMatchObject({name: 'lee', unix: 'lee', role: 'user', pam: true});
    groups.set('lee', ['hpc', 'wheel']);
    expect((await login()).body['user']).toMatchObject({role: 'admin', outside: false});
    expect(JSON.stringify([...auth.users.all.values(), auth.lines])).not.toContain(password);
  });

  it.each([
    ['a local user', {}],
    ['a user who is prepared for single sign-on', {passwordHash: null}],
    ['a user of the identity provider', {passwordHash: null, oidcSubject: 'https://idp.example kim'}],
    ['a disabled PAM user', {passwordHash: null, oidcSubject: 'pam:kim', disabled: true}],
  ])('does not give access to %s of the same name', async (_who, change) => {
    const {auth, helper, login} = await site();
    auth.setUser('7', change);
    const before = auth.users.all.get('7');
    expect([(await login('kim')).code, helper.asked]).toEqual(['sign-in-failed', []]);
    expect(auth.users.all.get('7')).toEqual(before);
  });

  it('does not take over a local user who was added while PAM was checking', async () => {
    const {auth, groups, login} = await site();
    groups.get = () => {
      auth.users.all.set('8', newUser('8', 'lee', {role: 'admin', passwordHash: 'a hash'}));
      return ['hpc'];
    };
    expect((await login()).code).toBe('sign-in-failed');
  });

  it('is refused if another portal user is bound to the Unix account', async () => {
    const {auth, login} = await site();
    auth.setUser('7', {unix: 'lee'});
    expect((await login()).code).toBe('pam-account-taken');
  });

  it.each(['-lee', '1001', 'lee@example.org', 'lee\nroot'])('never passes the name %j to the helper', async (name) => {
    const {helper, login} = await site();
    expect([(await login(name)).code, helper.asked]).toEqual(['sign-in-failed', []]);
  });

  it('is delayed after five failures, without asking PAM again', async () => {
    const {browser, helper, login} = await site();
    for (let guess = 0; guess < 5; guess += 1)
      expect((await browser.login('lee', 'wrong')).code).toBe('sign-in-failed');
    expect([(await login()).code, helper.asked.length]).toEqual(['locked-out', 5]);
  });

  it('takes the minimum time for a refusal also for a local user', async () => {
    const {browser} = await site({pam: pamSettings}, 300);
    const startedAt = performance.now();
    await browser.login('kim', 'wrong');
    expect(performance.now() - startedAt).toBeGreaterThan(290);
  });

  it('reports a helper that is down, while local users still sign in', async () => {
    const {browser, helper, login} = await site();
    helper.isDown = true;
    expect(await login()).toMatchObject({status: 503, code: 'pam-unavailable'});
    expect((await browser.login('kim', kimsPassword)).status).toBe(200);
  });

  it('needs the second factor that the role requires', async () => {
    const {auth, browser, login} = await site({pam: pamSettings, secondFactor: {required_roles: ['user']}});
    expect((await login()).code).toBe('second-factor-setup-needed');
    const admin = auth.newBrowser();
    await admin.login('chief', chiefsPassword);
    const {setupCode} = (await admin.ask('POST', `/users/${(await auth.users.byName('lee'))?.id}/setup-code`)).body;
    const {ticket, key} = (await browser.ask('POST', '/second-factor/start', {name: 'lee', password, code: setupCode}))
      .body;
    await browser.ask('POST', '/second-factor/confirm', {ticket, code: appCode(String(key), auth.now())});
    expect((await login()).code).toBe('second-factor-needed');
    const code = appCode(String(key), auth.now() + 30_000);
    expect((await browser.ask('POST', '/login', {name: 'lee', password, code})).status).toBe(200);
  });

  it('gets no session from a setup that was started before the account was disabled', async () => {
    const {auth, groups, browser} = await site();
    const {ticket, key} = (await browser.ask('POST', '/second-factor/start', {name: 'lee', password})).body;
    groups.delete('lee');
    const code = appCode(String(key), auth.now());
    expect((await browser.ask('POST', '/second-factor/confirm', {ticket, code})).code).toBe(
      'second-factor-setup-expired',
    );
  });
});

describe('the session of a PAM user', () => {
  it.each([
    ['is disabled', undefined],
    ['has left all groups', []],
    ['has lost the role', ['hpc']],
  ])('is revoked at the next refresh once the account %s', async (_what, own) => {
    const {groups, browser, login} = await site();
    groups.set('lee', ['wheel']);
    await login();
    expect((await browser.ask('POST', '/refresh')).status).toBe(200);
    const copy = browser.copy();
    if (own === undefined) groups.delete('lee');
    else groups.set('lee', own);
    expect((await browser.ask('POST', '/refresh')).code).toBe('refresh-invalid');
    expect((await copy.ask('GET', '/me')).status).toBe(401);
  });

  it('is neither renewed nor revoked while the helper is down', async () => {
    const {helper, browser, login} = await site();
    await login();
    helper.isDown = true;
    expect((await browser.ask('POST', '/refresh')).code).toBe('pam-unavailable');
    helper.isDown = false;
    expect((await browser.ask('POST', '/refresh')).status).toBe(200);
  });

  it('expires after session_hours', async () => {
    const {auth, browser, login} = await site();
    await login();
    auth.pass(8 * 3_600_000);
    expect((await browser.ask('POST', '/refresh')).status).toBe(200);
    auth.pass(1000);
    expect((await browser.ask('POST', '/refresh')).code).toBe('refresh-invalid');
  });
});

describe('a portal password for a PAM user', () => {
  it('cannot be set by the user or by an administrator', async () => {
    const {auth, browser, login} = await site();
    await login();
    const own = await browser.ask('POST', '/password', {current: password, next: 'one that would outlast it'});
    await browser.login('chief', chiefsPassword);
    const given = await browser.ask('POST', `/users/${(await auth.users.byName('lee'))?.id}/password`);
    expect([own.code, given.code]).toEqual(['pam-password', 'pam-password']);
  });

  const {hash} = makePasswords({memory: 64, passes: 1, parallelism: 1});
  const once = 'given only once';

  it('is not set by reset-web-password either, unless PAM is turned off', async () => {
    const {auth, login} = await site();
    await login();
    const reset = (settings) => resetPassword({...auth, hash, settings}, 'lee', new Secret(once));
    expect(await reset({oidc: null, pam: {}})).toEqual({kind: 'outside', source: 'pam'});
    expect((await auth.users.byName('lee'))?.passwordHash).toBeNull();
    expect(await reset({oidc: null})).toMatchObject({kind: 'reset'});
  });

  it('that was set earlier opens nothing, and is deleted at the next sign-in through PAM', async () => {
    const {auth, browser, login} = await site();
    await login();
    const id = (await auth.users.byName('lee'))?.id ?? '';
    auth.setUser(id, {passwordHash: await hash(new Secret(once)), mustChange: true});
    expect((await browser.ask('POST', '/refresh')).status).toBe(401);
    expect((await browser.login('lee', once)).status).toBe(401);
    expect((await browser.login('lee', password)).body['user']).toMatchObject({mustChange: false, pam: true});
    expect((await browser.ask('POST', '/refresh')).status).toBe(200);
  });
});
