// Maintenance lasts across reboots: a generator restores its masks and its flag until `maintenance off` deletes it.

import {execFileSync, spawnSync} from 'node:child_process';
import {existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, test} from 'vitest';
import {planMaintenance} from '../../src/actions/maintenance.ts';
import {maintenanceRecordFile} from '../../src/base/core/maintenance-record.ts';
import {maskContent} from '../../src/base/core/secret.ts';
import {planOf} from './support/cluster.ts';
import {config, healthy} from './support/healthy.ts';

const note = String.raw`{"owner":"kim","reason":"a \"new\" disk, $(reboot)","since":1000,"until":2000}`;
let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'maintenance-'));
  mkdirSync(`${root}/run/hpcha`, {recursive: true});
  writeFileSync(`${root}/run/hpcha/vrrp.maint.json`, `${note}\n`);
});
afterEach(() => rmSync(root, {recursive: true}));

const planFor = (mode: 'on' | 'off', more = {}) =>
  planOf(
    planMaintenance({snapshot: healthy(), config, input: {host: 'server2', mode, hours: 2, ...more}, overrides: []}),
  );
const underRoot = (text: string) => text.replaceAll(/\/(run|etc)\//g, `${root}/$1/`);

/** Runs the step that writes or deletes the record, and returns whether it was needed. */
function apply(mode: 'on' | 'off'): boolean {
  const {operation} = planFor(mode).steps.find(({stage}) => stage.endsWith('-record'));
  const [unless, argv] = [operation.unless.argv.map(underRoot), operation.argv.map(underRoot)];
  if (spawnSync(unless[0], unless.slice(1)).status === 0) return false;
  execFileSync(argv[0], argv.slice(1), {input: underRoot(maskContent(operation.stdin ?? []))});
  return true;
}

/** Runs the generator as a daemon reload does, and returns the units that it masks above /etc. */
function reload(): readonly string[] {
  const early = mkdtempSync(join(root, 'early-'));
  writeFileSync(`${root}/systemd-escape`, '#!/bin/sh\necho volume.mount\n', {mode: 0o755});
  execFileSync(underRoot(maintenanceRecordFile), ['', early, ''], {env: {PATH: `${root}:/usr/bin:/bin`}});
  return readdirSync(early);
}

function boot(): readonly string[] {
  rmSync(`${root}/run`, {recursive: true});
  return reload();
}

test('a boot restores the flag with its reason, and masks the mount and every unit that the plan masks', () => {
  const masked = planFor('on').steps.flatMap(({operation}) => (operation.masked ? [operation.unit] : []));
  expect(masked).toContain('mariadb.service');
  apply('on');
  expect(new Set(boot())).toEqual(new Set([...masked, 'volume.mount']));
  expect(new Set(readdirSync(`${root}/run/systemd/system`))).toEqual(new Set(masked));
  expect(readFileSync(`${root}/run/hpcha/vrrp.maint`, 'utf8')).toBe('1\n');
  expect(readFileSync(`${root}/run/hpcha/vrrp.maint.json`, 'utf8')).toBe(`${note}\n`);
});

test('a daemon reload masks no unit that still runs, and none that was unmasked', () => {
  apply('on');
  expect(reload()).toEqual([]);
  boot();
  rmSync(`${root}/run/systemd/system/glusterd.service`);
  expect(reload().filter((unit) => /^glusterd|mount$/.test(unit))).toEqual([]);
});

test('both steps are idempotent, and maintenance off deletes the record', () => {
  expect([apply('on'), apply('on'), apply('off'), apply('off')]).toEqual([true, false, true, false]);
  expect(existsSync(underRoot(maintenanceRecordFile))).toBe(false);
});

test('the record is written after the flag and before any service stops', () => {
  const stages = planFor('on').stages.map(({id}) => id);
  expect(stages.slice(0, 3)).toEqual(['leave-vip', 'leave-record', 'leave-slurm']);
});

test('a controller that is being removed gets no record', () => {
  expect(planFor('on', {isRemoved: true}).stages.map(({id}) => id)).not.toContain('leave-record');
});
