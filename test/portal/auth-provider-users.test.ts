// Which portal user, role and Unix account a person gets from the identity provider, and how long that lasts.

import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {Secret} from '../../src/base/core/secret.ts';
import {resetPassword} from '../../src/portal/auth/reset-password.ts';
import type {WebSettings} from '../../src/portal/settings.ts';
import {newUser} from './support/memory-stores.ts';
import {chiefsPassword, kimsPassword, makeTestAuth, type TestAuth} from './support/test-auth.ts';
import {startProvider, type TestProvider} from './support/test-provider.ts';

const hourMs = 3_600_000;
let provider: TestProvider;
let auth: TestAuth;

type Options = {
  readonly oidc?: Partial<NonNullable<WebSettings['oidc']>>;
  readonly groups?: Partial<NonNullable<WebSettings['groups']>>;
  readonly accounts?: (name: string) => string | undefined;
};

async function configure({oidc, groups, accounts = () => undefined}: Options = {}): Promise<void> {
  auth = await makeTestAuth({
    accounts,
    oidcSecret: 'shared with the provider',
    settings: {
      oidc: {issuer: provider.issuer, clientId: 'hpcha', claim: 'preferred_username', ...oidc},
      groups: {claim: 'groups', roles: {admins: 'admin', users: 'user'}, bind_unix: false, ...groups},
    },
  });
}

beforeEach(async () => {
  provider = await startProvider();
  await configure();
});
afterEach(() => provider.close());

/** Signs in with a new browser. `outcome` is `signed-in`, the reason for the sign-in page, or an HTTP status. */
async function signIn(claims: Record<string, unknown> = {}) {
  provider.person = {sub: 'person-1', preferred_username: 'lee', groups: ['users'], ...claims};
  const host = 'cluster.example';
  const start = await auth.app.inject({url: '/api/auth/oidc/start', headers: {host}});
  const {pathname, search} = provider.agree(String(start.headers.location));
  const cookie = start.cookies.map(({name, value}) => `${name}=${value}`).join('; ');
  const response = await auth.app.inject({url: pathname + search, headers: {host, cookie}});
  const browser = auth.newBrowser();
  for (const {name, value} of response.cookies) if (value !== '') browser.cookies.set(name, value);
  const reason = response.headers.location?.replace('/?sign-in=', '');
  return {browser, outcome: response.statusCode === 200 ? 'signed-in' : (reason ?? response.statusCode)};
}

const outcomeOf = async (claims?: Record<string, unknown>) => (await signIn(claims)).outcome;
const logged = (event: string): unknown =>
  auth.lines.map((line) => JSON.parse(line)).findLast((e) => e.event === event);
const names = (): readonly string[] => [...auth.users.all.values()].map(({name}) => name).sort();

describe('a person who left the groups', () => {
  it('loses open sessions, the role and any password at the next sign-in', async () => {
    const {browser} = await signIn({groups: ['admins']});
    const id = (await auth.users.byName('lee'))?.id ?? '';
    auth.setUser(id, {passwordHash: auth.users.all.get('7')?.passwordHash ?? null});
    const outcome = await outcomeOf({groups: []});
    expect((await browser.ask('GET', '/users')).status).toBe(401);
    expect((await browser.ask('POST', '/refresh')).status).toBe(401);
    expect((await auth.newBrowser().login('lee', kimsPassword)).status).toBe(401);
    expect((await auth.users.byName('lee'))?.role).toBe('user');
    expect(outcome).toBe('no-group');
  });

  it('cannot end the sessions of another person who has the same name', async () => {
    const {browser} = await signIn({groups: ['admins']});
    await signIn({sub: 'person-2', groups: []});
    expect((await browser.ask('GET', '/users')).status).toBe(200);
  });

  it.each([
    [undefined, 8],
    [2, 2],
  ])('must return to the provider: with session_hours %s, after %i hours', async (sessionHours, hours) => {
    await configure({oidc: {sessionHours}});
    const {browser} = await signIn();
    const local = auth.newBrowser();
    await local.login('kim', kimsPassword);
    auth.pass(hours * hourMs - 1000);
    expect((await browser.ask('POST', '/refresh')).status).toBe(200);
    auth.pass(2000);
    expect((await browser.ask('POST', '/refresh')).status).toBe(401);
    expect((await local.ask('POST', '/refresh')).status).toBe(200);
  });

  it('cannot obtain a password beforehand', async () => {
    const {browser} = await signIn({groups: ['admins']});
    const reset = await browser.ask('POST', `/users/${(await auth.users.byName('lee'))?.id}/password`);
    expect(reset).toMatchObject({status: 409, code: 'password-not-allowed'});
    expect((await auth.users.byName('lee'))?.passwordHash).toBeNull();
  });

  it('gets no password from reset-web-password', async () => {
    await signIn();
    const deps = {...auth, hash: async () => 'hash', settings: {oidc: {}}};
    expect(await resetPassword(deps, 'lee', new Secret('once'))).toEqual({kind: 'outside', source: 'provider'});
    expect((await auth.users.byName('lee'))?.passwordHash).toBeNull();
  });

  it('cannot use a password that was set earlier, which the next single sign-on deletes', async () => {
    await signIn();
    const id = (await auth.users.byName('lee'))?.id ?? '';
    auth.setUser(id, {passwordHash: auth.users.all.get('7')?.passwordHash ?? null, mustChange: true});
    expect((await auth.newBrowser().login('lee', kimsPassword)).status).toBe(401);
    const {browser} = await signIn();
    expect(await auth.users.byName('lee')).toMatchObject({passwordHash: null, mustChange: false});
    expect((await browser.ask('POST', '/refresh')).status).toBe(200);
  });

  it('can be given a password once no provider is configured', async () => {
    auth = await makeTestAuth();
    auth.users.all.set('20', newUser('20', 'lee', {oidcSubject: 'issuer person-1'}));
    const chief = auth.newBrowser();
    await chief.login('chief', chiefsPassword);
    expect((await chief.ask('POST', '/users/20/password')).status).toBe(200);
  });
});

