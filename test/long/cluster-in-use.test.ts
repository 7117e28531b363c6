// A cluster that has been in use for a while: it has a submit policy, busy and closed nodes, rotated logs and job IDs
// that wrap.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {slurmOn} from '../lab/support/slurm-lease.ts';
import {drillsOn} from './support/drill-runs.ts';

let site: OwnLab;
const controllers = ['server1', 'server2', 'server3'];
const maxJobId = 12_000;
const soon = {timeout: 60_000, interval: 1000};
const asKim = (command: string) => site.on('server3', 'runuser -l kim', command);
const sbatch = 'sbatch --parsable --comment=etc --output=/dev/null';
const nextJobId = async () => Number(await site.on('server3', "scontrol show config | sed -n 's/^NEXT_JOB_ID *= //p'"));

async function switchSlurm() {
  const active = await slurmOn(site.lab).active();
  const to = active === 'server1' ? 'server2' : 'server1';
  return site.run(`takeover-slurm --to ${to}`, to);
}

beforeAll(async () => {
  site = await ownLab('in-use', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  writeFileSync(
    join(site.lab.paths.dir, 'submit.lua'),
    `function slurm_job_submit(job)
  if job.comment == 'etc' then return slurm.SUCCESS end
  slurm.log_user('Name the application with --comment.')
  return slurm.ERROR
end
function slurm_job_modify() return slurm.SUCCESS end
`,
  );
  site.edit((file) => {
    const options = {DisableRootJobs: 'YES', FirstJobId: 10_000, MaxJobId: maxJobId, MaxJobCount: 900};
    file.setIn(['slurm', 'job_submit'], 'submit.lua');
    file.setIn(['slurm', 'options'], file.createNode(options));
    file.set('users', file.createNode([{name: 'kim', uid: 2001}]));
    file.delete('health');
  });
});
afterAll(() => site.end());

describe('a submit policy that refuses the jobs of root', () => {
  it('does not fail setup or a switchover, which say that the test job was skipped', async () => {
    expect(await site.run('setup')).toContain('skipped the test job');
    expect(await switchSlurm()).toContain('skipped the test job');
  });

  it('fails the test of Slurm, which names the settings that are needed', async () => {
    const {exitCode, stdout, stderr} = await site.attempt('test --test slurm');
    expect(exitCode).not.toBe(0);
    expect(stdout + stderr).toContain('health.user');
  });

  it('lets the test jobs run as health.user', async () => {
    site.edit((file) => file.set('health', file.createNode({user: 'kim', job_options: ['--comment=etc']})));
    await site.run('test --test slurm');
    const finished = () => site.on('server3', 'sacct -anXP -S now-1hour -E now -s CD --name=hpcha-test -o user');
    await expect.poll(finished, soon).toContain('kim');
    expect(await switchSlurm()).toContain('was accepted and cancelled');
  });
});

// This comes before the drill, whose jobs could occupy the highest IDs.
it('keeps the jobs on both sides of the highest job ID, and skips no ID in the next switchover', async () => {
  const toSkip = maxJobId - 5 - (await nextJobId());
  await asKim(`for i in $(seq ${toSkip}); do ${sbatch} --test-only --wrap true 2>/dev/null; done; true`);
  const jobs = (await asKim(`for i in $(seq 12); do ${sbatch} --hold --wrap 'echo whole'; done`)).split('\n');
  expect(Number(jobs[0])).toBeGreaterThan(Number(jobs.at(-1)));
  const before = await nextJobId();
  await switchSlurm();
  // The switchover and the user checks use a few IDs. An incomplete last save would skip MaxJobCount.
  expect((await nextJobId()) - before).toBeLessThan(100);
  for (const job of jobs) expect(await asKim(`scontrol write batch_script ${job} -`)).toContain('echo whole');
  await site.on('server3', 'scancel -u kim');
});

it('lets a drill measure Slurm as health.user, and leaves no job of the drill behind', async () => {
  const drills = drillsOn(() => site.config);
  await drills.untilWell();
  expect(await drills.run('D06')).toMatchObject({result: 'passed'});
  expect(await site.on('server3', "squeue -h -o %j | sed '/^hpcha-probe$/d'")).toBe('');
});

describe('the verification at the end of setup', () => {
  const restoreNodes = () =>
    site.on(
      'server3',
      'scancel -u kim; scontrol update PartitionName=normal State=UP; scontrol update NodeName=node002 State=RESUME || true',
    );

  it.each([
    // This comes first. A resumed node registers again, and ReturnToService=2 would then bring it back up.
    ['an operator has set the other node down', 'NodeName=node002 State=DOWN Reason=fan'],
    ['the other node is drained', 'NodeName=node002 State=DRAIN Reason=fan'],
    ['the partition is closed', 'PartitionName=normal State=DOWN'],
  ])('passes while one node is busy and %s', async (_, change) => {
    onTestFinished(restoreNodes);
    const job = await asKim(`${sbatch} --exclusive --nodelist=node001 --wrap 'sleep 600'`);
    await expect.poll(() => site.on('server3', `squeue -h -j ${job} -o %T`), soon).toBe('RUNNING');
    await site.on('server3', `scontrol update ${change}`);
    expect(await site.run('start --phase 7')).toContain('skipped the test job');
  });
});

describe('partitions', () => {
  const partitions = () => site.on('server3', "sinfo -h -o '%R %a %l' | sort");
  const stateOf = (job: string) => site.on('server3', `squeue -h -t all -j ${job} -o %T`);
  const changed = 'course up 1:00:00\nnormal down 2:00:00';
  let job = '';

  it('that were created or closed with scontrol stay so in a switchover and a failover, with their jobs', async () => {
    await site.on(
      'server3',
      'scontrol create PartitionName=course Nodes=node001 MaxTime=60; scontrol update PartitionName=normal State=DOWN MaxTime=120',
    );
    job = await asKim(`${sbatch} --partition=course --wrap 'sleep 3000'`);
    await expect.poll(() => stateOf(job), soon).toBe('RUNNING');
    await switchSlurm();
    expect([await partitions(), await stateOf(job)]).toEqual([changed, 'RUNNING']);

    const slurm = slurmOn(site.lab);
    const failed = await slurm.active();
    await site.on(failed, 'kill -KILL $(cat /run/slurmctld.pid)');
    await slurm.active(controllers.filter((host) => host !== failed));
    expect([await partitions(), await stateOf(job)]).toEqual([changed, 'RUNNING']);
  });

  it('that have jobs are not removed by a change of slurm.conf', async () => {
    site.edit((file) => file.setIn(['slurm', 'options', 'MinJobAge'], 400));
    const {exitCode, stdout, stderr} = await site.attempt('start --phase 4');
    expect(exitCode).not.toBe(0);
    expect(stdout + stderr).toContain('which the configuration lacks: course');
    expect(await stateOf(job)).toBe('RUNNING');
  });

  it('are taken from slurm.conf when it has changed', async () => {
    await site.on('server3', `scancel ${job}`);
    await expect.poll(() => stateOf(job), soon).toBe('CANCELLED');
    await site.run('start --phase 4');
    expect(await partitions()).toMatch(/^normal up \S+$/);
  });
});

it('keeps the daemons, their logs and the audit log through the rotations of three weeks', async () => {
  const onAll = (command: string) => Promise.all(controllers.map((host) => site.on(host, command)));
  const daemons = "pgrep -lx 'slurmctld|slurmdbd|mariadbd|glusterfsd|redis-server|munged'";
  const before = await onAll(daemons);
  // The unit fails on Debian 12 because of the package's own postrotate script, so its result is not checked.
  const rotate =
    'systemctl reset-failed logrotate.service; systemctl start logrotate.service; systemctl reset-failed logrotate.service; true';
  await onAll(rotate);
  for (let week = 0; week < 3; week++) {
    await onAll(`sed -i -E 's/ 20[0-9]+-/ 2020-/' /var/lib/logrotate/status
      for log in /var/log/slurm/*.log; do yes | head -c 6M >>"$log"; done; ${rotate}`);
    await site.run('slurm-node --nodes node002 --mode resume');
    await site.run(`slurm-node --nodes node002 --mode drain --why week${week}`);
  }
  const deletedLogs = "find /proc/[0-9]*/fd -lname '/var/log/* (deleted)' -printf '%l\\n' 2>/dev/null; true";
  await expect.poll(async () => (await onAll(deletedLogs)).join(''), soon).toBe('');
  expect(await onAll(daemons)).toEqual(before);
  const active = await slurmOn(site.lab).active();
  expect(await site.on(active, 'ls /var/log/slurm/slurmctld.log.3.gz; cat /var/log/slurm/slurmctld.log')).toContain(
    'week2',
  );
  await site.run('slurm-node --nodes node002 --mode resume');
  await site.calm();

  const state = mkdtempSync(join(tmpdir(), 'hpcha-other-console-'));
  onTestFinished(() => rmSync(state, {recursive: true}));
  const journal = (...words) => cli(['journal', ...words, '--config', site.config], {env: {XDG_STATE_HOME: state}});
  expect((await journal()).stdout).toContain('set up');
  expect(await journal('verify')).toMatchObject({exitCode: 0});
});

// This comes last, because a brick may be restarted some time after its controller has booted.
it('reads Slurm without waiting for a controller that is off and comes before the active one', async () => {
  await slurmOn(site.lab).switchOver('server3');
  await site.lab.poweroff('server1');
  onTestFinished(async () => {
    await site.lab.poweron('server1');
    await site.calm();
  }, 400_000);
  const refusal = "timeout 1 bash -c ': >/dev/tcp/server1/6817' 2>&1; true";
  for (const host of ['server2', 'server3']) await expect.poll(() => site.on(host, refusal), soon).toContain('refused');
  await expect
    .poll(async () => (await cli(['status', '--config', site.config])).stdout, soon)
    .toContain('2 of 2 nodes');
});
