// The `software` section and `slurm.prefix` give users the same commands on every host.

import {existsSync, readdirSync, realpathSync} from 'node:fs';
import {expect, it} from 'vitest';
import {preparePhase} from '../../../src/actions/host/deploy.ts';
import {programText} from '../../../src/assets.ts';
import {checkSoftware} from '../../../src/engine/config/software.ts';
import {scratchHost} from '../../support/scratch-host.ts';
import {bareSnapshot, configOf, withLoginNode} from '../support/cluster.ts';
import {fileOn, partOf} from '../support/parts.ts';

const config = withLoginNode({software: {packages: ['python3-numpy'], modules: true, mpi: true}});
const {steps} = partOf(preparePhase.plan(bareSnapshot(config), config));

it.each(['server1', 'server3', 'login1', 'node001'])('%s gets the packages and the modules', (host) => {
  const names = steps.flatMap(({on, operation}) =>
    on === host && operation.kind === 'package' ? operation.names : [],
  );
  expect(names).toEqual(expect.arrayContaining(['python3-numpy', 'lmod', 'openmpi-bin', 'libpmix-dev']));
  expect(fileOn(steps, host, '/etc/profile.d/hpcha-modules.sh')).toContain('/mnt/glusterfs/software/modules');
});

it('restarts slurmd on the compute nodes only, so that it finds PMIx', () => {
  const marked = steps.filter(({operation}) => operation.kind === 'file' && operation.marks?.includes('slurmd'));
  expect(marked.map(({on}) => on)).toEqual(['node001']);
});

it.each([
  [{software: {modules: '/opt/modules'}}, 'software.modules'],
  [{software: {modules: '/mnt/glusterfs/a:b'}}, 'software.modules'],
  [{slurm: {db_password: 'p', job_directory: '/mnt/glusterfs/tmp'}}, 'slurm.job_directory'],
  [{software: {modules: '/mnt/glusterfs/apps'}, slurm: {db_password: 'p', job_directory: '/scratch'}}, ''],
])('for %j, the faulty key is "%s"', (sections, key) => {
  const keys: string[] = [];
  checkSoftware(configOf(3, sections), (_level, path) => keys.push(path.join('.')));
  expect(keys.join()).toBe(key);
});

it('a shell without a terminal reads the profile, and the file is restored afterwards', () => {
  const original = '[ -z "$PS1" ] && return\necho interactive\n';
  const host = scratchHost({}, {'/etc/bash.bashrc': original, '/etc/profile.d/hpcha-modules.sh': 'echo modules'});
  const run = (name: string, ...args: string[]) => host.run(programText(`software/${name}.sh`), ...args).status;
  const profile = `${host.root}/etc/profile.d/hpcha-modules.sh`;
  expect(['check', 'apply', 'check'].map((mode) => run('bashrc', mode, profile))).toEqual([1, 0, 0]);
  expect(host.run('unset PS1; . /etc/bash.bashrc').stdout).toBe('modules\n');
  expect(['check', 'apply', 'check'].map((mode) => run('remove', mode, 'modules'))).toEqual([1, 0, 0]);
  expect([host.read('/etc/bash.bashrc'), existsSync(profile)]).toEqual([original, false]);
});

it("links the commands of slurm.prefix, follows a new prefix, and keeps the site's own wrapper", () => {
  const host = scratchHost({}, {'/usr/local/bin/srun': 'wrapper', '/old/bin/sbatch': '', '/new/bin/sbatch': ''});
  const bin = `${host.root}/usr/local/bin`;
  const run = (name: string, ...args: string[]) =>
    host.run(programText(`software/${name}.sh`).replaceAll('/usr/local/', `${host.root}$&`), ...args).status;
  for (const prefix of [`${host.root}/old`, `${host.root}/new`]) {
    expect(['check', 'apply', 'check'].map((mode) => run('slurm-commands', mode, prefix))).toEqual([1, 0, 0]);
    expect(realpathSync(`${bin}/sbatch`)).toBe(`${prefix}/bin/sbatch`);
  }
  expect(['check', 'apply', 'check'].map((mode) => run('remove', mode, 'slurm-commands'))).toEqual([1, 0, 0]);
  expect([readdirSync(bin), host.read('/usr/local/bin/srun')]).toEqual([['srun'], 'wrapper']);
});
