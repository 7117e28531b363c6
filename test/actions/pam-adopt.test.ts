// Plans with `slurm.pam_adopt`. test/long/pam-adopt.test.ts uses the real module.

import {expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {bareSnapshot, codesOf, configOf, planOf, withLoginNode} from './support/cluster.ts';

const slurmPhase = (config) =>
  plannerOf('phases').plan({snapshot: bareSnapshot(config), config, input: {from: 4, to: 4}, overrides: []});
const adopting = (process_tracking) => ({slurm: {db_password: 'p', pam_adopt: true, process_tracking}});

it('is refused without cgroups, because the module would reject every user', () => {
  expect(codesOf(slurmPhase(configOf(3, adopting('linuxproc'))))).toEqual(['SlurmPamNeedsCgroups@cluster']);
});

it('restricts the compute nodes, but neither the controllers nor the login nodes', () => {
  const {steps} = planOf(slurmPhase(withLoginNode(adopting('cgroup'))));
  const changes = steps
    .filter(({stage}) => stage === 'slurm-pam')
    .map(({on, operation}) => `${on} ${operation.argv[5]}`);
  expect(changes).toEqual(['node001 on', 'login1 off']);
});
