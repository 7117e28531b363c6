// The `user` commands: how they edit the file, choose a UID and reject wrong input.

import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {afterAll, beforeEach, expect, it, vi} from 'vitest';
import {parse} from 'yaml';
import {sshPublicKey} from '../../src/base/core/ssh-public-key.ts';
import {loadConfig} from '../../src/engine/config/load.ts';
import {nextUid} from '../../src/terminal/cli/host-accounts.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {publicKey} from '../actions/people/keys.ts';
import {fakeIo} from './fake-io.ts';

const onHosts: Record<string, number> = {park: 1_234_501_103, local: 1000, mysql: 102};

vi.mock('../../src/terminal/cli/host-accounts.ts', async (original) => ({
  ...(await original()),
  readHostAccounts: async (_io, _options, _loaded, name) => ({
    uidOfName: onHosts[name],
    localUids: [1000],
    localGids: [],
  }),
}));
vi.mock('../../src/terminal/cli/first-contact.ts', () => ({
  runWithFirstContact: async (_io, {confirmed}) => (await confirmed()) ?? 0,
}));

const directory = mkdtempSync(join(tmpdir(), 'hpcha-user-'));
const path = join(directory, 'cluster.yaml');
const original = `cluster: {name: test}
nodes:
  controllers:
${[1, 2, 3].map((number) => `    - {hostname: server${number}, ip_address: 10.0.0.10${number}}`).join('\n')}
  compute_nodes: [{hostname: node001, ip_address: 10.0.0.201, cpus: 4, memory: 8000}]
network: {vip: 10.0.0.100}
database: {password: p-admin}
redis: {password: p-redis}
slurm:
  db_password: p-slurm
  accounts:
    physics: {users: [kim, lee]}
    biology: {users: 'lee, kim'}
users:
  - {name: kim, uid: 2001, groups: [hpc], portal: user}   # the first one
  - {name: gone, uid: 2007, state: removed}
`;
beforeEach(() => writeFileSync(path, original, {mode: 0o600}));
afterAll(() => rmSync(directory, {recursive: true}));

async function user(...words: readonly string[]) {
  const io = fakeIo({cwd: directory});
  const exitCode = await runProgram(['user', ...words, '--config', path], io);
  const text = readFileSync(path, 'utf8');
  return {exitCode, out: io.out(), err: io.err(), text, file: parse(text)};
}

it('adds a person above the UID of a removed one, and can be repeated', async () => {
  writeFileSync(join(directory, 'yuna.pub'), `${publicKey(1)} yuna@\${HOST}\r\n\n${publicKey(2)}\n`);
  const words = ['add', 'yuna', '--ssh-key', 'yuna.pub', '--group', 'a,b', '--account', 'physics'];
  const {exitCode, err, text, file} = await user(...words);
  expect([exitCode, text.startsWith(original)], err).toEqual([0, true]);
  expect(file.users[2]).toEqual({
    ...{name: 'yuna', uid: 2008, groups: ['a', 'b'], account: 'physics', portal: 'user'},
    ssh_keys: [`${publicKey(1)} yuna@{HOST}`, publicKey(2)],
  });
  expect(await user(...words)).toMatchObject({exitCode: 0, text});
});

it('adds the first person to a file without users', async () => {
  writeFileSync(path, original.replace(/^users:.*/ms, ''));
  expect((await user('add', 'yuna', '--portal', 'none')).file.users).toEqual([{name: 'yuna', uid: 2001}]);
});

it('disables and enables a person without any other change to the file', async () => {
  expect((await user('disable', 'kim')).file.users[0].state).toBe('disabled');
  expect((await user('enable', 'kim')).text).toBe(original);
});

it('keeps only the UID of a removed person', async () => {
  const {file} = await user('remove', 'kim');
  expect(file.users[0]).toEqual({name: 'kim', uid: 2001, state: 'removed'});
  expect(file.slurm.accounts).toEqual({physics: {users: ['lee']}, biology: {users: ['lee']}});
});

it('disables a user of a directory whom the file does not list', async () => {
  expect((await user('disable', 'park')).file.users[2]).toEqual({name: 'park', state: 'disabled'});
});

it('lists the people', async () => {
  const {users} = JSON.parse((await user('list', '--json')).out);
  expect(users).toMatchObject([
    {name: 'gone', state: 'removed'},
    {
      name: 'kim',
      uid: 2001,
      state: 'active',
      groups: ['hpc'],
      accounts: ['physics', 'biology'],
      portal: 'user',
      sshKeys: 0,
    },
  ]);
});

it.each([
  [['add', 'Kim Lee'], 'lower-case'],
  [['add', 'kim', '--ssh-key', publicKey(3)], 'already has the user kim'],
  [['add', 'gone'], 'user enable gone'],
  [['add', 'mysql', '--directory'], 'system account'],
  [['add', 'park'], 'add --directory'],
  [['add', 'local'], 'add --uid 1000'],
  [['add', 'yuna', '--directory'], 'do not find'],
  [['add', 'yuna', '--uid', '0'], 'at least 1000'],
  [['add', 'yuna', '--uid', '2007'], 'same name or UID'],
  [['add', 'yuna', '--ssh-key', 'missing.pub'], 'no such file'],
  [['add', 'yuna', '--ssh-key', publicKey(1).slice(0, -4)], 'complete public ssh keys'],
  [['add', 'yuna', '--ssh-key', 'cluster.yaml'], 'complete public ssh keys'],
  [['disable', 'typo'], 'no such user'],
])('refuses %j and leaves the file unchanged', async (words, message) => {
  const {exitCode, err, text} = await user(...words);
  expect([exitCode === 0, text, err]).toEqual([false, original, expect.stringContaining(message)]);
  expect(err).not.toContain('p-admin');
});

it('skips a UID that is in use as a GID, and ignores the reserved range', async () => {
  const {config} = await loadConfig(path, {});
  expect(nextUid(config, {localUids: [2010, 61_101, 65_534], localGids: [2011, 2012]})).toBe(2013);
});

it('takes any comment after a key, and no key that is cut off or has a second line', () => {
  const property = fc.property(fc.nat(255), fc.string(), fc.integer({min: 1, max: 60}), (byte, comment, cut) => {
    const key = publicKey(byte);
    expect(sshPublicKey(`${key} ${comment}`)).toBe(key);
    for (const line of [key.slice(0, -cut), `${key} ${comment}\n${key}`, `command="x" ${key}`])
      expect(sshPublicKey(line)).toBeUndefined();
  });
  fc.assert(property, {seed: 1});
});
