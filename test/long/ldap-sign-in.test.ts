// A user who exists only in LDAP signs in with a password and a TOTP code, and runs a job. The tests run in order.

import {mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {execa} from 'execa';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {hostMirrors} from '../../src/engine/bundle/apt-sources.ts';
import {downloadPackages} from '../../src/lab/download.ts';
import {DEFAULT_RELEASE} from '../../src/lab/packages.ts';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {administrator} from '../lab/support/web-people.ts';
import {WebVisitor} from '../lab/support/web-visitor.ts';
import {appCode} from '../portal/support/memory-sign-in.ts';

const controllers = ['server1', 'server2', 'server3'];
const kim = {name: 'kim', password: 'only the directory knows'};
let site: OwnLab;
let visitor: WebVisitor;
let key = '';
let recoveryCode = '';
let spareCode = '';

/** Resolves to the code of the refusal, or to the status. Each controller's nginx prefers its own services. */
async function login(controller: number, json: object): Promise<unknown> {
  const answer = await new WebVisitor(`${site.net}.${100 + controller}`).ask('POST', '/api/auth/login', {json});
  return answer.field('error', 'code') ?? answer.status;
}

/** Each host gets a replica of the directory, so that the test depends on no firewall rule. */
async function installDirectory(): Promise<void> {
  const tree = join(site.lab.paths.dir, 'ldap');
  const folder = join(tree, 'packages');
  mkdirSync(join(tree, 'var/lib/dpkg'), {recursive: true});
  writeFileSync(join(tree, 'var/lib/dpkg/status'), `${await site.on('node001', 'cat /var/lib/dpkg/status')}\n`);
  const groups = [['slapd', 'ldap-utils', 'nslcd', 'libnss-ldapd', 'libpam-ldapd']];
  await downloadPackages({mirrors: await hostMirrors()}, {release: DEFAULT_RELEASE, groups, tree, folder});
  const {stdout: archive} = await execa('sh', ['-c', 'tar c *.deb | base64'], {cwd: folder});
  const script = readFileSync(join(import.meta.dirname, 'support/install-ldap.sh'), 'utf8');
  await Promise.all(
    [...controllers, 'node001'].map(async (host) => {
      await site.on(host, 'mkdir -p /var/tmp/ldap && cd /var/tmp/ldap && base64 -d | tar x', archive);
      await site.on(host, 'cd /var/tmp/ldap && cat >install.sh && sh install.sh </dev/null', script);
      expect(await site.on(host, 'id -Gn kim; grep ^kim: /etc/passwd || true')).toBe('kim hpc');
    }),
  );
}

beforeAll(async () => {
  site = await ownLab('ldap', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  visitor = new WebVisitor(`${site.net}.100`);
  await installDirectory();
  site.edit((file) => {
    file.setIn(['web', 'pam'], file.createNode({roles: {hpc: 'user'}}));
    file.setIn(['web', 'second_factor'], file.createNode({required_roles: ['user']}));
  });
  await site.run('setup');
});

afterAll(() => site.end());

it('refuses a wrong password and root, and demands a second factor for the right password', async () => {
  expect(await login(1, {...kim, password: 'another password'})).toBe('sign-in-failed');
  expect(await login(2, {...kim, name: 'root'})).toBe('sign-in-failed');
  expect(await login(3, kim)).toBe('second-factor-setup-needed');
});

it('finishes the setup on another controller than the one that started it', async () => {
  const [first, second] = [new WebVisitor(`${site.net}.101`), new WebVisitor(`${site.net}.102`)];
  const {visitor: admin} = await administrator(site.config, visitor.address);
  const id = (await admin.expect(200, 'GET', '/api/auth/users?query=kim')).field('users', 0, 'id');
  const code = (await admin.expect(200, 'POST', `/api/auth/users/${id}/setup-code`)).field('setupCode');
  const setup = await first.expect(200, 'POST', '/api/auth/second-factor/start', {json: {...kim, code}});
  key = String(setup.field('key'));
  recoveryCode = String(setup.field('recoveryCodes', 0));
  spareCode = String(setup.field('recoveryCodes', 1));
  const json = {ticket: setup.field('ticket'), code: appCode(key, Date.now())};
  await second.expect(200, 'POST', '/api/auth/second-factor/confirm', {json});
  expect(await login(3, kim)).toBe('second-factor-needed');
});

it('signs in with the password and a code, which no controller accepts again', async () => {
  // The setup has used the current code. The next one is already valid, and stays so for at least a minute.
  const json = {...kim, code: appCode(key, Date.now() + 30_000)};
  const session = await visitor.expect(200, 'POST', '/api/auth/login', {json});
  expect(session.field('user')).toMatchObject({name: 'kim', unix: 'kim', role: 'user', pam: true});
  for (const [index, host] of controllers.entries()) {
    expect(await login(index + 1, json)).toBe('second-factor-wrong');
    const journal = () => site.on(host, 'journalctl -u hpcha-web@auth -o cat');
    await expect.poll(journal, {timeout: 20_000}).toContain('second-factor-failed');
  }
});

it('runs a job as the account from the directory', async () => {
  const json = {script: '#!/bin/sh\nid -un; id -u; hostname\n', options: {name: 'ldap'}};
  const id = String((await visitor.expect(201, 'POST', '/api/jobs', {json})).field('id'));
  const state = async () => (await visitor.ask('GET', `/api/jobs/${id}`)).field('state');
  await expect.poll(state, {timeout: 180_000, interval: 1000}).toBe('COMPLETED');
  const output = await visitor.expect(200, 'GET', `/api/jobs/${id}/output`);
  expect(String(output.field('text')).trim()).toBe('kim\n2001\nnode001');
});

it('accepts a recovery code once when all controllers receive it concurrently', async () => {
  // A success resets the count of failed attempts, so that none of the three requests is delayed.
  expect(await login(1, {...kim, code: spareCode})).toBe(200);
  const results = await Promise.all([1, 2, 3].map((controller) => login(controller, {...kim, code: recoveryCode})));
  // The first refusal can delay the last request, if that one arrives late.
  expect(results.sort()).toEqual([
    200,
    expect.stringMatching(/^(locked-out|second-factor-wrong)$/),
    'second-factor-wrong',
  ]);
});

it('has written neither the password nor the key to a journal or the database', async () => {
  for (const host of controllers) {
    const stored = await site.on(
      host,
      "journalctl -o cat -u 'hpcha-*'; mariadb -e 'SELECT * FROM auth_db.second_factors'",
    );
    expect(stored).toContain('encrypted_key');
    expect([kim.password, key, recoveryCode].filter((secret) => stored.includes(secret))).toEqual([]);
  }
});

it('revokes the session at its next refresh after the user has left the group', async () => {
  await visitor.expect(200, 'POST', '/api/auth/refresh');
  const change = 'dn: cn=hpc,dc=lab,dc=test\nchangetype: modify\ndelete: memberUid\n';
  for (const host of controllers)
    await site.on(host, 'ldapmodify -x -H ldap://127.0.0.1/ -D cn=admin,dc=lab,dc=test -w manager', change);
  await visitor.expect(401, 'POST', '/api/auth/refresh');
  expect(await login(1, kim)).toBe('sign-in-failed');
});

it('passes the built-in web test although its role requires a second factor', async () => {
  const tested = await cli(['test', '--test', 'web', '--yes', '--config', site.config], {timeoutMs: 400_000});
  expect(tested.exitCode, `${tested.stdout}${tested.stderr}`).toBe(0);
});
