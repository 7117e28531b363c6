// A cluster whose Slurm is the site's own installation under `slurm.prefix`.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {slurmOn} from '../lab/support/slurm-lease.ts';
import {installUnderPrefix, prefix} from './support/site-slurm.ts';

const controllers = ['server1', 'server2', 'server3'];
const slowly = {timeout: 120_000, interval: 2000};
let site: OwnLab;

const asKim = (host: string, command: string) => site.on(host, 'runuser -l kim', command);

beforeAll(async () => {
  site = await ownLab('prefix', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  const install = (host: string) => site.on(host, 'cat >/var/tmp/build.sh && sh /var/tmp/build.sh', installUnderPrefix);
  await Promise.all([...controllers, 'node001', 'node002'].map(install));
  site.edit((file) => {
    file.setIn(['slurm', 'prefix'], prefix);
    file.deleteIn(['nodes', 'compute_nodes', 1]);
    file.set('users', [{name: 'kim', uid: 2001}]);
  });
  await site.run('setup');
});
afterAll(() => site.end());

it("users have the site's sbatch in a login shell, in ssh HOST COMMAND and in a job", async () => {
  const findSbatch = 'realpath "$(command -v sbatch)"';
  const found = await Promise.all([
    asKim('server1', findSbatch),
    site.on('server2', findSbatch),
    asKim('server3', `srun sh -c '${findSbatch}'`),
  ]);
  expect(found).toEqual(Array(3).fill(`${prefix}/bin/sbatch`));
  expect(await site.on('server1', 'ls -d /usr/bin/sbatch /etc/slurm/slurm.conf 2>/dev/null; true')).toBe('');
});

it('passes test --all', async () => {
  await site.calm();
  const {exitCode, stdout, stderr} = await cli(['test', '--all', '--yes', '--config', site.config], {
    timeoutMs: 900_000,
  });
  expect(exitCode, stdout + stderr).toBe(0);
});

it('adds a compute node, which then runs a job', async () => {
  await site.run(`node add node002 --address ${site.net}.202 --like node001`);
  expect(await asKim('server1', 'timeout 120 srun --nodelist=node002 hostname')).toBe('node002');
});

it('returns a rebooted node to service although slurmctld crashes before it has saved that', async () => {
  const active = await slurmOn(site.lab).active();
  const state = 'sinfo --noheader --nodes=node002 --format=%T';
  const until = (pattern: string) => `until ${state} | grep -q '${pattern}'; do sleep 0.3; done`;
  await site.run('slurm-node --nodes node002 --mode reboot --why test', 'node002');
  await site.on(active, `${until('\\^$')}; ${until('^idle')}; kill -KILL $(pgrep -o -x slurmctld)`);
  const current = async () => (await site.lab.ssh('node001', state)).stdout.trim();
  await expect.poll(current, slowly).toBe('idle');
  expect(await asKim('server1', 'timeout 120 srun --nodelist=node002 hostname')).toBe('node002');
});

it('keeps a running job and starts new ones after the active controller loses power', async () => {
  const job = await asKim('server1', "sbatch --parsable --nodelist=node001 --wrap 'sleep 900'");
  const state = async () =>
    (await site.lab.ssh('node001', `squeue --noheader --jobs=${job} --format=%T`)).stdout.trim();
  await expect.poll(state, slowly).toBe('RUNNING');
  const active = /at (\w+) is UP/.exec(await site.on('node001', 'scontrol ping; true'))?.[1] ?? '';
  expect(controllers).toContain(active);
  await site.lab.poweroff(active);
  await expect.poll(state, slowly).toBe('RUNNING');
  const survivor = controllers.find((host) => host !== active) ?? '';
  expect(await asKim(survivor, 'timeout 200 srun --nodelist=node002 hostname')).toBe('node002');
  expect(await site.on('node001', `scontrol show job ${job}`)).toMatch(/JobState=RUNNING[\s\S]*Restarts=0/);
});
