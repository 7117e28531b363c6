// Repairs and changes of the lease's voters on a real cluster, each with the queue and a running job intact.

import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import {leasePaths} from '../../src/base/core/slurm-lease.ts';
import {labRelease} from '../lab/support/deployed-lab.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

let site: OwnLab;
let slurm: ReturnType<typeof slurmOn>;
let expectNothingLost: () => Promise<void>;

beforeAll(async () => {
  site = await ownLab(
    'hpchalease',
    '--controllers',
    '3',
    '--compute',
    '1',
    '--traits',
    'quick',
    '--release',
    labRelease,
  );
  site.edit((document) => {
    for (const index of controllers.keys()) document.setIn(['nodes', 'controllers', index, 'services', 'web'], false);
  });
  await site.run('setup');
  slurm = slurmOn(site.lab);
  const expectLongJobRuns = await slurm.startLongJob('long');
  const ids = await slurm.submitHeld('kept', 20);
  await slurm.untilSaved(ids.at(-1));
  expectNothingLost = async () => {
    expect(await slurm.queued('kept')).toEqual(ids);
    await expectLongJobRuns();
  };
});

afterAll(async () => {
  await slurm.on('node001', 'scancel --name=kept; scancel --name=long');
  await site.end();
});

const voters = async () => JSON.parse(await slurm.on('server1', 'cat /run/hpcha-slurm/store.json')).votingHosts.length;

// This test is first, because slurmctld writes its accounting cache on its own after five minutes.
it('a cluster that was just deployed fails over while the database refuses every query', async () => {
  const setOnAll = (sql: string) => Promise.all(controllers.map((host) => slurm.on(host, `mariadb -e "${sql}"`)));
  const victim = await slurm.active();
  await setOnAll('SET GLOBAL wsrep_reject_queries=ALL');
  try {
    await slurm.on(victim, 'kill -KILL $(pgrep -x slurmctld)');
    await slurm.active(controllers.filter((host) => host !== victim));
    await expectNothingLost();
  } finally {
    await setOnAll('SET GLOBAL wsrep_reject_queries=NONE');
  }
  await site.calm();
});

it('a standby takes over when the active controller loses power, and the one that returns stays a standby', async () => {
  const victim = await slurm.active();
  await site.lab.poweroff(victim);
  const successor = await slurm.active(controllers.filter((host) => host !== victim));
  await expectNothingLost();
  await site.lab.poweron(victim);
  await site.calm();
  expect(await slurm.active()).toBe(successor);
});

// A frozen controller that wakes can leave this entry behind, but only with rare timing.
it('slurmctld restarts on the same controller if slurmdbd has another one registered, and learns what it missed', async () => {
  const active = await slurm.active();
  const registered = () => slurm.on(active, 'sacctmgr --noheader --parsable2 list cluster format=controlhost');
  const standby = controllers.find((host) => host !== active);
  const address = await slurm.on(active, `getent ahostsv4 ${standby} | awk 'NR == 1 {print $1}'`);
  await slurm.on(active, `mariadb slurm_acct_db -e "UPDATE cluster_table SET control_host = '${address}'"`);
  expect(await registered()).toBe(address);
  await slurm.on(active, 'sacctmgr --immediate add account missed');

  await expect.poll(registered, {timeout: 120_000, interval: 2000}).not.toBe(address);
  await slurm.untilSucceeds('node001', 'scontrol show assoc_mgr flags=assoc | grep -q Account=missed');
  await site.calm();
  expect(await slurm.active()).toBe(active);
  await expectNothingLost();
});

const nodeState = () => slurm.on('node001', 'sinfo --noheader --format=%T');

