// `uninstall` removes what its plan says and nothing else, and `setup` works again afterwards.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
const hosts = ['server1', 'server2', 'server3', 'server4', 'node001'];
const fresh = new Map<string, ReadonlySet<string>>();

/** Every path that no installed package owns, and the checksum of every such file in /etc. */
const listUnpackaged = `export LC_ALL=C
cat /var/lib/dpkg/info/*.list | sed -E 's,^/(bin|sbin|lib|lib64)/,/usr/\\1/,' | sort -u >/run/packaged
find / -xdev | sort | comm -23 - /run/packaged >/run/unpackaged
cat /run/unpackaged; grep ^/etc/ /run/unpackaged | while read -r path; do [ ! -f "$path" ] || [ -L "$path" ] || md5sum "$path" | awk '{print $2, $1}'; done`;
const unpackaged = async (host: string) => new Set((await site.on(host, 'sh', listUnpackaged)).split('\n'));

/** What the plan of --purge says that it keeps. */
const kept = {
  'backups and logs': /^\/var\/(backups|log)\//,
  accounts: /^\/etc\/(passwd|group|shadow|gshadow|subuid|subgid)-?( |$)/,
  'empty directories': /^\/etc\/(hpcha|keepalived|needrestart|needrestart\/conf\.d)$/,
  'files that the other packages generate': new RegExp(
    [
      '^/var/(cache|tmp|lib/(apt|dpkg|ucf|systemd|chrony|logrotate|etcd|prometheus))(/|$)',
      '^/(tmp/|var/www|usr/share/man/)',
      '^/etc/(apparmor\\.d/local|lighttpd/|mysql/my\\.cnf$)',
      '__pycache__',
      '^/etc/(alternatives/|rc.\\.d/|ld.so.cache|chrony/chrony\\.|ssl/)',
      '^/etc/systemd/system/(chronyd\\.service|[a-z-]+\\.target\\.wants/(chrony|logrotate))',
    ].join('|'),
  ),
};

async function differencesFromFresh(host: string): Promise<readonly string[]> {
  const [before, after] = [fresh.get(host), await unpackaged(host)];
  return [...after.symmetricDifference(before)]
    .filter((path) => !Object.values(kept).some((pattern) => pattern.test(path)))
    .map((path) => `${host}: ${after.has(path) ? '+' : '-'} ${path}`);
}

const listRunning = `systemctl list-units --plain --no-legend --state=active,activating,failed | cut -d' ' -f1 |
  grep -E '^(hpcha|gluster|mariadb|redis|slurm|munge|keepalived|nginx|etcd|prometheus)'
ps -eo comm= | grep -E '^(hpcha|gluster|mariadb|redis|slurm|munge|keepalived|nginx|etcd|prometheus)'
nft list tables; grep -h 'gluster\\|hpcha' /proc/mounts /etc/fstab /etc/hosts | grep -v 'cgroup\\|^overlay'; true`;

beforeAll(async () => {
  site = await ownLab('uninstall', '--controllers', '4', '--compute', '1', '--traits', 'quick');
  // A database that the site runs on a compute node must survive.
  await site.on('node001', 'mkdir /var/lib/mysql && echo rows >/var/lib/mysql/own');
  for (const host of hosts) fresh.set(host, await unpackaged(host));
  site.edit((file) => file.setIn(['network', 'vip_ssh_port'], 22));
  await site.run('setup');
});
afterAll(() => site.end());

it('stops nothing while a job runs', async () => {
  const job = await site.on('server1', "cd /tmp && sbatch --parsable --wrap 'sleep 3000'");
  await expect.poll(() => site.on('server1', 'squeue --noheader --format=%T'), {timeout: 60_000}).toBe('RUNNING');
  const {exitCode, stdout, stderr} = await site.attempt('uninstall --purge');
  expect(stdout + stderr).toContain(`These jobs still run: ${job} on node`);
  expect(exitCode).toBe(1);
  await site.calm();
  await site.on('server1', `scancel ${job}`);
  await expect.poll(() => site.on('server1', 'squeue --noheader'), {timeout: 60_000}).toBe('');
});

it('without --purge nothing runs afterwards, also after a reboot, and all data is there after setup', async () => {
  await site.on('server1', "mariadb -e 'CREATE DATABASE shop; CREATE TABLE shop.sold (id INT KEY) SELECT 7 AS id'");
  await site.on('server1', 'echo results >/mnt/glusterfs/thesis');
  const job = await site.on('server1', 'cd /tmp && sbatch --parsable --hold --wrap true');
  await site.run('uninstall');
  for (const host of hosts) expect(await site.on(host, 'sh', listRunning), host).toBe('');
  await site.lab.poweroff('server2');
  await site.lab.poweron('server2');
  await site.lab.ssh('server2', 'systemctl is-system-running --wait');
  expect(await site.on('server2', 'sh', listRunning)).toBe('');
  expect(await site.run('uninstall')).toMatch(/\b0 changed/);

  await site.run('setup');
  await site.calm();
  expect(await site.on('server2', "mariadb -Ne 'SELECT id FROM shop.sold'")).toBe('7');
  expect(await site.on('node001', 'cat /mnt/glusterfs/thesis')).toBe('results');
  expect(await site.on('server3', 'squeue --noheader --user=root --format=%i')).toBe(job);
}, 1_200_000);

it('cleans a removed controller while the cluster serves, but only under its own name', async () => {
  const queue = await site.on('server1', 'squeue --noheader --user=root --format=%i');
  const command = `uninstall server4 --address ${site.net}.104 --purge`;
  expect((await site.attempt(command)).stderr).toContain('server4 is still a member');
  await site.run('node remove server4');
  const wrong = await site.attempt(command.replace('.104', '.103'));
  expect([wrong.exitCode, wrong.stderr]).toEqual([77, expect.stringContaining('is named server3')]);
  // A controller on which slurmctld was ever active has this file.
  await site.on('server4', 'echo 99999 >/run/slurmctld.pid');
  await site.run(command);
  expect(await site.on('server4', 'sh', listRunning)).toBe('');
  expect.soft(await differencesFromFresh('server4')).toEqual([]);
  await site.calm();
  expect([queue, await site.on('server1', 'squeue --noheader --user=root --format=%i')]).toEqual([
    expect.stringMatching(/^\d+$/),
    queue,
  ]);
  expect(await site.on('node001', 'cat /mnt/glusterfs/thesis')).toBe('results');
});

it('with --purge a host differs from a fresh one only in what the plan keeps', async () => {
  await site.run('uninstall --purge');
  const differences = await Promise.all(hosts.map(differencesFromFresh));
  expect(differences.flat()).toEqual([]);
});

it('setup then deploys an empty cluster', async () => {
  await site.run('setup');
  await site.calm();
  expect(await site.on('server1', 'ls /mnt/glusterfs; mariadb -Ne "SHOW DATABASES"; squeue')).not.toMatch(
    /thesis|shop|wrap/,
  );
});
