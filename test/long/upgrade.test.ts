// One cluster through the releases of Debian, with its queue, its accounts and a power cut.

import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {execa} from 'execa';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {debianSources, hostMirrors} from '../../src/bundle/apt-sources.ts';
import {collectPackages} from '../../src/bundle/collect.ts';
import {debianArch, packageGroups} from '../../src/core/distribution.ts';
import {type OwnLab, ownLab, startLoad} from '../lab/support/own-lab.ts';

let site: OwnLab;
const hosts = ['server1', 'server2', 'server3', 'node001'];
const slurm = (command: string) => site.on('server1', command);
const accounts = () =>
  slurm(
    'sacctmgr -nP show assoc format=account,user,fairshare,qos; sacctmgr -nP show qos format=name,priority,maxwall',
  );
const jobs = () => slurm('squeue -h -o %i,%T; sacct -nXP -S 2020-01-01 --name=kept -o jobid,state');

/** Machines have no route outside: the next release lies on their data disks, behind a source that names the present one. */
async function offer(from: string, to: string) {
  const folder = join(site.lab.paths.dir, to);
  const installed = `${folder}.status`;
  writeFileSync(installed, `${await site.on('server1', 'cat /var/lib/dpkg/status')}\n`);
  const sources = debianSources(await hostMirrors(), to);
  await collectPackages({
    folder,
    system: to,
    architecture: debianArch(process.arch),
    sources,
    groups: packageGroups,
    installed,
    upgrade: true,
  });
  for (const host of hosts) {
    const {dir} = site.lab.paths;
    const address = await site.on(host, 'echo $SSH_CONNECTION | cut -d" " -f3');
    await execa('scp', [
      '-rqF',
      'none',
      '-i',
      join(dir, 'id_ed25519'),
      '-o',
      `UserKnownHostsFile=${join(dir, 'known_hosts')}`,
      folder,
      `root@${address}:/data`,
    ]);
    await site.on(
      host,
      `rm -rf /data/${from}; apt-get clean; chmod -R a+rX /data/${to}; echo 'deb [trusted=yes] file:/data/${from} ./' >/etc/apt/sources.list`,
    );
  }
}

async function work() {
  await slurm('sbatch -H --wrap true; srun -J kept true');
  await expect.poll(jobs, {timeout: 30_000}).toMatch(/PENDING\n(\d+\|COMPLETED\n?)+$/);
  return [await jobs(), await accounts()];
}

beforeAll(async () => {
  site = await ownLab('upgrade', '--release', 'bullseye');
  if (!site.isNew) return;
  site.edit((file) =>
    file.set('slurm', {
      qos: {high: {Priority: 10, MaxWall: '1-0'}},
      accounts: {physics: {fairshare: 20, qos: ['high'], users: ['operator1']}},
    }),
  );
  await site.run('setup');
  site.edit((file) => file.delete('slurm'));
});
afterAll(() => site.end());

it('goes from 11 to 12, with a power cut in the middle', async () => {
  await offer('bullseye', 'bookworm');
  const before = await work();
  const first = site.attempt('upgrade --to 12');
  const unpacked = () => site.on('server1', 'grep -c "upgrade libc6" /var/log/dpkg.log || true');
  await Promise.race([
    expect.poll(unpacked, {timeout: 900_000, interval: 3000}).not.toBe('0'),
    first.then(({stdout, stderr}) => expect.fail(stdout.slice(-2500) + stderr)),
  ]);
  await site.lab.save('cut');
  expect((await first).exitCode).not.toBe(0);
  expect((await site.attempt('setup')).stderr).toContain('upgrade --to bookworm');
  await site.run('upgrade --to 12');
  expect([await jobs(), await accounts()]).toEqual(before);
  await site.calm();
});

it('goes from 12 to 13 only with an empty queue', async () => {
  await work();
  expect(await site.attempt('upgrade --to 13')).toMatchObject({
    exitCode: 77,
    stderr: expect.stringContaining('23.02 / 23.11'),
  });
  await offer('bookworm', 'trixie');
  await slurm('scancel -u root');
  await expect.poll(() => slurm('sdiag'), {timeout: 60_000, interval: 2000}).toMatch(/Jobs pending:\s+0/);
  const before = await accounts();
  await site.run('upgrade --to 13 --empty-queue');
  expect(await accounts()).toBe(before);
  expect(await slurm('cat /var/backups/hpcha/slurm-before-trixie/history.txt')).toContain('|kept|');
  await site.calm();
});

it('installs a newer package on one controller at a time without losing a write', async () => {
  for (const host of hosts)
    await site.on(host, 'sed -i "/^Package: munge$/,/^$/s/^Version: .*/&~older/" /var/lib/dpkg/status');
  const load = await startLoad(site, ['server1', 'server2']);
  expect((await site.run('upgrade')).match(/✔ \S+ +upgrade the packages/g)).toHaveLength(4);
  await load.end('server3');
  await site.calm();
});

it('goes from 13 to forky and keeps jobs and accounts', async () => {
  // A lab has the control groups of its host, and systemd 258 does not run on those of version 1.
  for (const host of hosts)
    await site.on(
      host,
      '[ -e /sys/fs/cgroup/cgroup.controllers ] || apt-mark hold systemd systemd-sysv libsystemd0 libsystemd-shared',
    );
  await offer('trixie', 'forky');
  const before = await work();
  await site.run('upgrade --to forky');
  expect([await jobs(), await accounts()]).toEqual(before);
  await site.calm();
});