/** Starts a job that no saved state has as running, and resolves to its ID after the next slurmctld has launched it too. */
async function launchTwice(requeueOption) {
  const victim = await slurm.active();
  const id = await slurm.on(
    'node001',
    `sbatch --parsable --hold ${requeueOption} --mem=10 -o /dev/null -D /tmp --wrap 'echo $$ $PPID >/tmp/pids-$SLURM_JOB_ID; exec sleep 600'`,
  );
  onTestFinished(() => slurm.on('node001', `scancel ${id}`));
  await slurm.untilSaved(id);
  // slurmctld cannot save while a directory has the name of its temporary file.
  await slurm.on(victim, `mkdir ${leasePaths.liveState}/job_state.new && scontrol release ${id}`);
  await slurm.untilSucceeds('node001', `test -s /tmp/pids-${id}`);
  // Only slurmd may remember the job. The successor would abort a step that still runs, and then there is no duplicate.
  await slurm.on('node001', `kill -KILL $(awk '{print $2, $1}' /tmp/pids-${id}) && rm /tmp/pids-${id}`);
  await slurm.on(victim, 'kill -KILL $(pgrep -x slurmctld)');
  const successor = await slurm.active(controllers.filter((host) => host !== victim));
  await expect.poll(nodeState, {timeout: 60_000}).toBe('mixed');

  await slurm.on('node001', `scontrol release ${id}`);
  await slurm.untilSucceeds(
    successor,
    `sed -n '/release hold on JobId=${id} /,$p' /var/log/slurm/slurmctld.log | grep -aq 'node001 state set to DRAIN'`,
  );
  return id;
}

// Seed 26 of the random campaign found this with a job that started 0.3 s before slurmctld was killed.
it('a node that refuses the second launch of a job after a failover is undrained, and runs the job', async () => {
  // With the hold, no job is launched twice.
  site.edit((document) => document.setIn(['slurm', 'wait_for_replication'], false));
  await site.run('setup');
  const id = await launchTwice('--requeue');
  await expect.poll(nodeState, {timeout: 30_000}).toBe('mixed');
  // Slurm delays a requeued job by two minutes.
  await slurm.untilSucceeds('node001', `scontrol update JobId=${id} StartTime=now`);
  await slurm.untilSucceeds('node001', `test -s /tmp/pids-${id}`);
  await site.calm();
  await expectNothingLost();
});

// Seed 61 found this on Debian 11, whose slurmd reports such a job in another way.
it('a node that refuses the second launch of a job with --no-requeue is undrained, and runs other jobs', async () => {
  await launchTwice('--no-requeue');
  await expect.poll(nodeState, {timeout: 30_000}).toBe('mixed');
  expect(await slurm.on('node001', 'srun --immediate=20 --mem=10 -D /tmp hostname')).toBe('node001');
  site.edit((document) => document.deleteIn(['slurm', 'wait_for_replication']));
  await site.run('setup');
  await site.calm();
  await expectNothingLost();
});

it('a voter that lost its etcd data and its replica joins again, and can then run slurmctld', async () => {
  await slurm.on(
    'server3',
    'systemctl stop slurmctld hpcha-slurm-store hpcha-etcd; systemctl stop hpcha-slurm-disks; rm -r /var/lib/hpcha-etcd* /var/lib/hpcha-slurm*',
  );
  await site.run('start --phase 4');
  await expect.poll(voters, {timeout: 20_000}).toBe(3);
  await site.run('takeover-slurm --to server3', 'server3');
  expect(await slurm.active()).toBe('server3');
  await expectNothingLost();
});

it('after all members lost their data, the steps of "Rebuilding etcd" keep the queue', async () => {
  for (const host of controllers) await slurm.on(host, 'systemctl stop hpcha-etcd && rm -r /var/lib/hpcha-etcd/*');
  // A plan is refused while the cluster changes, so wait until the active controller has given up its lease.
  for (const host of controllers)
    await slurm.untilSucceeds(host, `grep -q '"role":"standby"' /run/hpcha-slurm/supervisor.json`);
  const stopped = await site.attempt('start --phase 4');
  expect(stopped.stdout + stopped.stderr).toContain('etcd names no saved state');
  await site.run('restore-slurm-state');
  await site.run('start --phase 4');
  await expectNothingLost();
});

it('with one Slurm controller left the state moves to the volume, and with three it moves back', async () => {
  const setSlurm = (isOn: boolean) =>
    site.edit((document) => {
      for (const index of [1, 2]) document.setIn(['nodes', 'controllers', index, 'services', 'slurm'], isOn);
    });
  setSlurm(false);
  await site.run('start --phase 4');
  expect(await slurm.on('server1', 'scontrol show config')).toMatch(/StateSaveLocation +=.*glusterfs/);
  await expectNothingLost();
  setSlurm(true);
  await site.run('start --phase 4');
  expect(await slurm.on('server1', 'scontrol show config')).toMatch(/StateSaveLocation +=.*hpcha-slurm/);
  await expectNothingLost();
});
