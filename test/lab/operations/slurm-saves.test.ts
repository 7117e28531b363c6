// Job directories for which slurmctld schedules no save do not disturb the lease.

import {setTimeout} from 'node:timers/promises';
import {expect, it, onTestFinished} from 'vitest';
import {leasePaths} from '../../../src/base/core/slurm-lease.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {slurmOn} from '../support/slurm-lease.ts';

it('a rejected sbatch and a directory that belongs to no job cause neither a save problem nor a failover', async () => {
  const {lab} = await deployedLab();
  const slurm = slurmOn(lab);
  const active = await slurm.active();
  const term = await slurm.term(active);
  const rejected = await lab.ssh('node001', 'sbatch --mem=999G --output=/dev/null --wrap=true');
  expect(rejected.stderr).toContain('Batch job submission failed');
  // The test job of the user checks causes a save every minute, but none of those reaches this ID.
  const {head} = JSON.parse(await slurm.on(active, `cat ${leasePaths.storeStatus}`));
  const strayId = head.nextJobId + 5000;
  const stray = `${leasePaths.liveState}/hash.${strayId % 10}/job.${strayId}`;
  await slurm.on(active, `runuser -u slurm -- mkdir -p ${stray}`);
  onTestFinished(() => slurm.on(active, `rm -rf ${stray}`));

  // A late save is reported after 20 s, and ends the term after 90 s.
  for (const end = Date.now() + 105_000; Date.now() < end; await setTimeout(2000)) {
    const status = JSON.parse(await slurm.on(active, `cat ${leasePaths.supervisorStatus}`));
    expect(status).toMatchObject({role: 'active', problem: null});
  }
  expect(await slurm.term(active)).toBe(term);
});
