// An older copy of the configuration file changes nothing on a cluster with a busy node, and the job survives.

import {readFileSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {type Document, parseDocument} from 'yaml';
import type {Lab} from '../../../src/lab/handle.ts';
import {cli} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {untilHolds} from '../support/drills.ts';
import {on} from '../support/run-on.ts';

let lab: Lab;
let older: string;
let job: string;
let before: string;

const jobState = () => on(lab, 'server1', `squeue -h -j ${job} -o %T`);
const footprint = () =>
  on(lab, 'server1', 'sha256sum /etc/hosts /etc/slurm/slurm.conf /etc/hpcha/web/secrets/*; gluster volume info');

beforeAll(async () => {
  ({lab} = await deployedLab());
  older = join(lab.paths.dir, 'older.yaml');
  job = await on(
    lab,
    'server1',
    'sbatch --parsable -w node001 -D /mnt/glusterfs -o /dev/null --wrap "while ls .; do sleep 1; done"',
  );
  await untilHolds('the job runs', async () => (await jobState()) === 'RUNNING', 60_000);
  before = await footprint();
});

afterAll(async () => {
  rmSync(older, {force: true});
  await on(lab, 'server1', `scancel ${job}`);
});

async function setupWith(change: (file: Document) => void) {
  const file = parseDocument(readFileSync(lab.config, 'utf8'));
  change(file);
  writeFileSync(older, String(file), {mode: 0o600});
  const result = await cli(['setup', '--yes', '--config', older]);
  expect([await footprint(), await jobState()], result.stdout + result.stderr).toEqual([before, 'RUNNING']);
  return result;
}

it('setup refuses a file that lacks the busy node and has the passwords from before a rotation', async () => {
  const {exitCode, stderr} = await setupWith((file) => {
    file.setIn(
      ['nodes', 'compute_nodes'],
      [{hostname: 'server3', ip_address: file.getIn(['nodes', 'controllers', 2, 'ip_address']), cpus: 1, memory: 100}],
    );
    for (const name of ['DB_ROOT_PASSWORD', 'JWT_SECRET']) file.setIn(['environment', name], 'before-the-rotation');
  });
  expect(exitCode, stderr).toBe(77);
  expect(stderr).toMatch(/The cluster has node001, .*node remove/);
  expect(stderr).toMatch(/another value of database\.password than .*rotate database/);
  expect(stderr).toMatch(/another value of web\.jwt_secret than .*rotate web/);
});

it('setup states the loss of the partition in which the job runs, and stops before its first change', async () => {
  const {exitCode, stdout, stderr} = await setupWith((file) => {
    file.setIn(['slurm', 'partitions'], [{name: 'earlier', default: true}]);
    file.setIn(['network', 'trusted'], [`${String(file.getIn(['network', 'vip'])).replace(/\d+$/, '250')}`]);
  });
  expect(stderr).toMatch(/what may be lost: The file lacks or disables .*slurm\.partitions\[normal\]/);
  expect(stdout, stderr).toContain('Slurm would kill the jobs in these partitions');
  expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/\b0 changed/)]);
});
