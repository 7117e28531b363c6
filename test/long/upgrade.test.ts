// An upgrade of packages within a release, while all services receive writes.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {inProgressDirectory} from '../../src/base/core/written-files.ts';
import {type OwnLab, ownLab, startLoad} from '../lab/support/own-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';
import {hosts, outdatedDaemons} from '../lab/support/upgrades.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('upgrade');
  // apt must outlast this timeout in the first test.
  site.edit((file) => file.setIn(['slurm', 'slurmd_timeout'], 60));
  await site.run('setup');
});
afterAll(() => site.end());

const outdatedPackages = [
  ...['munge', 'slurmd', 'slurmctld', 'slurmdbd', 'etcd-server', 'mariadb-server', 'galera-4', 'redis-sentinel'],
  ...['glusterfs-server', 'redis-server', 'prometheus', 'nginx', 'keepalived', 'chrony'],
];

it('installs newer packages on one controller at a time, and loses no write and no running job', async () => {
  // apt upgrades a package whose size differs from that in the source. A lower version would break dependencies.
  const changeSizes = `/^Package: (${outdatedPackages.join('|')})$/,/^$/s/^Installed-Size: .*/&0/`;
  for (const host of hosts) await site.on(host, `sed -Ei '${changeSizes}' /var/lib/dpkg/status`);
  // A new kernel with its modules also keeps apt busy for longer than SlurmdTimeout.
  const slowApt = '/etc/apt/apt.conf.d/99slow';
  await site.on('node001', `cat >${slowApt}`, `DPkg::Post-Invoke {"rm ${slowApt}; sleep 100";};\n`);
  const expectLongJobRuns = await slurmOn(site.lab).startLongJob('upgraded');
  const load = await startLoad(site, ['server1', 'server2']);

  expect((await site.run('upgrade')).match(/✔ \S+ +upgrade the packages/g)).toHaveLength(4);

  await load.end('server3');
  await expectLongJobRuns();
  expect(await site.on('server1', 'scancel --name=upgraded; srun --immediate=60 hostname')).toBe('node001');
  await site.calm();
  expect(await outdatedDaemons(site)).toEqual([]);
});

async function skipControllers() {
  for (const host of controllers)
    await site.on(host, `mkdir -p ${inProgressDirectory}; touch ${inProgressDirectory}/returned`);
}

it('fails for a compute node whose slurmd does not respond afterwards', async () => {
  await skipControllers();
  // The restart of slurmd would start a munged that is merely stopped.
  await site.on('node001', 'systemctl stop munge; mv /etc/munge/munge.key /root');
  const {exitCode, stdout} = await site.attempt('upgrade');
  await site.on('node001', 'mv /root/munge.key /etc/munge; systemctl restart munge');
  expect(stdout).toMatch(/✖ node001 +restart services that still run the old version/);
  expect(exitCode).not.toBe(0);

  expect(await site.run('upgrade')).not.toMatch(/server\d +upgrade the packages/);
  await site.calm();
});

it('does not count a node with a stopped slurmd as a successful trial', async () => {
  await skipControllers();
  await site.on('node001', 'systemctl stop slurmd');
  const {stdout} = await site.attempt('upgrade');
  expect(stdout).toMatch(/✖ node001 +restart services that still run the old version/);

  await site.on('server1', 'scontrol update nodename=node001 state=drain reason=repair');
  await site.run('upgrade');

  await site.on('node001', 'systemctl start slurmd');
  await site.on('server1', 'scontrol update nodename=node001 state=resume');
  await site.calm();
});
