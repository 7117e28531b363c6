// The migration and the SQL of the second factors, on Debian's MariaDB on loopback.

import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {gunzipSync} from 'node:zlib';
import {execa} from 'execa';
import {type Connection, createConnection} from 'mysql2/promise';
import {afterAll, beforeAll, beforeEach, expect, it, vi} from 'vitest';
import {Secret} from '../../src/base/core/secret.ts';
import {ensureSchema, openGalera} from '../../src/portal/auth/database.ts';
import {decideCode} from '../../src/portal/auth/second-factor/factor.ts';
import {recoveryHash} from '../../src/portal/auth/second-factor/recovery-codes.ts';
import {sqlSecondFactors} from '../../src/portal/auth/second-factor/sql-store.ts';
import {sqlUserStore} from '../../src/portal/auth/sql-user-store.ts';
import {pamSubject} from '../../src/portal/auth/user.ts';
import {throwawayUsers} from '../../src/portal/round-trip/throwaway-users.ts';
import {memorySessions} from '../portal/support/memory-stores.ts';
import {makeTestKey, testSettings} from '../portal/support/test-service.ts';

const port = 18_933;
const address = {
  hosts: ['127.0.0.1'],
  port,
  database: 'old_auth',
  user: 'root',
  password: new Secret('unchecked'),
  authorities: [],
};
const open = () => openGalera(address, () => undefined, Date.now);
const [galera, peer] = [open(), open()];
const [users, factors] = [sqlUserStore(galera), sqlSecondFactors(galera)];
const code = new Secret('a recovery code');
const factor = {encryptedKey: 'k', lastStep: 59_000_000, recoveryHashes: [recoveryHash(code)], failures: 0};
const addLee = () =>
  users.add({name: 'lee', displayName: '', role: 'user', unix: 'lee'}, null, false, pamSubject('lee'));
let sql: Connection;
let stopServer = async (): Promise<void> => undefined;

beforeAll(async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'hpcha-mariadb-'));
  // Unpacked, because installing it would start a server on this machine.
  const apt = 'apt-get -qq -o Debug::NoLocking=1 -o Dir::Cache::archives=$PWD --no-install-recommends';
  const fetch = `mkdir partial data; ${apt} install --reinstall --download-only mariadb-server-core`;
  await execa('sh', ['-ec', `${fetch}; ls *.deb | xargs -I{} dpkg -x {} .`], {cwd});
  const options = `--no-defaults --user=root --skip-grant-tables --bind-address=127.0.0.1 --port=${port}`.split(' ');
  const paths = [`--basedir=${cwd}/usr`, `--datadir=${cwd}/data`, `--socket=${cwd}/socket`];
  const env = {LD_LIBRARY_PATH: `${cwd}/usr/lib/x86_64-linux-gnu:${cwd}/usr/lib/aarch64-linux-gnu`};
  const server = execa(`${cwd}/usr/sbin/mariadbd`, [...options, ...paths], {env, reject: false});
  const connect = async () => {
    sql = await createConnection({host: '127.0.0.1', port, user: 'root', multipleStatements: true});
  };
  stopServer = async () => {
    server.kill('SIGKILL');
    await server;
    rmSync(cwd, {recursive: true});
  };
  await vi.waitFor(connect, {timeout: 120_000, interval: 500});
});

afterAll(async () => {
  await Promise.all([galera.end(), peer.end()]);
  await stopServer();
});

/** Every test starts with the accounts as release 7729b70 stored them. */
beforeEach(async () => {
  const dump = gunzipSync(readFileSync(join(import.meta.dirname, '../compat/7729b70/backup/old_auth.sql.gz')));
  await sql.query(dump.toString());
});

it('adds its table once, and changes neither the rows nor the columns that older controllers use', async () => {
  const old = async () =>
    (await sql.query('SHOW CREATE TABLE users; SELECT * FROM users; SELECT * FROM admin_guard'))[0];
  const before = await old();
  expect([await ensureSchema(galera), await ensureSchema(galera)]).toEqual([true, false]);
  expect(await old()).toEqual(before);
});

it('creates the table on demand after an older backup was restored', async () => {
  expect(await factors.read('1')).toBeUndefined();
  expect((await sql.query("SHOW TABLES LIKE 'second_factors'"))[0]).toHaveLength(1);
});

it('stores, replaces and removes a factor, but only at the current epoch of the user', async () => {
  const id = await addLee();
  expect([await factors.enrol(id, 0, factor), await factors.read(id)]).toEqual([true, factor]);
  const next = {encryptedKey: 'other', lastStep: 1, recoveryHashes: [], failures: 2};
  expect([await factors.enrol(id, 0, next), await factors.read(id)]).toEqual([false, factor]);
  expect([await factors.enrol(id, 1, next), await factors.read(id)]).toEqual([true, next]);
  expect(await users.byId(id)).toMatchObject({epoch: 2, oidcSubject: 'pam:lee'});
  await factors.remove(id);
  expect(await factors.update(id, async () => ({next}))).toBeUndefined();
});

it('accepts a code once when two services receive it concurrently', async () => {
  const id = await addLee();
  await factors.enrol(id, 0, factor);
  const decisions = await Promise.all(
    [galera, peer, galera, peer, galera, peer].map((pool) =>
      sqlSecondFactors(pool).update(id, async (stored) => decideCode(stored, undefined, code, 0)),
    ),
  );
  expect(decisions.map((decision) => decision?.outcome).sort()).toEqual(['recovery-code', ...Array(5).fill('wrong')]);
});

it("gives the web test's temporary user a recovery code if its role requires a second factor", async () => {
  const settings = testSettings(makeTestKey().tokenKey, {secondFactor: {required_roles: ['user']}});
  const temporary = throwawayUsers(galera, memorySessions(), settings);
  const made = await temporary.make(null);
  expect((await factors.read(made.id))?.recoveryHashes).toEqual([made.code && recoveryHash(made.code)]);
  expect([await temporary.sweep(), await factors.read(made.id)]).toEqual([0, undefined]);
});
