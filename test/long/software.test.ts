// Users find the same modules and MPI where they log in and where their jobs run, and each job has its own directory.

import {join} from 'node:path';
import {execa} from 'execa';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {softwarePackages} from '../../src/base/core/software.ts';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {offerPackages} from './support/offer-packages.ts';

const tree = '/mnt/glusterfs/software/modules';
const hasMicromamba = (await execa('micromamba', ['--version'], {reject: false})).exitCode === 0;
let site: OwnLab;

const asUser = (command: string) => site.on('server1', 'runuser -l solver', command);
/** The job gets as little of an environment as one from the portal. */
const batchOutput = (options: string, script: string) =>
  asUser(`cat >job <<'END'
#!/bin/bash
${script}
END
env -i PATH=/usr/bin:/bin sbatch --quiet --wait --time=2 --output=job.out ${options} job; cat job.out`);

beforeAll(async () => {
  site = await ownLab('software', '--controllers', '1', '--compute', '2', '--traits', 'quick');
  if (process.env['HPCHA_TEST_LAB'] === undefined)
    await offerPackages(site.lab, ['server1', 'node001', 'node002'], Object.values(softwarePackages).flat());
  if (hasMicromamba)
    await execa('sh', [
      join(import.meta.dirname, 'support/apptainer-package.sh'),
      join(site.lab.paths.dir, 'packages'),
    ]);
  site.edit((file) => {
    file.set('software', {modules: true, mpi: true, packages: hasMicromamba ? ['apptainer'] : []});
    if (hasMicromamba) file.setIn(['packages', 'local'], 'packages');
    file.set('users', [{name: 'solver', uid: 2071}]);
  });
  await site.run('start --end-phase 4');
  await site.on('server1', `mkdir -p ${tree}/demo && cat >${tree}/demo/1.0.lua`, 'setenv("DEMO", "loaded")\n');
});
afterAll(() => site.end());

it('loads a module in a login shell, in ssh HOST COMMAND and in a job', async () => {
  const load = 'module load demo/1.0 && echo $DEMO';
  expect(await Promise.all([asUser(load), site.on('server1', load), batchOutput('', load)])).toEqual(
    Array(3).fill('loaded'),
  );
});

it('runs a program that was compiled at the login with srun --mpi=pmix and with mpirun on two nodes', async () => {
  await asUser(`mpicc -o sum -x c - <<'END'
#include <mpi.h>
#include <stdio.h>
int main(void) {
  int one = 1, sum;
  MPI_Init(NULL, NULL);
  MPI_Allreduce(&one, &sum, 1, MPI_INT, MPI_SUM, MPI_COMM_WORLD);
  printf("%d ranks\\n", sum);
  return MPI_Finalize();
}
END`);
  const fourLines = Array(4).fill('2 ranks').join('\n');
  expect(await batchOutput('--nodes=2 --ntasks=2', 'srun --mpi=pmix ./sum; mpirun --bind-to none ./sum')).toBe(
    fourLines,
  );
  expect(await asUser('srun --nodes=2 --mpi=pmix ./sum')).toBe('2 ranks\n2 ranks');
});

it('gives a job a private directory on each of its nodes, and removes it afterwards', async () => {
  const output = await batchOutput('--nodes=2', `srun sh -c 'touch "$TMPDIR/file" && stat -c "%U %a %n" "$TMPDIR"'`);
  expect(output).toMatch(/^(solver 700 (\/var)?\/tmp\/hpcha-jobs\/\d+)\n\1$/);
  const left = (node: string) => site.on(node, `test ! -e ${output.split(' ').at(-1)} || echo left`);
  await expect.poll(() => Promise.all(['node001', 'node002'].map(left)), {timeout: 30_000}).toEqual(['', '']);
});

it.runIf(hasMicromamba)("runs an image with Apptainer from the site's own package", async () => {
  const script = `mkdir -p "$TMPDIR/root/etc" && cd "$TMPDIR" && echo image >root/etc/origin
cp -L --parents /bin/sh /bin/cat $(ldd /bin/cat | grep -o '/[^ ]*') root
apptainer --silent build --mksquashfs-args '-mem 64M' image.sif root >/dev/null && apptainer --silent exec image.sif cat /etc/origin`;
  expect(await batchOutput('--mem=0', script)).toBe('image');
});

it('lists the packages of all hosts and the module', async () => {
  const {exitCode, stdout, stderr} = await cli(['software', '--json', '--config', site.config]);
  expect(exitCode, stderr).toBe(0);
  expect(JSON.parse(stdout).software).toEqual(
    expect.arrayContaining([
      {kind: 'package', name: 'lmod', version: expect.any(String), hosts: expect.stringContaining('node[001-002]')},
      {kind: 'module', name: 'demo', version: '1.0', hosts: null},
    ]),
  );
});

it('logs in while the volume does not respond', async () => {
  const clients = await site.on('node002', 'pgrep -x glusterfs');
  const signal = (name: string) => site.on('node002', `kill -${name} ${clients.replaceAll('\n', ' ')}`);
  await signal('STOP');
  try {
    expect(await site.on('node002', "timeout -s KILL 10 env -i bash -lc 'type -t module'")).toBe('function');
  } finally {
    await signal('CONT');
  }
});
