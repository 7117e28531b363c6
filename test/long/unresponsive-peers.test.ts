// Slurm and glusterd stop waiting for a peer that stays unresponsive. The faults of a chaos campaign are too short for this.

import {beforeAll, expect, it} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {slurmOn} from '../lab/support/slurm-lease.ts';

let lab: Lab;
let slurm: ReturnType<typeof slurmOn>;

/** slurmctld runs on server1, and the active slurmdbd on server2. */
const accountingHost = 'server2';

beforeAll(async () => {
  ({lab} = await deployedLab());
  slurm = slurmOn(lab);
  await slurm.switchOver('server1');
});

/** Before Slurm 24.11, a job cannot be released while slurmctld waits for its accounting index. */
async function runJobDuringFault(): Promise<string> {
  const [id] = await slurm.submitHeld('unaccounted', 1);
  const resetsSince = `journalctl --unit slurmctld --since @${Math.floor(Date.now() / 1000)}`;
  await slurm.untilSucceeds('server1', `${resetsSince} | grep -q 'connection to it was reset'`);
  await slurm.expectRuns(id);
  return id;
}

async function expectAccountedOnce(id: string): Promise<void> {
  const sacct = `timeout 20 sacct --noheader --parsable2 --duplicates --jobs=${id} --format=jobid,state`;
  await expect
    .poll(() => slurm.on('server1', sacct), {timeout: 150_000, interval: 2000})
    .toBe(`${id}|COMPLETED\n${id}.batch|COMPLETED`);
}

async function expectRecovered(): Promise<void> {
  await untilCalm(lab.config, 300_000);
  const [id] = await slurm.submitHeld('accounted', 1);
  await slurm.expectRuns(id);
  await expectAccountedOnce(id);
  expect(await slurm.active()).toBe('server1');
}

async function whileWritesBlock(work: () => Promise<string>): Promise<string> {
  const lock = 'SET wsrep_on = OFF; FLUSH TABLES WITH READ LOCK; DO SLEEP(900)';
  await slurm.on(accountingHost, `systemd-run --collect --unit=read-lock mariadb -e '${lock}'`);
  await slurm.untilSucceeds(accountingHost, `mariadb -e 'SHOW PROCESSLIST' | grep -q 'User sleep'`);
  return work().finally(() => slurm.on(accountingHost, 'systemctl stop read-lock'));
}

it('a job runs while the database blocks all writes, and is accounted afterwards', async () => {
  await expectAccountedOnce(await whileWritesBlock(runJobDuringFault));
  await expectRecovered();
});

it('a standby takes over and runs a job while the database blocks all writes', async () => {
  await slurm.switchOver('server3');
  const id = await whileWritesBlock(async () => {
    await slurm.switchOver('server1');
    await slurm.untilSucceeds('node001', 'timeout 5 squeue');
    return runJobDuringFault();
  });
  await expectAccountedOnce(id);
  await expectRecovered();
});

it('while a controller stays off, the standby slurmdbd accounts a job and gluster commands respond again', async () => {
  await lab.poweroff(accountingHost);
  try {
    // The first request keeps data in flight to that controller, which turns TCP keepalive off.
    const volumeStatus = async () => (await lab.ssh('server1', 'timeout 5 gluster volume status')).exitCode;
    expect(await volumeStatus()).not.toBe(0);
    await expectAccountedOnce(await runJobDuringFault());
    await expect.poll(volumeStatus, {timeout: 240_000, interval: 2000}).toBe(0);
  } finally {
    await lab.poweron(accountingHost);
  }
  await expectRecovered();
});
