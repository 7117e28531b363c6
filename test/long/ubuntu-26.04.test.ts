// A cluster on hosts with the tools and the MariaDB of Ubuntu 26.04, and with the habits of hardened servers.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {sudoRefusal} from '../../src/engine/transport/root-rights.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

const traits = 'quick,ubuntu-26.04,user,tmp-noexec,umask-077,cloud-hosts,auto-updates';
let site: OwnLab;
const sql = (text: string) => site.on('server2', 'mariadb -N', `SET wsrep_sync_wait = 1; ${text}`);

beforeAll(async () => {
  site = await ownLab('resolute', '--release', 'trixie', '--traits', traits);
  expect(await site.on('server1', 'df --version | head -n 1; sudo --version; umask')).toMatch(
    /uutils.*\nsudo-rs.*\n0077/,
  );
  await site.run('setup');
  await sql(
    'CREATE OR REPLACE DATABASE kept; CREATE TABLE kept.rows (id INT PRIMARY KEY); INSERT INTO kept.rows VALUES (7)',
  );
});
afterAll(() => site.end());

it('keeps the databases in /var/lib/mysql, although the package defaults to another directory', async () => {
  expect(await site.on('server3', 'mariadbd --no-defaults --help --verbose 2>/dev/null | grep ^datadir')).toContain(
    '/var/lib/mariadb',
  );
  expect(await sql('SELECT @@datadir')).toBe('/var/lib/mysql/');
});

it('verifies a backup and restores a database', async () => {
  await site.run('backup');
  expect(await site.run('backup verify')).toMatch(/tables were restored.*kept/);
  await sql('DELETE FROM kept.rows');
  await site.run('restore --database kept');
  expect(await sql('SELECT * FROM kept.rows')).toBe('7');
});

it('bootstraps Galera with its data after a stop', async () => {
  await site.run('stop --service mariadb');
  await site.run('bootstrap-galera');
  expect(await sql('SELECT * FROM kept.rows')).toBe('7');
  await site.calm();
});

it('refuses to start a node whose data is in /var/lib/mariadb, and starts it after the data was moved', async () => {
  await site.run('stop');
  const setting = '/etc/mysql/mariadb.conf.d/99-hpcha-datadir.cnf';
  await site.on('server3', `mv /var/lib/mysql /var/lib/mariadb; mv ${setting} /root`);
  expect(await site.attempt('start')).toMatchObject({
    exitCode: 77,
    stderr: expect.stringContaining('The data directory on server3 is /var/lib/mariadb'),
  });
  await site.on('server3', `mv /var/lib/mariadb /var/lib/mysql; mv /root/99-hpcha-datadir.cnf ${setting}`);
  await site.run('start');
  expect(await sql('SELECT * FROM kept.rows')).toBe('7');
  await site.calm();
});

it("keeps the cluster's names when cloud-init rewrites /etc/hosts", async () => {
  await site.on('node001', 'echo 192.0.2.1 by-hand >>/etc/hosts; sync');
  await site.lab.poweroff('node001');
  await site.lab.poweron('node001');
  const hosts = await site.on('node001', 'grep -v "^#" /etc/hosts');
  expect(hosts).toContain(`${site.net}.102 server2`);
  expect(hosts).not.toMatch(/by-hand|127\.0\.1\.1/);
});

it('lets unattended-upgrades update other packages, but not those of the cluster', async () => {
  const installed = () => site.on('node001', "dpkg-query -W -f '${Version} ' slurmd chrony");
  await site.on('node001', 'sed -i -E "/^Package: (slurmd|chrony)$/,/^$/s/^Version: .*/&~older/" /var/lib/dpkg/status');
  await site.on('node001', 'apt-get -q update; unattended-upgrade');
  expect((await installed()).split(' ').map((version) => version.endsWith('~older'))).toEqual([false, true]);
});

it('recognizes a refusal of sudo-rs', async () => {
  await site.on(
    'server1',
    "useradd watcher; echo 'watcher ALL=(root) NOPASSWD: /usr/bin/true' >/etc/sudoers.d/watcher",
  );
  const {exitCode, stderr} = await site.lab.ssh('server1', 'runuser -u watcher -- sudo -n -- id');
  expect(sudoRefusal({exitCode, stdout: Buffer.from(''), stderr: Buffer.from(stderr)}), stderr).toBeDefined();
});
