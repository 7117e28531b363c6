// A cluster whose Slurm comes from a directory of the site's own packages, which have the names of SchedMD's.

import {rmSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {makeSchedmdPackages} from './support/site-slurm.ts';

let site: OwnLab;
let directory: string;

async function installedSlurm() {
  const {stdout} = await cli(['software', '--json', '--config', site.config]);
  return JSON.parse(stdout).software;
}
const onAllHosts = (version: string) => [
  {kind: 'package', name: 'slurm-smd-client', version, hosts: expect.stringMatching(/^(?=.*server\[1-3\]).*node001/)},
];

beforeAll(async () => {
  site = await ownLab('slurm-packages', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  directory = join(site.lab.paths.dir, 'packages');
  await makeSchedmdPackages(site, '22.05.8-1', directory);
  site.edit((file) => file.setIn(['packages', 'local'], 'packages'));
  await site.run('setup');
});
afterAll(() => site.end());

it("setup installs the site's packages instead of the distribution's", async () => {
  expect(await installedSlurm()).toEqual(onAllHosts('22.05.8-1'));
  expect(await site.on('server1', 'srun hostname')).toBe('node001');
});

it('upgrade installs a newer build while a job keeps running', async () => {
  const job = await site.on('server1', "sbatch --parsable --output=/dev/null --wrap 'sleep 3000'");
  rmSync(directory, {recursive: true});
  await makeSchedmdPackages(site, '22.05.8-2', directory);
  await site.calm();
  await site.run('upgrade');
  expect(await installedSlurm()).toEqual(onAllHosts('22.05.8-2'));
  expect(await site.on('server1', `scontrol show job ${job}`)).toMatch(/JobState=RUNNING[\s\S]*Restarts=0/);
});
