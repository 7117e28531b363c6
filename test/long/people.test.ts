// A person is added, disabled, enabled and removed, with nothing but the `user` commands. The tests run in order.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {WebVisitor} from '../lab/support/web-visitor.ts';
import {asUser, type Login, newKey, userSsh} from './support/user-ssh.ts';

const name = 'yuna';
const password = 'a password of her own';
let site: OwnLab;
let visitor: WebVisitor;
let givenKey: Login;
let ownKey: Login;

const signIn = async (given = password) =>
  (await visitor.ask('POST', '/api/auth/login', {json: {name, password: given}})).status;
const queued = async () =>
  (await site.on('server1', 'squeue --noheader --format=%u')).split('\n').filter((user) => user === name);
const accounts = () => site.on('server1', `sacctmgr -nP show associations user=${name} format=account`);
const listed = async () => JSON.parse((await cli(['user', 'list', '--json', '--config', site.config])).stdout).users;

beforeAll(async () => {
  site = await ownLab('people', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  visitor = new WebVisitor(`${site.net}.100`);
  site.edit((file) => file.setIn(['slurm', 'options', 'ScronParameters'], 'enable'));
  await site.run('setup');
});
afterAll(() => site.end());

it('gives a new person ssh, a home, an association and the portal', async () => {
  const key = await newKey(site, name);
  givenKey = {name, key: key.path};
  const {exitCode, stdout, stderr} = await site.attempt(`user add ${name} --ssh-key ${key.publicPath} --group crash`);
  expect(exitCode, stdout + stderr).toBe(0);
  expect(await asUser(site, givenKey, 'stat -c "%U %a" . && stat -c %U .bashrc && srun id -Gn')).toBe(
    `${name} 700\n${name}\n${name} crash`,
  );
  expect(await accounts()).toBe('hpcha-default');
  const oneTime = /password {2}(\S+)/.exec(stderr)?.[1];
  expect(await signIn(oneTime)).toBe(200);
  await visitor.expect(200, 'POST', '/api/auth/password', {json: {current: oneTime, next: password}});
  await visitor.expect(200, 'GET', '/api/jobs');
});

it('ends every kind of access when the person is disabled, and keeps the files', async () => {
  const key = await newKey(site, 'second');
  ownKey = {name, key: key.path};
  await asUser(site, givenKey, `mkdir -m 700 .ssh && echo '${key.line}' >.ssh/authorized_keys && echo results >thesis`);
  await asUser(site, ownKey, `sbatch --wrap 'sleep 900' && sbatch --hold --wrap true`);
  await asUser(site, ownKey, `echo '0 0 1 1 * true' >table && scrontab table`);
  const session = userSsh(site, ownKey, 'touch logged-in && exec sleep 900', 102);
  await asUser(site, ownKey, 'setsid sleep 900 >/dev/null 2>&1 &', 103);
  await expect.poll(() => asUser(site, ownKey, 'ls'), {timeout: 30_000}).toContain('logged-in');
  expect(await queued()).toHaveLength(3);

  await site.run(`user disable ${name}`);
  expect((await session).exitCode).not.toBe(0);
  for (const host of [100, 101, 102, 103, 201])
    for (const login of [givenKey, ownKey]) expect((await userSsh(site, login, 'true', host)).exitCode).toBe(255);
  for (const host of ['server1', 'server2', 'server3', 'node001', 'node002'])
    expect(await site.on(host, `pgrep -U ${name} || true`)).toBe('');
  expect(await queued()).toEqual([]);
  expect(await site.on('server1', `scrontab -u ${name} -l || true`)).not.toContain('true');
  await expect.poll(async () => (await visitor.ask('GET', '/api/jobs')).status, {timeout: 10_000}).toBe(401);
  expect(await signIn()).toBe(401);
  expect(await site.on('server1', `cat ~${name}/thesis`)).toBe('results');
});

it('restores the access when the person is enabled', async () => {
  await site.run(`user enable ${name}`);
  expect(await asUser(site, givenKey, 'srun cat thesis')).toBe('results');
  expect(await signIn()).toBe(200);
});

it('leaves only the files and the reserved UID of a removed person', async () => {
  await site.run(`user remove ${name}`);
  expect((await userSsh(site, ownKey, 'true')).exitCode).toBe(255);
  expect(await accounts()).toBe('');
  expect(await site.on('server1', `mariadb -Ne "SELECT name FROM auth_db.users WHERE unix = '${name}'"`)).toBe('');
  expect(await site.on('node001', `id -Gn ${name} && stat -c %U ~${name}/thesis`)).toBe(`${name}\n${name}`);
  expect((await site.attempt(`user add ${name}`)).exitCode).toBe(64);
  expect(await listed()).toContainEqual(expect.objectContaining({name, state: 'removed'}));
});
