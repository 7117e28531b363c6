// A cluster that an earlier version deployed is upgraded by setup, with its queue and a running job.

import {expect, it, onTestFinished} from 'vitest';
import {ownLab} from '../lab/support/own-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';
import {deployWith} from './support/earlier-program.ts';

it.each(['8ad6551', '7729b70'])('setup moves a cluster of %s to the Slurm lease and loses no job', async (commit) => {
  const site = await ownLab('hpchamigrate', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  onTestFinished(site.end);
  // Those versions cannot deploy where /run is noexec: nginx then starts with its package's defaults, and setup fails.
  const remountRun = (option: string) =>
    Promise.all([...controllers, 'node001'].map((host) => site.on(host, `mount -o remount,bind,${option} /run`)));
  await remountRun('exec');
  await deployWith(commit, site);
  await remountRun('noexec');
  const slurm = slurmOn(site.lab);
  const expectLongJobRuns = await slurm.startLongJob('long');
  const ids = await slurm.submitHeld('queued', 1000);

  await site.run('setup');
  expect(await slurm.queued('queued')).toEqual(ids);
  await expectLongJobRuns();
  for (const id of [ids[0], ids.at(-1)]) await slurm.expectRuns(id);
  const daemons = await Promise.all(controllers.map((host) => slurm.on(host, 'pgrep -cx slurmctld || true')));
  expect(daemons.toSorted()).toEqual(['0', '0', '1']);
  expect(await site.run('setup')).toMatch(/\b0 changed/);
  await site.calm();
});