describe('an email address as the user name', () => {
  const email = 'boss@example.org';
  beforeEach(async () => {
    await configure({oidc: {claim: 'email'}, groups: {roles: {}}});
    auth.users.all.set('20', newUser('20', email, {role: 'admin'}));
  });

  it.each([false, 'false', undefined])('claims no user if email_verified is %j', async (email_verified) => {
    expect(await outcomeOf({email, email_verified})).toBe('unverified');
    expect(auth.users.all.get('20')?.oidcSubject).toBeNull();
  });

  it.each([{email_verified: true}, {email_verified: 'true'}, {xms_edov: true}])('is accepted with %j', async (more) => {
    expect(await outcomeOf({email, ...more})).toBe('signed-in');
  });

  it('can be verified by the UserInfo endpoint, but only for the same address', async () => {
    provider.userInfo = {email: 'other@example.org', email_verified: true};
    expect(await outcomeOf({email})).toBe('unverified');
    provider.userInfo = {email, email_verified: true};
    expect(await outcomeOf({email})).toBe('signed-in');
  });

  it('needs no verification for a user who is already linked', async () => {
    auth.setUser('20', {oidcSubject: `${provider.issuer} person-1`});
    expect(await outcomeOf({email})).toBe('signed-in');
  });
});

describe('the link to the subject', () => {
  it.each(['lee.new', 'chief', 'not a name'])('survives a rename to %s, and adds no user', async (name) => {
    await signIn();
    const {browser, outcome} = await signIn({preferred_username: name});
    expect(outcome).toBe('signed-in');
    expect((await browser.ask('GET', '/me')).body).toMatchObject({name: 'lee', role: 'user'});
    expect(names()).toEqual(['chief', 'kim', 'lee']);
  });

  it('admits only one of two people who claim a prepared user concurrently', async () => {
    auth.users.all.set('20', newUser('20', 'lee'));
    const {byName} = auth.users;
    Object.assign(auth.users, {
      byName: async (name: string) => {
        const user = await byName(name);
        auth.setUser('20', {oidcSubject: 'the other person'});
        return user;
      },
    });
    expect(await outcomeOf()).toBe('no-user');
  });

  it('fits its column however long the subject is', async () => {
    for (const _time of [1, 2]) expect(await outcomeOf({sub: 'x'.repeat(255)})).toBe('signed-in');
    expect((await auth.users.byName('lee'))?.oidcSubject?.length).toBeLessThan(256);
  });

  it('is not made for a name that only becomes a prepared one in lower case', async () => {
    auth.users.all.set('20', newUser('20', 'kang'));
    expect(await outcomeOf({preferred_username: '\u212Aang'})).toBe('no-user');
  });
});

