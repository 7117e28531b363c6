// An SFTP repository whose host key a controller does not know stops a deployment before any change, with a remedy.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {describe, expect, it, onTestFinished} from 'vitest';
import {shellProgram} from '../../src/actions/command-operations.ts';
import {allPhases, planPhases} from '../../src/actions/setup.ts';
import {programText} from '../../src/assets.ts';
import {bareSnapshot, planOf} from './support/cluster.ts';
import {configWith} from './support/serving-cluster.ts';

describe('the first stage of a deployment', () => {
  function firstSteps(repository: string, input = allPhases, files?: readonly object[]) {
    const config = {...configWith(3, {backup: {repository, password: 'in the safe'}}), files};
    const {stages, steps} = planOf(planPhases({config, snapshot: bareSnapshot(config), input, overrides: []}));
    return stages[0].id === 'archive-host-key' ? steps.filter(({stage}) => stage === stages[0].id) : [];
  }

  it.each([
    ['sftp:backup@vault:/srv/hpc', 'backup@vault'],
    ['sftp:vault:relative', 'vault'],
    ['sftp://backup@vault:2222//srv/hpc', 'ssh://backup@vault:2222'],
  ])('checks the host key of %s on every controller', (repository, destination) => {
    expect(firstSteps(repository).map(({on, operation}) => [on, operation.act.argv.at(-1)])).toEqual(
      ['server1', 'server2', 'server3'].map((host) => [host, destination]),
    );
  });

  it('checks nothing for another repository, without phase 2, or if phase 0 may install the key', () => {
    const files = [{source: '/dev/null', to: '/etc/ssh/ssh_known_hosts', nodes: 'controllers', optional: true}];
    expect(firstSteps('/srv/r')).toEqual([]);
    expect(firstSteps('sftp:vault:/r', {from: 0, to: 1})).toEqual([]);
    expect(firstSteps('sftp:vault:/r', allPhases, files)).toEqual([]);
  });
});

/** Runs a command while `ssh` and `restic` only print this error. */
function runWithError(error: string, [program, ...args]: readonly string[]) {
  const bin = mkdtempSync(`${tmpdir()}/hpcha-sftp-`);
  onTestFinished(() => rmSync(bin, {recursive: true}));
  for (const name of ['ssh', 'restic'])
    writeFileSync(`${bin}/${name}`, `#!/bin/sh\necho '${error}' >&2\nexit 255\n`, {mode: 0o755});
  return spawnSync(program, args, {encoding: 'utf8', env: {PATH: `${bin}:/usr/bin:/bin`}});
}

const check = shellProgram('backup/host-key', 'backup@vault');
const archive = (verb: string) => {
  const functions = ['common', 'repository'].map((name) => programText(`backup/${name}.sh`)).join('\n');
  return ['bash', '-c', `set -euo pipefail\n${functions}\n${verb}`];
};

it.each([
  ['the check', check],
  ['opening the repository', archive('open')],
  ['creating the repository', archive('init')],
])('%s names known_hosts if the host key is unknown', (_name, argv) => {
  expect(runWithError('Host key verification failed.', argv)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('/root/.ssh/known_hosts'),
  });
});

it('the check passes if the name does not resolve yet, because phase 0 writes /etc/hosts', () => {
  expect(runWithError('ssh: Could not resolve hostname vault', check).status).toBe(0);
});
