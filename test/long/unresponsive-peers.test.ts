// Slurm and glusterd stop waiting for a peer that stays unresponsive. The faults of a chaos campaign are too short for this.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {labRelease} from '../lab/support/deployed-lab.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

let site: OwnLab;
let slurm: ReturnType<typeof slurmOn>;

/** slurmctld runs on server1, and the active slurmdbd on server2. */
const accountingHost = 'server2';

beforeAll(async () => {
  site = await ownLab('hpchadbd', '--controllers', '3', '--compute', '1', '--traits', 'quick', '--release', labRelease);
  site.edit((document) => {
    for (const index of controllers.keys()) document.setIn(['nodes', 'controllers', index, 'services', 'web'], false);
  });
  await site.run('setup');
  slurm = slurmOn(site.lab);
  if ((await slurm.active()) !== 'server1') await site.run('takeover-slurm --to server1', 'server1');
});

afterAll(() => site.end());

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
  await site.calm();
  const [id] = await slurm.submitHeld('accounted', 1);
  await slurm.expectRuns(id);
  await expectAccountedOnce(id);
  expect(await slurm.active()).toBe('server1');
}

it('a job runs while the database blocks all writes, and is accounted afterwards', async () => {
  const lock = 'SET wsrep_on = OFF; FLUSH TABLES WITH READ LOCK; DO SLEEP(900)';
  await slurm.on(accountingHost, `systemd-run --collect --unit=read-lock mariadb -e '${lock}'`);
  await slurm.untilSucceeds(accountingHost, `mariadb -e 'SHOW PROCESSLIST' | grep -q 'User sleep'`);
  const id = await runJobDuringFault().finally(() => slurm.on(accountingHost, 'systemctl stop read-lock'));
  await expectAccountedOnce(id);
  await expectRecovered();
});

it('while a controller stays off, the standby slurmdbd accounts a job and gluster commands respond again', async () => {
  await site.lab.poweroff(accountingHost);
  try {
    // The first request keeps data in flight to that controller, which turns TCP keepalive off.
    const volumeStatus = async () => (await site.lab.ssh('server1', 'timeout 5 gluster volume status')).exitCode;
    expect(await volumeStatus()).not.toBe(0);
    await expectAccountedOnce(await runJobDuringFault());
    await expect.poll(volumeStatus, {timeout: 240_000, interval: 2000}).toBe(0);
  } finally {
    await site.lab.poweron(accountingHost);
  }
  await expectRecovered();
});