describe('the sign-in page gets the reason', () => {
  it('if the last administrator was demoted, whose sessions end', async () => {
    const {browser} = await signIn({groups: ['admins']});
    auth.users.all.delete('1');
    expect(await outcomeOf()).toBe('last-admin');
    expect((await browser.ask('GET', '/users')).status).toBe(401);
  });

  it.each(['users', 'sessions'] as const)('if the store of %s is down', async (store) => {
    auth[store].away = true;
    expect(await outcomeOf()).toBe('unavailable');
  });

  it('after an unexpected error, which is logged', async () => {
    Object.assign(auth.users, {add: () => Promise.reject(new Error('a bug'))});
    expect(await outcomeOf()).toBe('failed');
    expect(logged('oidc-failed')).toMatchObject({error: 'a bug'});
  });
});

describe('bind_unix', () => {
  const unixOf = async (name: string) => {
    const {browser} = await signIn({sub: name, preferred_username: name});
    return (await browser.ask('GET', '/me')).body['unix'];
  };

  it('strips only the configured domain, and logs a name that it cannot bind', async () => {
    await configure({groups: {bind_unix: true, strip_domain: 'Example.org'}});
    expect(await unixOf('John.Doe@example.org')).toBe('john.doe');
    for (const name of ['lee@other.org', 'lee@notexample.org', 'lee@example.org.evil']) {
      expect(await unixOf(name)).toBeNull();
      expect(logged('unix-not-bound')).toMatchObject({user: name, why: 'invalid account name'});
    }
  });

  it('creates the user without a Unix account if another user has it', async () => {
    await configure({groups: {bind_unix: true}});
    auth.setUser('7', {unix: 'lee'});
    expect(await unixOf('lee')).toBeNull();
    expect(logged('unix-not-bound')).toMatchObject({user: 'lee', why: 'another portal user is bound to it'});
  });

  it('logs why an account is unfit', async () => {
    await configure({groups: {bind_unix: true}, accounts: () => 'it is a system account'});
    expect(await unixOf('daemon')).toBeNull();
    expect(logged('unix-not-bound')).toMatchObject({why: 'it is a system account'});
  });
});

describe('groups', () => {
  it('match the full path of a top-level group, but not of a subgroup', async () => {
    expect(await outcomeOf({groups: ['/users', '/students/admins']})).toBe('signed-in');
    expect((await auth.users.byName('lee'))?.role).toBe('user');
  });

  it.each([
    ['realm_access.roles', {realm_access: {roles: ['admins']}}],
    ['https://example.org/groups', {'https://example.org/groups': 'admins'}],
    ['resource_access.hpc.example.org.roles', {resource_access: {'hpc.example.org': {roles: ['admins']}}}],
  ])('are read from the claim %s', async (claim, claims) => {
    await configure({groups: {claim}});
    await signIn(claims);
    expect((await auth.users.byName('lee'))?.role).toBe('admin');
  });

  it('are logged with the names of the claims if none matches', async () => {
    await signIn({groups: ['staff']});
    const received = expect.arrayContaining(['groups', 'preferred_username']);
    expect(logged('oidc-no-user')).toMatchObject({name: 'lee', groups: ['staff'], received});
  });

  it.each([{_claim_names: {groups: 'src1'}}, {hasgroups: true}])(
    'that the provider replaced with %j are reported as too many, and revoke nothing',
    async (overflow) => {
      const {browser} = await signIn({groups: ['admins']});
      expect(await outcomeOf({groups: undefined, ...overflow})).toBe('too-many-groups');
      expect((await browser.ask('GET', '/users')).status).toBe(200);
    },
  );
});

describe('the client secret', () => {
  const both = ['client_secret_basic', 'client_secret_post'];

  it.each([
    ['basic', ['client_secret_basic'], undefined],
    ['basic', undefined, undefined],
    ['post', both, undefined],
    ['basic', both, 'basic'],
    ['post', undefined, 'post'],
  ] as const)('is sent by %s if discovery lists %j and client_auth is %s', async (method, offered, clientAuth) => {
    Object.assign(provider, {registeredMethod: method, offeredMethods: offered});
    await configure({oidc: {clientAuth}});
    expect(await outcomeOf()).toBe('signed-in');
  });

  it.each([
    ['basic', 'post'],
    ['post', 'basic'],
  ] as const)('that is expected by %s but sent by %s logs the error code', async (registeredMethod, clientAuth) => {
    provider.registeredMethod = registeredMethod;
    await configure({oidc: {clientAuth}});
    expect(await outcomeOf()).toBe('failed');
    expect(JSON.stringify(logged('oidc-failed'))).toContain('invalid_client');
    expect(auth.lines.join('')).not.toContain('shared with the provider');
  });
});
