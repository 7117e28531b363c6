// A user who fills the root file system does not take the space of Slurm's state or of etcd.

import {expect, it, onTestFinished} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {leasePaths} from '../../../src/base/core/slurm-lease.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {slurmOn} from '../support/slurm-lease.ts';

const directory = '/var/tmp/slurm-disk-test';

it('Slurm saves new jobs while a user keeps the root file system of the active controller full', async () => {
  const {lab} = await deployedLab();
  const slurm = slurmOn(lab);
  const active = await slurm.active();
  const term = await slurm.term(active);
  const etcdStart = () => slurm.on(active, 'systemctl show --property=InvocationID hpcha-etcd');
  const etcdBefore = await etcdStart();
  const image = `${leasePaths.data}.img`;
  await slurm.on(active, `fstrim ${leasePaths.data} || true`);
  await slurm.untilSucceeds(active, `[ $(($(stat -c '%b * 512 >= %s' ${image}))) = 1 ]`);

  onTestFinished(async () => {
    await slurm.on(active, `systemctl stop slurm-disk-test; rm -rf ${directory}`);
    await slurm.on('node001', 'scancel --name=full-disk');
  });
  const input = programText('lab/chaos-fill.sh');
  expect((await lab.ssh(active, `runuser -u nobody -- sh -s ${directory}`, {input})).exitCode).toBe(0);
  const append = `while sleep 0.1; do head -c 8M /dev/zero >>${directory}/fill-1; done`;
  await slurm.on(active, `systemd-run --collect --unit=slurm-disk-test --uid=nobody sh -c '${append}'`);

  const ids = await slurm.submitHeld('full-disk', 200);
  await slurm.untilSaved(ids.at(-1) ?? '');
  expect(await slurm.queued('full-disk')).toEqual(ids);
  expect([await slurm.active(), await slurm.term(active), await etcdStart()]).toEqual([active, term, etcdBefore]);
});
