// The programs that lock accounts and keep Slurm's users, with stand-ins for the commands that they call.

import {expect, it} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {scratchHost} from '../../support/scratch-host.ts';

const calls = (host): readonly string[] => host.read('calls').split('\n').slice(0, -1);

it.each([
  ['disabled', '!', '', ['chage --expiredate 2 kim']],
  ['disabled', '!', '99999', ['chage --expiredate 2 kim']],
  ['removed', '$y$hash', '2', ['usermod --password ! kim']],
  ['active', '!', '2', ['chage --expiredate -1 kim']],
  ['active', '!', '1', []],
  ['disabled', '!', '1', []],
])('an account that is %s, with the password %s and the expiry %j, needs %j', (state, hash, expires, wanted) => {
  const record = 'echo "${0##*/} $*" >>calls';
  const host = scratchHost(
    {chage: record, usermod: record},
    {calls: '', '/etc/shadow': `kim:${hash}:1:0:9:7::${expires}:\n`},
  );
  const run = (mode: string) => host.run(programText('people/lock.sh'), mode, `kim:${state}`, 'park:disabled').status;
  expect([run('check'), calls(host)]).toEqual([wanted.length === 0 ? 0 : 1, []]);
  expect([run('apply'), calls(host)]).toEqual([0, wanted]);
});

it.each([
  ['has none', 'none', '', 'lee|a|a', ['add user name=kim account=f']],
  ['has none while associations are enforced', 'associations,limits', '', '', []],
  ['has one that was made by hand', 'none', '', 'kim|a|a', []],
  ['has only the fallback', 'none', '', 'kim|f|f', []],
  [
    'has only the fallback while associations are enforced',
    'associations',
    '',
    'kim|f|f',
    ['delete user name=kim account=f'],
  ],
  ['has got another one', 'none', '', 'kim|f|a\nkim|a|a', ['delete user name=kim account=f']],
  [
    'has got another one, and has jobs',
    'none',
    'kim',
    'kim|f|f\nkim|a|f',
    ['modify user where name=kim set DefaultAccount=a'],
  ],
  ['is beside a removed one', 'none', '', 'kim|a|a\ngone|f|f', ['delete user name=gone']],
])('the associations of a user who %s', (_case, enforce, submitter, shown, wanted) => {
  const host = scratchHost(
    {
      scontrol: `echo 'AccountingStorageEnforce = ${enforce}'`,
      squeue: `echo ${submitter}`,
      sacctmgr: `case $1$3 in -i*) echo "\${*:2}" >>calls ;; *user) echo '${shown}' ;; *) echo f ;; esac`,
    },
    {calls: ''},
  );
  const run = (mode: string) => host.run(programText('people/slurm-users.sh'), mode, '', 'f', 'gone', 'kim').status;
  expect([run('check'), run('apply'), calls(host)]).toEqual([wanted.length === 0 ? 0 : 1, 0, wanted]);
});

it('a queue that cannot be read does not count as one without jobs', () => {
  const host = scratchHost({scontrol: '', squeue: 'exit 1'});
  expect(host.run(programText('people/cancel-jobs.sh'), 'check', '', 'kept', 'kim').status).toBe(1);
});

it.each([
  ['S 0000000000000000', 1],
  ['D 0000000000000000', 1],
  ['D 0000000000000100', 0],
  ['Z 0000000000000000', 0],
])('the check for processes, given %s, exits with %i', (process, status) => {
  const host = scratchHost({getent: 'echo kim:x:2001', ps: `echo '${process}'`});
  expect(host.run(programText('people/kill-processes.sh'), 'check', 'kim').status).toBe(status);
});

it.each([
  ['prints the settings, as while the first controller is a standby', 'echo "ClusterName = lab"; exit 1', 0],
  ['prints nothing', 'exit 1', 1],
])('if scontrol exits with 1 and %s, the checks exit with the right code', (_case, scontrol, status) => {
  const host = scratchHost({scontrol, squeue: '', sacctmgr: ''});
  expect([
    host.run(programText('people/slurm-users.sh'), 'check', '', 'f', '').status,
    host.run(programText('people/cancel-jobs.sh'), 'check', '', 'kept', 'kim').status,
  ]).toEqual([status, status]);
});
