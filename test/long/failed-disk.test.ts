// The active controller stays on the network while its disk fails. Slurm fails over, and a power cycle repairs the rest.

import {expect, it, onTestFinished} from 'vitest';
import {controlDisk} from '../../src/lab/control-disk.ts';
import {hostPaths} from '../../src/lab/naming.ts';
import {statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

async function failOverAfter(verb: 'freeze' | 'shutdown') {
  const {lab} = await deployedLab();
  const slurm = slurmOn(lab);
  const expectLongJobRuns = await slurm.startLongJob('disk');
  const [id] = await slurm.submitHeld('disk', 1);
  await slurm.untilSaved(id);
  const victim = await slurm.active();
  const {index, machines} = await lab.state();
  const host = machines.find(({name}) => name === victim);
  await controlDisk(verb, host, hostPaths(lab.paths, index, victim));
  onTestFinished(async () => {
    await lab.poweroff(victim);
    await lab.poweron(victim);
    await slurm.on('node001', 'scancel --name=disk');
    await untilCalm(lab.config, 300_000);
  }, 480_000);

  await slurm.active(controllers.filter((each) => each !== victim));
  await slurm.untilSucceeds('node001', `scontrol update JobId=${id} Comment=survived`);
  await slurm.expectRuns(id);
  await expectLongJobRuns();
  return {victim, status: (await statusOf(lab.config)).status};
}

it('if writes hang, jobs run again and status names the disk', async () => {
  const {victim, status} = await failOverAfter('freeze');
  expect(status.findings).toContainEqual(expect.objectContaining({code: 'SlurmDiskHung', where: victim}));
});

it('if the disk returns I/O errors, jobs run again and status reports that controller', async () => {
  const {victim, status} = await failOverAfter('shutdown');
  expect(status.findings.filter(({level}) => level !== 'info').map(({where}) => where)).toContain(victim);
});
