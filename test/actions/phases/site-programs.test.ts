// Phase 4 runs the health checks of the nodes beside a site's own HealthCheckProgram and Prolog.

import {spawnSync} from 'node:child_process';
import {expect, it} from 'vitest';
import {slurmPhase} from '../../../src/actions/slurm/deploy.ts';
import {slurmGlobals, slurmValue} from '../../../src/base/core/slurm-conf.ts';
import {bareSnapshot, configOf} from '../support/cluster.ts';
import {fileOn, partOf} from '../support/parts.ts';

const health = '/usr/local/lib/hpcha/node-health';

function deployed(slurm: object) {
  const config = configOf(3, {slurm: {db_password: 'p', ...slurm}});
  const siteFiles = {'/site/prolog': {text: '#!/bin/sh\n'}};
  const {steps} = partOf(slurmPhase.plan({...bareSnapshot(config), siteFiles}, config));
  const setting = (key: string) => slurmValue(slurmGlobals(fileOn(steps, 'server1', '/etc/slurm/slurm.conf')), key);
  /** Runs the program that the setting names, with a stand-in for the health check. */
  const run = (key: string, healthCheck = 'echo health') => {
    const script = fileOn(steps, 'node001', setting(key))
      .replace(health, healthCheck)
      .replace('/usr/local/lib/hpcha/job-directory', ':');
    const {stdout, status} = spawnSync('sh', ['-c', script], {encoding: 'utf8', cwd: '/'});
    return [status, ...stdout.trim().split('\n')];
  };
  return {setting, run};
}

it.each([
  ['slurm.options', {options: {HealthCheckProgram: '/bin/pwd', prolog: '/bin/pwd'}}],
  ['slurm.lines', {lines: ['HealthCheckProgram=/bin/pwd # ours', 'Prolog="/bin/pwd"']}],
])("the site's programs in %s run after our checks", (_place, slurm) => {
  const {run} = deployed(slurm);
  expect(run('HealthCheckProgram')).toEqual([0, 'health', '/']);
  expect(run('Prolog')).toEqual([0, 'health before-job', '/']);
  expect(run('Prolog', 'false')).toEqual([1, '']);
});

it('a file that was made from the deployed slurm.conf gives the same programs', () => {
  const first = deployed({options: {Prolog: '/bin/pwd'}}).setting('Prolog');
  const again = deployed({options: {Prolog: first, HealthCheckProgram: health}});
  expect([again.setting('Prolog'), again.setting('HealthCheckProgram')]).toEqual([first, health]);
  expect(again.run('Prolog')).toEqual([0, 'health before-job', '/']);
});

it.each([
  ['a pattern, which Slurm expands', '/etc/slurm/prolog.d/*', []],
  ['nodes that setup does not deploy', '/bin/pwd', ['NodeName=cloud1 CPUs=1']],
])("the site's prolog stays as it is with %s", (_case, Prolog, lines) => {
  expect(deployed({options: {Prolog}, lines}).setting('Prolog')).toBe(Prolog);
});

it.each([
  [{}, 'nohold_on_prolog_fail'],
  [{options: {SchedulerParameters: 'bf_continue'}}, 'bf_continue,nohold_on_prolog_fail'],
  [{lines: ['SchedulerParameters=defer']}, 'defer,nohold_on_prolog_fail'],
  [{options: {SchedulerParameters: 'nohold_on_prolog_fail,defer'}}, 'nohold_on_prolog_fail,defer'],
  [{prolog: '/site/prolog', options: {SchedulerParameters: 'defer'}}, 'defer'],
  [{options: {Prolog: '/bin/pwd', SchedulerParameters: 'defer'}}, 'defer'],
])('with %j, SchedulerParameters is %s', (slurm, value) => {
  expect(deployed(slurm).setting('SchedulerParameters')).toBe(value);
});

it('names no prolog of ours if the site defines nodes, which do not get the script', () => {
  expect(deployed({}).setting('Prolog')).toContain('node-prolog');
  expect(deployed({lines: ['NodeName=own CPUs=8']}).setting('Prolog')).toBeUndefined();
});
