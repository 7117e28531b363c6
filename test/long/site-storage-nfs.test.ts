// A compute node with its own kernel mounts a real NFS export, with root_squash, and runs a job from it.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {fileServer, withoutGluster} from './support/file-server.ts';
import {offerPackages} from './support/offer-packages.ts';

/** The server runs in user space, so it can be a container. */
const exportSettings = `NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; }
NFSv4 { Graceless = true; Only_Numeric_Owners = true; }
EXPORT { Export_Id = 1; Path = /data/export; Pseudo = /export; Access_Type = RW; Squash = Root_Squash; SecType = sys;
  FSAL { Name = VFS; } }
`;

let site: OwnLab;

const runJob = (script: string) =>
  site.on(
    'server1',
    `cd /; setpriv --reuid kim --regid kim --init-groups sbatch --wait -t 5 -D /project/kim -o out --wrap '${script}'`,
  );
const jobOutput = () => site.on(fileServer, 'cat /data/export/kim/out');

beforeAll(async () => {
  site = await ownLab('site-nfs', '--controllers', '1', '--compute', '2', '--traits', 'quick', '--vm', 'node001');
  if (!site.isNew) return;
  const serverPackages = ['nfs-ganesha', 'nfs-ganesha-vfs'];
  await offerPackages(site, ['node001', fileServer], [...serverPackages, 'nfs-common']);
  await site.on(fileServer, `apt-get -qy --no-install-recommends install ${serverPackages.join(' ')}`);
  await site.on(fileServer, 'cat >/etc/ganesha/ganesha.conf', exportSettings);
  await site.on(
    fileServer,
    'install -d /data/export; install -d -m 700 -o 2001 -g 2001 /data/export/kim; systemctl restart nfs-ganesha',
  );
  site.edit((file) => {
    withoutGluster(file, 1);
    const mount = {
      path: '/project',
      source: `${site.net}.202:/export`,
      type: 'nfs',
      options: 'vers=4.2',
      hosts: 'nodes',
    };
    file.set('storage', file.createNode({mounts: [mount], slurm_state: '/var/lib/slurm/state'}));
    file.set('users', [{name: 'kim', uid: 2001}]);
  });
  await site.run('start --end-phase 4');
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
  await site.lab.poweroff(fileServer);
  await site.lab.poweroff('node001');
  await site.lab.poweron('node001');
  const mountState = async () => (await site.lab.ssh('node001', 'journalctl -b -q -u project.mount -o cat')).stdout;
  await expect.poll(mountState, {timeout: 400_000, interval: 5000}).toContain('Failed to mount');
  expect(await site.on('node001', 'pgrep -x slurmd || echo waits')).toBe('waits');
  await site.lab.poweron(fileServer);
  await runJob('echo again');
  expect(await jobOutput()).toBe('again');
});
