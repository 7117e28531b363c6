// Each job gets a private directory and the command `module`, also beside the site's own Epilog and TaskProlog.

import {spawnSync} from 'node:child_process';
import {chmodSync, existsSync, mkdirSync, statSync, symlinkSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {slurmPhase} from '../../../src/actions/slurm/deploy.ts';
import {maskContent} from '../../../src/base/core/secret.ts';
import {slurmGlobals, slurmValue} from '../../../src/base/core/slurm-conf.ts';
import {scratchHost} from '../../support/scratch-host.ts';
import {bareSnapshot, configOf} from '../support/cluster.ts';
import {fileOn, filesOf, partOf} from '../support/parts.ts';

function planned(slurm: object) {
  const config = configOf(3, {slurm: {db_password: 'p', job_directory: '/var/scratch', ...slurm}});
  const siteFiles = {'/site/epilog': {text: '#!/bin/sh\necho site\n'}, '/site/more.conf': {text: 'Epilog=/bin/pwd\n'}};
  const {steps} = partOf(slurmPhase.plan({...bareSnapshot(config), siteFiles}, config));
  const setting = (key: string) => slurmValue(slurmGlobals(fileOn(steps, 'server1', '/etc/slurm/slurm.conf')), key);
  return {steps, setting};
}

/** A node with the planned files, on which `run` starts the program of a setting as slurmd does for the job 7. */
function node(slurm: object = {}) {
  const {steps, setting} = planned(slurm);
  const {root, write} = scratchHost({});
  const moved = (text: string) => text.replaceAll(/(?<![\w}/*])\/(etc|var|run|usr\/local)\b/g, `${root}$&`);
  for (const {path, content} of steps.filter(({on}) => on === 'node001').flatMap(filesOf))
    write(path, path.endsWith('/node-health') ? '#!/bin/sh\n' : moved(maskContent(content)), 0o755);
  const job = {SLURM_JOB_ID: '7', SLURM_JOB_UID: String(process.getuid?.()), SLURM_JOB_GID: String(process.getgid?.())};
  const run = (key: string, env: object = {}) => {
    const {status, stdout, stderr} = spawnSync(moved(setting(key) ?? ''), {
      env: {...job, ...env},
      encoding: 'utf8',
      cwd: '/',
    });
    return [status, ...(stdout + stderr).split('\n').filter((line) => line !== '')];
  };
  return {root, write, run, directory: `${root}/var/scratch/hpcha-jobs/7`};
}

it('a job gets a private TMPDIR, which the epilog removes without following links', () => {
  const {root, write, run, directory} = node();
  write('/home/results', 'keep');
  expect(run('Prolog')).toEqual([0]);
  expect(statSync(directory).mode & 0o777).toBe(0o700);
  expect(run('TaskProlog')).toEqual([0, `export SLURM_TMPDIR=${directory}`, `export TMPDIR=${directory}`]);
  symlinkSync(`${root}/home`, `${directory}/home`);
  expect(run('Epilog')).toEqual([0]);
  expect([directory, `${root}/run/hpcha-jobs/7`, `${root}/home/results`].map(existsSync)).toEqual([false, false, true]);
});

it("keeps the user's own TMPDIR, but not the one of the job that submitted this one", () => {
  const {run, directory} = node();
  run('Prolog');
  const isReplaced = (TMPDIR: string) => run('TaskProlog', {TMPDIR}).includes(`export TMPDIR=${directory}`);
  const values = ['/tmp', directory.replace(/7$/, '6'), `${directory}0`, `${directory}/part`, '/home/kim/tmp'];
  expect(values.map(isReplaced)).toEqual([true, true, true, false, false]);
});

it('runs the health checks if it cannot create the directory, because only their drain ends with the problem', () => {
  const {write, run} = node();
  write('/var/scratch', 'no directory');
  write('/usr/local/lib/hpcha/node-health', '#!/bin/sh\necho "health ${1:-all}"\n');
  expect(run('Prolog').slice(0, 3)).toEqual([1, 'health before-job', 'health all']);
});

it('leaves a job alone that started before it could get a directory', () => {
  const {run} = node();
  expect([run('TaskProlog'), run('Epilog')]).toEqual([[0], [0]]);
});

describe.runIf(process.getuid?.() === 0)('as root', () => {
  it("keeps a job's files if the prolog runs again, but never gives them to another user", () => {
    const {run, directory} = node();
    run('Prolog', {SLURM_JOB_UID: '2001'});
    mkdirSync(`${directory}/work`);
    run('Prolog', {SLURM_JOB_UID: '2001'});
    expect(existsSync(`${directory}/work`)).toBe(true);
    run('Prolog', {SLURM_JOB_UID: '2002'});
    expect([existsSync(`${directory}/work`), statSync(directory).uid]).toEqual([false, 2002]);
  });

  it('replaces a link that a user has put in the place of the parent directory', () => {
    const {root, write, run} = node();
    write('/victim/7/data', 'keep');
    write('/var/scratch/other', '');
    chmodSync(`${root}/var/scratch`, 0o1777);
    symlinkSync(`${root}/victim`, `${root}/var/scratch/hpcha-jobs`);
    expect([run('Prolog'), run('Epilog')]).toEqual([[0], [0]]);
    expect(existsSync(`${root}/victim/7/data`)).toBe(true);
  });
});

it.each([
  ['slurm.epilog', {epilog: '/site/epilog'}, [0, 'site']],
  ['slurm.options', {options: {Epilog: '/bin/pwd'}}, [0, '/']],
  ['slurm.lines, which fails', {lines: ['Epilog=/bin/false']}, [1]],
])("the directory is removed after the site's epilog in %s", (_place, slurm, result) => {
  const {run, directory} = node(slurm);
  run('Prolog');
  expect(existsSync(directory)).toBe(true);
  expect(run('Epilog')).toEqual(result);
  expect(existsSync(directory)).toBe(false);
});

it("the site's TaskProlog runs after ours", () => {
  const {run, directory} = node({options: {TaskProlog: '/usr/bin/env'}});
  run('Prolog');
  expect(run('TaskProlog')).toEqual(expect.arrayContaining([`export TMPDIR=${directory}`, `TMPDIR=${directory}`]));
});

it.each([
  ['it is turned off', {job_directory: false}],
  ['an included file names the epilog', {include: ['/site/more.conf']}],
  ['the epilog is a pattern', {options: {Epilog: '/etc/slurm/epilog.d/*'}}],
])('no directory is created if %s', (_case, slurm) => {
  const {steps, setting} = planned(slurm);
  expect(fileOn(steps, 'node001', setting('Prolog'))).not.toContain('job-directory');
});

it('gives the command module to a job that has not inherited it', () => {
  const {root, write, run} = node();
  write('/etc/profile.d/hpcha-modules.sh', '');
  expect(run('TaskProlog')).toEqual([0, `export BASH_ENV=${root}/etc/profile.d/hpcha-modules.sh`]);
  expect(run('TaskProlog', {BASH_ENV: '/home/kim/env'})).toEqual([0]);
});
