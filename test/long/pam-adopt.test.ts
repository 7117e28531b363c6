// ssh to a compute node with pam_slurm_adopt. The node is a virtual machine, because the module needs cgroups.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {withoutGluster} from './support/file-server.ts';
import {offerPackages} from './support/offer-packages.ts';

let site: OwnLab;
let untouched: string;

const sshAsKim = (command: string) =>
  site.lab.ssh(
    'server1',
    `runuser -l kim -c 'ssh -o BatchMode=yes -o StrictHostKeyChecking=accept-new node001 ${command}'`,
    {
      timeoutMs: 120_000,
    },
  );
const pamState = () => site.on('node001', 'cat /etc/pam.d/sshd; systemctl is-enabled systemd-logind; true');

beforeAll(async () => {
  site = await ownLab('pam-adopt', '--controllers', '1', '--traits', 'quick', '--vm', 'node001');
  await offerPackages(site.lab, ['node001'], ['libpam-systemd']);
  await site.on('node001', 'apt-get -qy --no-install-recommends install libpam-systemd');
  // libpam-sss adds this line, which must not let local accounts skip the module.
  await site.on('node001', "echo 'account sufficient pam_localuser.so' >>/etc/pam.d/common-account");
  untouched = await pamState();
  site.edit((file) => {
    withoutGluster(file, 1);
    file.setIn(['storage', 'slurm_state'], '/var/lib/slurm/state');
    file.set('users', [{name: 'kim', uid: 2001}]);
  });
  await site.run('start --end-phase 4');
  for (const host of ['server1', 'node001']) await site.on(host, 'install -d -o kim ~kim ~kim/.ssh');
  const key = await site.on(
    'server1',
    `runuser -l kim -c 'ssh-keygen -qN "" -t ed25519 -f .ssh/id_ed25519; cat .ssh/*.pub'`,
  );
  await site.on('node001', 'cat >~kim/.ssh/authorized_keys', `${key}\n`);
});

afterAll(() => site.end());

it('a new cluster admits a user only during their job, and puts the session into that job', async () => {
  expect((await sshAsKim('true')).stderr).toContain('pam_slurm_adopt');
  const job = await site.on('server1', `runuser -l kim -c 'sbatch --parsable --wrap "sleep 900"'`);
  const cgroup = async () => (await sshAsKim('cat /proc/self/cgroup')).stdout;
  await expect.poll(cgroup, {timeout: 180_000, interval: 3000}).toContain(`job_${job}/step_extern`);
  await site.on('server1', `scancel ${job}`);
  expect(await site.run('start --phase 4')).toMatch(/\b0 changed/);
});

it('restores the PAM file and logind when it is switched off', async () => {
  site.edit((file) => file.setIn(['slurm', 'pam_adopt'], false));
  await site.run('start --phase 4');
  expect(await pamState()).toBe(untouched);
  expect(await sshAsKim('true')).toMatchObject({exitCode: 0});
});
