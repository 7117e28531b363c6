// On two controllers without a witness, only `takeover-slurm` moves slurmctld, and no move loses the queue.

import {afterAll, beforeAll, expect, it, vi} from 'vitest';
import {manualFailover} from '../../src/base/core/slurm-manual-failover.ts';
import {statusOf} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

const hosts = ['server1', 'server2'];
const soon = {timeout: 120_000, interval: 2000};

let site: OwnLab;
let before: string;

const output = async (host: string, command: string) => (await site.lab.ssh(host, command)).stdout.trim();
const queue = () => output('node001', "squeue -h -S i -n running,held -o '%i %j %T'");
const roles = () => Promise.all(hosts.map((host) => output(host, `cat ${manualFailover.roleFile}`)));
const slurmCodes = async () =>
  (await statusOf(site.config)).status.findings.map(({code}) => code).filter((code) => code.startsWith('Slurm'));

beforeAll(async () => {
  site = await ownLab('two', '--controllers', '2', '--compute', '1', '--traits', 'quick');
  await site.run('start --end-phase 4 --skip-phase 3');
  const submit = 'sbatch -Q -o /dev/null -D /tmp --mem 10';
  await site.on('node001', `${submit} -J running --wrap 'sleep 3000'; ${submit} -H -J held --wrap true`);
  await vi.waitFor(async () => expect(await queue()).toContain('running RUNNING'), soon);
  before = await queue();
});

afterAll(() => site.end());

it('runs one slurmctld, and status says that the failover is manual', async () => {
  expect([await roles(), await queue()]).toEqual([['active', 'standby'], before]);
  expect(await output('server2', 'pgrep -x slurmctld')).toBe('');
  expect(await site.run('start --phase 4')).toMatch(/\b0 changed/);
  expect(await slurmCodes()).toEqual(['SlurmManualFailover']);
});

it('keeps the queue in a planned switchover', async () => {
  await site.run('takeover-slurm --to server2', 'server2');
  expect([await roles(), await queue()]).toEqual([['standby', 'active'], before]);
});

it('takes over from a failed controller only when that is confirmed to be off', async () => {
  await site.lab.poweroff('server2');
  await expect.poll(slurmCodes, soon).toContain('SlurmTakeoverNeeded');
  expect((await site.attempt('takeover-slurm', 'server1')).stderr).toContain('--override SlurmPeerUnseen:server2');
  expect(await output('server1', 'pgrep -x slurmctld')).toBe('');
  await site.run('takeover-slurm --override SlurmPeerUnseen:server2');
  expect(await queue()).toBe(before);
});

it('keeps the old controller a standby when it returns', async () => {
  await site.lab.poweron('server2');
  await expect.poll(roles, soon).toEqual(['active', 'standby']);
  expect(await output('server2', 'pgrep -x slurmctld')).toBe('');
});

it('warns of a job that the queue has lost, until that is acknowledged', async () => {
  const state = await site.on('server1', "scontrol show config | sed -n 's/^StateSaveLocation *= //p'");
  const whileStopped = (command: string) =>
    site.on('server1', `systemctl stop slurmctld && ${command} && systemctl start slurmctld`);
  await whileStopped(`cp ${state}/job_state /root/older`);
  await expect.poll(queue, soon).toBe(before);
  // The probe user's jobs must not get the lost ID meanwhile, because Slurm would then not close its record.
  await site.on('node001', 'for n in $(seq 50); do sbatch -Q -H -o /dev/null -D /tmp --wrap true; done');
  const id = await site.on('node001', 'sbatch --parsable --exclusive -o /dev/null -D /tmp --wrap true');
  await expect.poll(() => output('server1', 'sacct -n -P -a -X -s PENDING -o JobIDRaw'), soon).toBe(id);
  await whileStopped(`cat /root/older >${state}/job_state`);

  await expect.poll(slurmCodes, soon).toContain('SlurmJobsVanished');
  await vi.waitFor(() => site.run('acknowledge-lost-jobs'), soon);
  await expect.poll(slurmCodes, soon).toEqual(['SlurmManualFailover']);
  expect(await queue()).toBe(before);
});

it('brings Slurm back without a command after both controllers lost power', async () => {
  await Promise.all(hosts.map((host) => site.lab.poweroff(host)));
  await Promise.all(hosts.map((host) => site.lab.poweron(host)));
  await expect.poll(queue, soon).toBe(before);
  await expect.poll(roles, soon).toEqual(['active', 'standby']);
});
