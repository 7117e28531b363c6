// The Slurm lease on real controllers: switchover, failover, fencing on the compute node, and a damaged state.

import {afterAll, beforeAll, expect, it} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {acted} from '../support/acts.ts';
import {statusOf, untilCalm} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {controllers, slurmOn} from '../support/slurm-lease.ts';

const name = 'hpcha-lease';
const tool = '/usr/local/lib/hpcha/hpcha-tui slurm-ha';
let lab: Lab;
let slurm: ReturnType<typeof slurmOn>;
let expectLongJobRuns: () => Promise<void>;

beforeAll(async () => {
  ({lab} = await deployedLab());
  slurm = slurmOn(lab);
  expectLongJobRuns = await slurm.startLongJob(`${name}-long`);
});

afterAll(async () => {
  await slurm.on('server1', `${tool} switchover server1`);
  await slurm.active();
  await slurm.on('node001', `scancel --name=${name}; scancel --name=${name}-long`);
});

const finding = async (code: string) => (await statusOf(lab.config)).status.findings.find((each) => each.code === code);

it('a restart of the active controller keeps the jobs of the last second, skips no block of IDs, and leaves it a standby', async () => {
  const before = await slurm.active();
  const ids = await slurm.submitHeld(name, 5);
  await slurm.on(before, 'systemctl restart slurmctld');
  expect(await slurm.active()).not.toBe(before);
  expect(await slurm.queued(name)).toEqual(ids);
  // The user checks take a few IDs.
  expect(Number(await slurm.submitHeld(name, 1)) - Number(ids.at(-1))).toSatisfy((step) => step > 0 && step < 100);
  await slurm.expectRuns(ids.at(-1));
});

it('a crash immediately after a submission and a cancellation loses neither, and reports no lost job', async () => {
  const before = await slurm.active();
  const [cancelled] = await slurm.submitHeld(name, 1);
  const submit = `sbatch --parsable --hold --job-name=${name} --output=/dev/null --wrap true`;
  const crash = `pid=$(pgrep -o -x slurmctld) && ${submit} && ${submit} && scancel ${cancelled} && kill -KILL $pid`;
  const ids = (await slurm.on(before, crash)).split('\n');
  await slurm.active(controllers.filter((host) => host !== before));
  const queued = await slurm.queued(name);
  expect(queued).toEqual(expect.arrayContaining(ids));
  expect(queued).not.toContain(cancelled);
  expect(await finding('SlurmJobsUnprotected')).toBeUndefined();
  expect(await finding('SlurmJobsNotSaved')).toBeUndefined();
  expect(Number((await slurm.submitHeld(name, 1))[0])).toBeGreaterThan(Number(ids.at(-1)));
  await expectLongJobRuns();
});

it('slurmctld starts while slurmdbd responds and its database refuses every query, and registers later', async () => {
  const setOnAll = (sql: string) => Promise.all(controllers.map((host) => slurm.on(host, `mariadb -e "${sql}"`)));
  const before = await slurm.active();
  const to = controllers.find((host) => host !== before);
  await setOnAll('SET GLOBAL wsrep_reject_queries=ALL');
  try {
    await slurm.on(before, `${tool} switchover ${to}`);
    expect(await slurm.active()).toBe(to);
    await slurm.submitHeld(name, 1);
  } finally {
    await setOnAll('SET GLOBAL wsrep_reject_queries=NONE');
  }
  await slurm.untilSucceeds(
    to,
    `sacctmgr -nP show cluster format=ControlHost | grep -qxF "$(getent ahostsv4 ${to} | awk '{print $1; exit}')"`,
  );
});

