// A user who is taken out of a Slurm account in the configuration.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {slurmAccess} from '../../src/actions/people/slurm-access.ts';
import {slurmPhase} from '../../src/actions/slurm/deploy.ts';
import {revokeAssociationSteps, revokedAssociationNotes} from '../../src/actions/slurm/revoked-associations.ts';
import {programText} from '../../src/assets.ts';
import {associationRecordPath, recordedAssociations} from '../../src/base/core/slurm-associations.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {configOf} from './support/cluster.ts';
import {surveyed} from './support/surveyed.ts';

it('leaves only the account that setup added and the file no longer gives', () => {
  const config = configOf(3, {
    users: [{name: 'kim', account: 'Physics'}],
    slurm: {db_password: 'p', accounts: {biology: {users: ['lee']}}},
  });
  const slurmAssociations = [
    {user: 'kim', account: 'physics'},
    {user: 'kim', account: 'biology'},
    {user: 'lee', account: 'biology'},
  ];
  const snapshot = surveyed(config, {}, {server2: {slurmAssociations}});
  const steps = revokeAssociationSteps('slurm-limits', snapshot, config);
  expect(steps.map(({on, operation}) => [on, ...operation.argv.slice(-2)])).toEqual([['server2', 'kim', 'biology']]);
  expect(slurmPhase.plan(snapshot, config).steps).toContainEqual(
    expect.objectContaining({operation: steps[0].operation}),
  );
  expect(revokedAssociationNotes(snapshot, config)).toMatchObject([
    {code: 'UsersLeaveSlurmAccount', params: {account: 'biology', users: 'kim'}},
  ]);
});

it('is recorded on every controller, so that any of them can remove the user later', () => {
  const config = configOf(3, {users: [{name: 'kim', account: 'physics'}]});
  const steps = slurmAccess(surveyed(config), config).steps.filter(({stage}) => stage === 'slurm-records');
  expect(steps.map(({on}) => on)).toEqual(['server1', 'server2', 'server3']);

  const [, , program, , , directory, ...names] = steps[0].operation.argv;
  const host = scratchHost({}, {'/records/user.lee.account=biology': 'settings'});
  const run = (mode: string) => host.run(program, mode, 'records', ...names, 'user.lee.account=biology').status;
  expect([run('check'), run('record'), run('check')]).toEqual([1, 0, 0]);
  expect(recordedAssociations(names.map((name) => `${directory}/${name}`))).toEqual([
    {user: 'kim', account: 'physics'},
  ]);
  expect([host.read(`records/${names[0]}`), host.read('records/user.lee.account=biology')]).toEqual(['', 'settings']);
});

it('is removed by one controller, after which the others delete their records one at a time', () => {
  const config = configOf(3);
  const slurmAssociations = [{user: 'kim', account: 'biology'}];
  const snapshot = surveyed(config, {}, {server2: {slurmAssociations}, server3: {slurmAssociations}});
  const {stages, steps} = slurmAccess(snapshot, config);
  expect(steps.map(({stage, on}) => `${stage} ${on}`)).toEqual(['slurm-revoke server2', 'slurm-records server3']);
  expect(stages.at(-1)?.mode).toBe('rolling');
});

it('finds any user and account in the names of the records', () => {
  const name = fc.stringMatching(/^[a-z_][a-z0-9_.-]{0,12}$/);
  const property = fc.property(fc.array(fc.record({user: name, account: name})), (written) => {
    expect(recordedAssociations(['/dev/null', ...written.map(associationRecordPath)])).toEqual(written);
  });
  fc.assert(property, {seed: 1});
});

it.each([
  [
    'its default account',
    '',
    'a|a\na|b',
    ['modify user where name=kim set DefaultAccount=b', 'delete user name=kim account=a'],
  ],
  ['another account', 'lee', 'b|a\nb|b', ['delete user name=kim account=a']],
  ['an account in which it has a job', 'kim', 'a|a', []],
  ['an account that it has already left', '', 'b|b', []],
])('the program handles a user and %s', (_case, submitter, shown, calls) => {
  const host = scratchHost(
    {squeue: `echo ${submitter}`, sacctmgr: `if [ $1 = -i ]; then echo "\${*:2}" >>calls; else echo '${shown}'; fi`},
    {record: '', calls: ''},
  );
  const run = (mode: string) =>
    host.run(programText('slurm/revoke-association.sh'), mode, '', 'record', 'kim', 'a').status;
  expect([run('remove'), run('check')]).toEqual([0, 0]);
  expect(host.read('calls').split('\n').slice(0, -1)).toEqual(calls);
  expect(host.run('test -e record').status === 0).toBe(submitter === 'kim');
});
