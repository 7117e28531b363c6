// The dead-man scripts in a real shell with fake systemd and gluster commands. The timer stays until the fault is
// undone.

import {spawnSync} from 'node:child_process';
import {existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {armDeadMan, lastDrillAge, restoreHost} from '../../../src/engine/runner/drill/dead-man.ts';
import type {DrillDeps} from '../../../src/engine/runner/drill/drill-deps.ts';
import {makePermit} from '../../../src/engine/runner/permit.ts';
import type {HostWriter} from '../../../src/engine/transport/host.ts';
import {buildDrillSpec} from '../../state/builders/drill.ts';
import {labConfig} from '../../support/lab-config.ts';
import {isSynced, syncStandIn} from '../../support/synced-files.ts';
import {never} from '../fake-cluster.ts';
import {FakeHost} from '../fake-host.ts';

let folder: string;
const restore = 'gluster --mode=script volume start gv0 force';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hpcha-dead-man-'));
  mkdirSync(join(folder, 'bin'));
  program('systemctl', `echo "$*" >> ${folder}/systemctl`);
  program('sleep', 'true');
  program('sync', syncStandIn(`${folder}/synced`));
  // Keeps what the timer would run, to be run when its time has come.
  program('systemd-run', `while [ "$1" != sh ]; do shift; done; echo "$*" > ${folder}/timer`);
});

afterEach(() => {
  rmSync(folder, {recursive: true, force: true});
});

function program(name: string, body: string): void {
  writeFileSync(join(folder, 'bin', name), `#!/bin/sh\n${body}\n`, {mode: 0o755});
}

/** Gluster refuses so many times, then does it. */
function refusing(times: number): void {
  const count = `${folder}/asked`;
  program('gluster', `echo >> ${count}; [ $(wc -l < ${count}) -gt ${times} ] && : > ${folder}/restored`);
}

const inFolder = (text: string): string =>
  text.replaceAll('/var/lib/hpcha', `${folder}/lib`).replaceAll('/run/hpcha', `${folder}/run`);

function shell(argv: readonly string[], input: string) {
  const here = argv.map(inFolder);
  const env = {PATH: `${folder}/bin:${process.env['PATH'] ?? ''}`};
  const {status, stdout, stderr} = spawnSync(here[0] ?? 'sh', here.slice(1), {input, encoding: 'utf8', env});
  return {exitCode: status ?? 1, stdout, stderr, tookMs: 1, truncated: false};
}

function deps(): DrillDeps {
  const host = new FakeHost('server3').connection();
  const run: HostWriter['run'] = async (argv, _permit, {stdin}) => shell(argv, inFolder(stdin ?? ''));
  const inspect = async (argv) => shell(argv, '');
  const connection = () => ({...host, inspector: {...host.inspector, inspect}, writer: {...host.writer, run}});
  const unused = (): never => {
    throw new Error('not asked for here');
  };
  return {
    support: {config: labConfig(), read: unused, power: null, program: unused, ask: unused},
    ...{runId: 'ab12', state: '', cluster: 'lab', by: 'root@c1', reason: null, step: 's'},
    clock: {now: () => 0, sleep: async () => undefined},
    ...{permit: makePermit('test', 'hash'), secrets: new Map(), connection},
    ...{emit: unused, progress: unused, stopRequested: unused, executePlan: unused},
  };
}

it('keeps the timer after a failed restore and removes it after a successful one', async () => {
  refusing(1);
  await armDeadMan('server3', {...buildDrillSpec(), restore}, deps(), never);
  await expect(restoreHost('server3', deps(), never)).rejects.toMatchObject({code: 'command'});
  const asked = (): string => readFileSync(join(folder, 'systemctl'), 'utf8');
  expect(asked()).not.toContain('stop');
  await restoreHost('server3', deps(), never);
  expect(asked()).toContain('stop hpcha-drill-ab12-restore.timer');
});

it('retries automatically if the Runner is gone', async () => {
  refusing(3);
  await armDeadMan('server3', {...buildDrillSpec(), restore}, deps(), never);
  const timer = readFileSync(join(folder, 'timer'), 'utf8').trim();
  // Masking a unit has systemd read the timer's service again, which does not survive anything that must be quoted.
  expect(timer).toMatch(/^[\w/. -]+$/);
  expect(shell(timer.split(' '), '').exitCode).toBe(0);
  expect(existsSync(join(folder, 'restored'))).toBe(true);
  expect(existsSync(join(folder, 'run/drill-ab12'))).toBe(false);
});

it.each(['drill/ab12/restore.sh', 'drill.last'])('syncs %s before the fault is injected', async (name) => {
  await armDeadMan('server3', {...buildDrillSpec(), restore}, deps(), never);
  expect(isSynced(join(folder, 'lib', name), join(folder, 'synced'))).toBe(true);
});

it('reports no last drill on a controller that has had none', async () => {
  expect(await lastDrillAge('server3', deps(), never)).toBeNull();
});

it.each([
  ['is complete', '1000\n'],
  ['was left empty by a power failure', ''],
  ['was filled with zero bytes by a power failure', '\0\0\0\0\0'],
])('reads the age of the last drill from a record that %s', async (_, content) => {
  mkdirSync(join(folder, 'lib'));
  writeFileSync(join(folder, 'lib/drill.last'), content);
  utimesSync(join(folder, 'lib/drill.last'), 1000, 1000);
  program('date', 'echo 1300');
  expect(await lastDrillAge('server3', deps(), never)).toBe(300);
});

it("names the command's error if the record cannot be read", async () => {
  await armDeadMan('server3', {...buildDrillSpec(), restore}, deps(), never);
  program('stat', 'echo Input/output error >&2; exit 1');
  await expect(lastDrillAge('server3', deps(), never)).rejects.toThrow('Input/output error');
});
