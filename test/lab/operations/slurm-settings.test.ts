// Slurm's own programs reject a site's mistakes before any file is written, and QOS survive an export and an import.

import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {beforeAll, expect, it, onTestFinished} from 'vitest';
import {programText} from '../../../src/assets.ts';
import type {Lab} from '../../../src/lab/handle.ts';
import {cli} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {on} from '../support/run-on.ts';

let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
});

it.each([
  ['job_submit: broken.lua', /job_submit\.lua:\d+: 'end' expected/],
  ['cgroup: {ConstrainCore: "yes"}, process_tracking: cgroup', /unrecognized key: ConstrainCore/],
  ['lines: ["PartitionName=gpu Nodes=gpu01"]', /Invalid node names in partition gpu/],
])('start --phase 4 with %s fails with the error of slurmctld, and changes no file', async (setting, error) => {
  const config = join(lab.paths.dir, 'mistake.yaml');
  writeFileSync(join(lab.paths.dir, 'broken.lua'), 'function slurm_job_submit() return slurm.SUCCESS\n');
  writeFileSync(config, `${readFileSync(lab.config, 'utf8')}\nslurm: {${setting}}\n`, {mode: 0o600});
  const files = () =>
    Promise.all(
      ['server1', 'node001'].map((host) => on(lab, host, 'sha256sum /etc/slurm/*.*f /etc/slurm/*.lua; true')),
    );
  const before = await files();
  const {exitCode, stdout} = await cli(['start', '--phase', '4', '--yes', '--config', config], {timeoutMs: 300_000});
  expect([exitCode, stdout]).toEqual([1, expect.stringMatching(error)]);
  expect(await files()).toEqual(before);
});

it('a job that requests no memory gets its share of the node', async () => {
  const [memory, cpus] = (await on(lab, 'server1', "sinfo -h -o '%m %c'")).split(' ').map(Number);
  const job = await on(lab, 'server1', `srun -n 1 sh -c 'scontrol show job $SLURM_JOB_ID'`);
  expect(job).toContain(`MinMemoryCPU=${Math.floor(memory / cpus)}M`);
});

it('every setting of a QOS survives the export and import of --empty-queue, and a difference is reported', async () => {
  const accounting = (verb: string) =>
    lab.ssh('server2', `sh -s ${verb} /var/tmp/qos ${lab.name} /none`, {input: programText('upgrade/accounting.sh')});
  onTestFinished(async () => void (await on(lab, 'server2', 'sacctmgr -i delete qos kept; rm -r /var/tmp/qos')));
  const settings = {
    GraceTime: '90061',
    PreemptExemptTime: '00:10:00',
    MaxJobsAccruePU: '2',
    UsageThreshold: '0.25',
    MinPrioThresh: '7',
  };
  const show = () => on(lab, 'server2', `sacctmgr -nP show qos kept format=${Object.keys(settings).join()}`);
  await on(
    lab,
    'server2',
    `sacctmgr -i add qos kept ${Object.entries(settings)
      .map((each) => each.join('='))
      .join(' ')}`,
  );
  expect((await accounting('export')).exitCode).toBe(0);
  await on(lab, 'server2', 'sacctmgr -i delete qos kept; sacctmgr -i add qos kept');
  expect(await accounting('compare')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('kept|GraceTime=90061'),
  });
  expect(await accounting('import')).toMatchObject({exitCode: 0});
  expect(await show()).toBe('1-01:01:01|00:10:00|2|0.250000|7');
  expect(await accounting('compare')).toMatchObject({exitCode: 0, stderr: ''});
});