it('a job that waited for slurmdbd when slurmctld crashed can be released, and is accounted', async () => {
  const signalSlurmdbd = (signal: string) =>
    Promise.all(
      controllers.map((host) =>
        slurm.on(host, `! systemctl is-active -q slurmdbd || systemctl kill --signal=${signal} slurmdbd`),
      ),
    );
  const before = await slurm.active();
  // slurmctld makes one request at a time, so no earlier job may still be waiting.
  await slurm.untilSucceeds(before, `sacct -nX -j ${(await slurm.submitHeld(name, 1))[0]} | grep -q PENDING`);
  await signalSlurmdbd('STOP');
  let id: string | undefined;
  try {
    [id] = await slurm.submitHeld(name, 1);
    await slurm.untilSucceeds(
      before,
      `scontrol update job=${id} partition=absent 2>&1 | grep -q 'DB index is being set'`,
    );
    await slurm.untilSaved((await slurm.submitHeld(name, 1))[0]);
    await slurm.on(before, 'kill -KILL $(pgrep -x slurmctld)');
  } finally {
    await signalSlurmdbd('CONT');
  }
  const after = await slurm.active(controllers.filter((host) => host !== before));
  await slurm.untilSucceeds(after, `scontrol update job=${id} comment=y`);
  await slurm.expectRuns(id);
  await slurm.untilSucceeds(after, `sacct -nX -j ${id} -o state | grep -q COMPLETED`);
});

it('a compute node drops connections that carry a lower term, and no others', async () => {
  const active = await slurm.active();
  const standby = controllers.find((host) => host !== active);
  const term = await slurm.term(active);
  const connects = (token: number) => slurm.passesFence(standby, token);
  expect([await connects(term - 1), await connects(1), await connects(term), await connects(0)]).toEqual([
    false,
    false,
    true,
    true,
  ]);
});

it('a state that is damaged everywhere keeps Slurm down until restore-slurm-state, which reports what it dropped', async () => {
  const [kept] = await slurm.submitHeld(name, 1);
  await slurm.untilSaved(kept);
  const generation = JSON.parse(await slurm.on('server1', 'cat /run/hpcha-slurm/store.json')).head.name;
  const recorded = () => slurm.on('server1', 'ls /var/lib/hpcha-slurm/generations');
  await expect.poll(recorded, {timeout: 10_000}).toContain(generation);
  const [dropped] = await slurm.submitHeld(name, 1);
  // Two generations then have this job: this save and the final one.
  await slurm.untilSaved(dropped);
  const active = await slurm.active();
  for (const host of controllers.toSorted((a, b) => Number(a === active) - Number(b === active)))
    await slurm.on(host, 'systemctl stop slurmctld');
  const {statePack} = JSON.parse(await slurm.on(active, 'cat $(ls -t /var/lib/hpcha-slurm/tails/*.json | head -n 1)'));
  for (const host of controllers) {
    const pack = `/var/lib/hpcha-slurm/packs/${statePack}`;
    await expect.poll(async () => (await lab.ssh(host, `test -e ${pack}`)).exitCode, {timeout: 10_000}).toBe(0);
  }
  const printGenerations = `cd /var/lib/hpcha-slurm; for f in generations/*.json tails/*.json; do tr -d '\\n' <$f; echo; done`;
  const printed = await Promise.all(controllers.map((host) => slurm.on(host, printGenerations)));
  const packsWithJob = printed
    .flatMap((lines) => lines.split('\n').filter(Boolean))
    .map((line) => JSON.parse(line))
    .filter(({nextJobId}) => nextJobId > Number(dropped))
    .map((each) => each.statePack);
  for (const host of controllers)
    await slurm.on(
      host,
      `cd /var/lib/hpcha-slurm/packs; echo damaged | tee ${[...new Set([statePack, ...packsWithJob])].join(' ')}`,
    );
  for (const host of controllers) await slurm.on(host, 'systemctl start slurmctld');
  await expect.poll(async () => (await finding('SlurmStateDamaged'))?.level, {timeout: 60_000}).toBe('critical');

  await acted(lab.config, lab.name, 'restore-slurm-state');
  expect((await slurm.queued(name)).filter((id) => [kept, dropped].includes(id))).toEqual([kept]);
  await expect
    .poll(async () => (await finding('SlurmQueueShrank'))?.what, {timeout: 20_000})
    .toContain(`${dropped} (root)`);
  await expectLongJobRuns();
  await acted(lab.config, lab.name, 'acknowledge-lost-jobs');
  expect((await untilCalm(lab.config)).findings.map(({code}) => code)).not.toContain('SlurmJobsNotSaved');
});
