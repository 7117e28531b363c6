// A compute node mounts a real NFS export, with root_squash, and runs a job from it. Both ends are virtual machines.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {fileServer, withoutGluster} from './support/file-server.ts';
import {offerPackages} from './support/offer-packages.ts';

let site: OwnLab;

const runJob = (script: string) =>
  site.on(
    'server1',
    `cd /; setpriv --reuid kim --regid kim --init-groups sbatch --wait -t 5 -D /project/kim -o out --wrap '${script}'`,
  );
const jobOutput = () => site.on(fileServer, 'cat /data/export/kim/out');

beforeAll(async () => {
  site = await ownLab(
    'site-nfs',
    '--controllers',
    '1',
    '--compute',
    '2',
    '--traits',
    'quick',
    '--vm',
    `node001,${fileServer}`,
  );
  if (!site.isNew) return;
  await offerPackages(site.lab, ['node001', fileServer], ['nfs-kernel-server', 'nfs-common']);
  await site.on(fileServer, 'apt-get -qy --no-install-recommends install nfs-kernel-server');
  await site.on(
    fileServer,
    'cat >/etc/exports',
    `/data/export ${site.net}.0/24(rw,root_squash,no_subtree_check,fsid=1)\n`,
  );
  await site.on(
    fileServer,
    'install -d /data/export; install -d -m 700 -o 2001 -g 2001 /data/export/kim; exportfs -ra; sync',
  );
  site.edit((file) => {
    withoutGluster(file, 1);
    const mount = {
      path: '/project',
      source: `${site.net}.202:/data/export`,
      type: 'nfs',
      options: 'vers=4.2',
      hosts: 'nodes',
    };
    file.set('storage', file.createNode({mounts: [mount], slurm_state: '/var/lib/slurm/state'}));
    file.set('users', [{name: 'kim', uid: 2001}]);
  });
  // A node that responds too slowly is skipped with a warning, which would show here only as a job that never starts.
  expect(await site.run('start --end-phase 4')).toMatch(/node001 +start slurmd/);
});

afterAll(() => site.end());

it('runs a job from the export, which root cannot enter', async () => {
  await site.on(fileServer, 'cd /data/export/kim; cat >job; chown 2001 job', 'findmnt -no FSTYPE -T .; hostname\n');
  await runJob('sh job');
  expect(await jobOutput()).toBe('nfs4\nnode001');
  expect((await site.lab.ssh('node001', 'ls /project/kim')).stderr).toContain('Permission denied');
  expect(await site.run('start --phase 1')).toMatch(/\b0 changed/);
});

it('starts slurmd only when the export is mounted, if the node boots before the server', async () => {
  await site.on(fileServer, 'systemctl stop nfs-server');
  await site.lab.poweroff('node001');
  await site.lab.poweron('node001');
  const mountState = async () => (await site.lab.ssh('node001', 'journalctl -b -q -u project.mount -o cat')).stdout;
  await expect.poll(mountState, {timeout: 400_000, interval: 5000}).toContain('Failed to mount');
  expect(await site.on('node001', 'pgrep -x slurmd || echo waits')).toBe('waits');
  await site.on(fileServer, 'systemctl start nfs-server');
  await runJob('echo again');
  expect(await jobOutput()).toBe('again');
});
