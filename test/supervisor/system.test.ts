// The supervisor's one interface to the outside, and its implementation on real processes.

import {globSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, test} from 'vitest';
import {startSlurmctld} from '../../src/controller/supervisor/active/slurmctld.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {temporaryDirectory} from './support.ts';

test('no code outside system/ reads a clock, sets a timer or does I/O by itself', () => {
  const cwd = join(import.meta.dirname, '../../src/controller/supervisor');
  const direct =
    /from '(execa|node:(?!path'|crypto'))|performance\.|Date\.now|Date\(\)|set(Timeout|Interval|Immediate)|Signal\.timeout|random(UUID|Bytes)?\(|subtle|\/linux\.ts/;
  const files = globSync('**/*.ts', {cwd}).filter((path) => !path.startsWith('system/'));
  expect(files.filter((path) => direct.test(readFileSync(join(cwd, path), 'utf8')))).toEqual(['main.ts']);
});

function daemonFrom(script) {
  const directory = temporaryDirectory();
  const slurmctld = join(directory, 'slurmctld');
  if (script !== null) writeFileSync(slurmctld, `#!/bin/sh\n${script}\n`, {mode: 0o755});
  const settings = {slurmctld, slurmConf: join(directory, 'slurm.conf'), logDirectory: directory};
  const isReady = () => globSync('ready', {cwd: directory}).length === 1;
  return {daemon: startSlurmctld(linux, settings, {uid: 1, gid: 1}, {}), isReady};
}

test.each([
  ['echo "slurmctld: fatal: no TRES" >&2; exit 1', /^slurmctld exited \(code 1\) fatal: no TRES$/],
  [null, /^slurmctld exited \(code -2\) spawn .* ENOENT$/],
])('a slurmctld that fails (%s) has its reason', async (script, reason) => {
  const {daemon} = daemonFrom(script);
  await expect.poll(daemon.exitReason).toMatch(reason);
  expect(await daemon.stop(0)).toBe(false);
});

test.each([
  ['exit 0', 20_000, true, 'code 0'],
  ['', 50, false, 'SIGKILL'],
])('a slurmctld whose response to SIGTERM is %j is stopped', async (trap, patienceMs, isOrderly, ending) => {
  const {daemon, isReady} = daemonFrom(`trap '${trap}' TERM; touch ready; while :; do sleep 0.05; done`);
  await expect.poll(isReady).toBe(true);
  expect(await daemon.stop(patienceMs)).toBe(isOrderly);
  expect(daemon.exitReason()).toBe(`slurmctld exited (${ending})`);
});
