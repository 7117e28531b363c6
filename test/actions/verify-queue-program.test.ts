// The two programs that compare the job queue before and after a Slurm switchover, with stand-ins for Slurm's commands.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {programText} from '../../src/assets.ts';

function switchover({before = 'seq 7 9', after = 'seq 7 9', minJobAge = 300}) {
  const bin = `${mkdtempSync(join(tmpdir(), 'hpcha-queue-'))}/`;
  onTestFinished(() => rmSync(bin, {recursive: true}));
  const install = (name: string, body: string) => writeFileSync(bin + name, `#!/bin/sh\n${body}\n`, {mode: 0o755});
  const run = (name: string) =>
    spawnSync('sh', ['-c', programText(`slurm/${name}.sh`), 'sh', bin, `${bin}jobs`], {encoding: 'utf8'});
  install('scontrol', `echo 'MinJobAge = ${minJobAge} sec'`);
  install('squeue', before);
  const recorded = run('record-queue');
  install('squeue', after);
  const {status, stdout} = run('verify-queue');
  return {status, output: recorded.stdout + stdout};
}

it('passes if every recorded job is still known', () => {
  expect(switchover({after: 'seq 5 11'})).toEqual({status: 0, output: expect.stringContaining('3 jobs are in')});
});

it.each([
  ['true', '3 jobs are no longer in the queue: 7 8 9'],
  ['seq 7 8', '1 jobs are no longer in the queue: 9'],
])('fails and names the missing jobs if the queue becomes `%s`', (after, message) => {
  expect(switchover({after})).toEqual({status: 1, output: expect.stringContaining(message)});
});

it('only reports missing jobs if Slurm forgets finished jobs within seconds', () => {
  expect(switchover({after: 'seq 7 8', minJobAge: 5})).toEqual({
    status: 0,
    output: expect.stringContaining('no longer'),
  });
});

it('says so if the queue could not be read before the switchover', () => {
  expect(switchover({before: 'exit 1'})).toEqual({status: 0, output: expect.stringContaining('could not be read')});
});
