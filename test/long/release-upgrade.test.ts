// `setup` gives a cluster of the last release the current defaults, while a job runs and every store is written to.

import {expect, it, onTestFinished} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {ownLab, startLoad} from '../lab/support/own-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';
import {deployWith} from './support/earlier-program.ts';

const release = 'ed240231';
const directory = '/mnt/glusterfs/upgrade-job';

/** Appends without fsync, and depends on a file that is open and deleted, which a new mount would break. */
const job = `#!/bin/bash
set -e
exec 3>scratch 4<scratch
rm scratch
echo kept >&3
count=0
until [ -e stop ]; do echo $((count += 1)) >>lines; sleep 0.2; done
echo "$(cat <&4) $count" >result
`;

it('setup upgrades a cluster of the last release, and loses neither a job nor a write', async () => {
  const site = await ownLab('hpcharelease', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  onTestFinished(site.end);
  if (site.isNew) await deployWith(release, site);
  const codes = (await statusOf(site.config)).status.findings.map(({code}) => code);
  expect(codes).toContain('PortGuardMissing');

  const slurm = slurmOn(site.lab);
  const held = await slurm.submitHeld('queued', 50);
  await site.on('node001', `install -d -o operator1 ${directory}`);
  await site.on('node001', `runuser -u operator1 -- sbatch --no-requeue --chdir ${directory}`, job);
  await expect.poll(() => site.on('node001', `ls ${directory}`), {timeout: 60_000}).toContain('lines');
  const load = await startLoad(site, controllers);

  await site.run('setup');
  await load.serves();
  await load.end('server1');
  await site.on('node001', `touch ${directory}/stop`);
  await expect.poll(() => site.on('server2', `cat ${directory}/result`), {timeout: 30_000}).toMatch(/^kept \d+$/);
  await site.on('server3', `cd ${directory}; seq "$(cut -d' ' -f2 result)" | cmp - lines`);
  expect(await slurm.queued('queued')).toEqual(held);

  const connect = (port) => `runuser -u operator1 -- timeout 2 bash -c ': <>/dev/tcp/server1/${port}'`;
  const brickPort = /:(\d+) /.exec(await site.on('server1', 'ss -Hltnp | grep glusterfsd'))[1];
  for (const port of [24007, brickPort, 4567]) await site.on('node001', `! ${connect(port)}`);
  // A mount of the earlier version uses an unprivileged port, and must still be able to connect again.
  await site.on('node001', `ss -K dst server1 dport = :${brickPort}`);
  const connections = `ss -Htn state established dst server1 dport = :${brickPort}`;
  await expect.poll(() => site.on('node001', connections), {timeout: 30_000}).not.toBe('');

  expect(await site.run('setup')).toMatch(/\b0 changed/);
  await site.calm();
});
