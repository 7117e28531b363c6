// Backups to an sftp repository, and restores of single parts and of everything, also with faults on the way.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {deployWithSpareHosts} from '../lab/support/membership.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
const soon = {timeout: 90_000, interval: 1000};
const repositoryHost = 'node002';

beforeAll(async () => {
  site = await ownLab('restore-parts', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  await deployWithSpareHosts(site);
});
afterAll(() => site.end());

const controllers = ['server1', 'server2', 'server3'];
const file = '/mnt/glusterfs/논문/[1].txt';
const redis =
  'export REDISCLI_AUTH=$(cat /etc/hpcha/archive/redis); redis-cli -h $(redis-cli -p 26379 sentinel get-master-addr-by-name hpcha | head -n 1)';
const sql = (text: string) => site.on('server3', 'mariadb -NB', `SET wsrep_sync_wait = 1; ${text}`);
const everything = async () => [
  await site.on(
    'server3',
    `cat '${file}'; stat -c %u:%a '${file}'; squeue -h -u root -t pending -o %i; ${redis} get 'a key'; cat /etc/hpcha/secrets/* | sha256sum`,
  ),
  await sql(
    'SELECT * FROM books.doubled; SELECT TRIGGER_NAME FROM information_schema.TRIGGERS; SHOW GRANTS FOR reader; CHECKSUM TABLE auth_db.users',
  ),
];
const password = (value: string) =>
  site.edit((config) =>
    config.set('backup', {repository: `sftp:root@${site.net}.202:/srv/store/restic`, password: value}),
  );
const trustStore = async () => {
  const key = await site.on(
    repositoryHost,
    'cd .ssh; [ -f store ] || { ssh-keygen -qN "" -t ed25519 -f store; cat store.pub >>authorized_keys; }; cat store',
  );
  for (const host of controllers)
    await site.on(host, `cd .ssh; umask 077; cat >id_ed25519; ssh-keyscan ${site.net}.202 >known_hosts`, `${key}\n`);
};

it('takes a backup and verifies it', async () => {
  await site.on(repositoryHost, 'mkdir -p /srv/store; mount -t tmpfs -o size=60m none /srv/store');
  await trustStore();
  password('kept in the safe');
  await site.run('start --phase 2');
  await site.on(
    'server3',
    `scancel -u root; mkdir -p /mnt/glusterfs/논문; echo thesis >'${file}'; chown 2001 '${file}'; sbatch -H --wrap true; ${redis} set 'a key' 1`,
  );
  await sql(`CREATE OR REPLACE DATABASE books; USE books; CREATE TABLE a (id INT PRIMARY KEY, t TEXT); CREATE TABLE b (id INT PRIMARY KEY REFERENCES a (id));
CREATE TRIGGER copies AFTER INSERT ON a FOR EACH ROW\nINSERT INTO b VALUES (NEW.id); CREATE FUNCTION twice (n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE VIEW doubled AS SELECT twice(id), t FROM a JOIN b USING (id); INSERT INTO a VALUES (1, 'x;\\nDROP TABLE a;'), (2, '책'); GRANT SELECT ON books.* TO reader IDENTIFIED BY 'reads'`);
  await site.run('backup');
  expect(await site.run('backup verify')).toMatch(/tables were restored.*books/);
});

it('restores a file, a database, Redis and Slurm separately', async () => {
  const before = await everything();
  await site.on('server3', `echo spoilt >'${file}'; scancel -u root; ${redis} set 'a key' 2`);
  await sql('DELETE FROM books.b');
  for (const what of [`--path ${file}`, '--database books --from latest', '--service redis', '--service slurm'])
    await site.run(`restore ${what}`);
  expect(await everything()).toEqual(before);
  expect(await site.on('server2', 'cat /mnt/glusterfs/논문/*.before-*')).toContain('spoilt');
});

it('restores a deleted file from the last snapshot that has it', async () => {
  await site.on('server3', `rm '${file}'`);
  await site.run('backup');
  expect(await site.run(`restore --path ${file}`)).toMatch(/whole +7 B/);
  expect(await site.on('server2', `cat '${file}'`)).toContain('thesis');
  expect((await site.attempt('restore --path /mnt/glusterfs/never-there')).exitCode).toBe(77);
});

it('loses nothing by a full disk or a cut connection', async () => {
  const state = async () => [await everything(), await site.on('server1', '/usr/local/lib/hpcha/archive list')];
  const before = await state();
  const fails = async (words: string) => expect((await site.attempt(words)).exitCode, words).toBe(1);
  await site.on('server3', 'head -c 70M /dev/urandom >/mnt/glusterfs/large');
  await fails('backup');
  await site.on('server1', 'mount -t tmpfs -o size=16k none /var/backups/hpcha/server1');
  await fails('restore --service mariadb');
  await site.on('server1', 'umount /var/backups/hpcha/server1');
  await site.on(repositoryHost, 'mount -o remount,size=300m /srv/store');
  for (const [words, bytes] of [
    ['backup', '5 mbytes'],
    [`restore --path ${file}`, '60 kbytes'],
  ] as const) {
    await site.on(
      'server1',
      'nft -f -',
      `table ip cut { chain o { type filter hook output priority 0; ip daddr ${site.net}.202 quota over ${bytes} meta l4proto tcp reject with tcp reset; }; }\n`,
    );
    await fails(words);
    await site.on('server1', 'nft delete table ip cut');
  }
  expect(await state()).toEqual(before);
  await site.run('backup');
});

it('keeps the right password when a wrong one is deployed', async () => {
  password('mistyped');
  for (const words of ['start --phase 2', 'backup'])
    expect((await site.attempt(words)).stdout).toContain('wrong password');
  await site.on('server1', '/usr/local/lib/hpcha/archive take');
  password('kept in the safe');
  await site.run('start --phase 2');
});

it('restores the whole cluster on reinstalled hosts', async () => {
  const before = await everything();
  expect((await site.attempt('restore --all')).exitCode).toBe(77);
  for (const host of [...controllers, 'node001']) await site.reinstall(host);
  await trustStore();
  password('remembered wrongly');
  expect((await site.attempt('restore --all')).stdout).toContain('wrong password');
  password('kept in the safe');
  await site.run('restore --all');
  await expect.poll(everything, soon).toEqual(before);
  await site.calm();
});
