// The records that a controller keeps across an upgrade still have their effect.

import {cpSync, existsSync, readdirSync, readFileSync} from 'node:fs';
import {basename, join} from 'node:path';
import {expect, it} from 'vitest';
import {repairProgramText} from '../../src/actions/glusterfs/repair-program.ts';
import {programText} from '../../src/assets.ts';
import * as comparison from '../../src/base/core/brick-comparison.ts';
import {maintenanceRecordFile} from '../../src/base/core/maintenance-record.ts';
import {scratchHost} from '../support/scratch-host.ts';

const sample = (name: string): string => join(import.meta.dirname, name);

it('a maintenance record of format 1 restores the maintenance at boot, until maintenance off deletes it', () => {
  const path = '/etc/systemd/system-generators/hpcha-maintenance';
  const record = readFileSync(sample('maintenance-record-1'), 'utf8');
  const {root, run, read} = scratchHost({'systemd-escape': 'echo volume.mount'}, {[path]: record, 'early/.keep': ''});
  // The generator reads its note from its own file, but `run` passes it as text.
  expect(run(record.replace('"$0"', '"$3"'), '', 'early', `${root}${path}`).status).toBe(0);
  expect(read('/run/hpcha/vrrp.maint')).toBe('1\n');
  expect(JSON.parse(read('/run/hpcha/vrrp.maint.json'))).toMatchObject({owner: 'kim', reason: 'new disk'});
  expect(readdirSync(`${root}/early`)).toEqual(expect.arrayContaining(['mariadb.service', 'volume.mount']));
  expect(run(programText('keepalived/record-maintenance.sh'), 'delete', `${root}${maintenanceRecordFile}`).status).toBe(
    0,
  );
  expect(existsSync(`${root}${path}`)).toBe(false);
});

it('the active controller of two is the first line, although a longer name was overwritten', () => {
  const {run} = scratchHost({}, {'state/active-controller': readFileSync(sample('active-controller'), 'utf8')});
  const isNamed = (host: string) => run(programText('slurm/if-named.sh'), 'check', 'state', host).status === 0;
  expect(['second', 'first-controller', 'ontroller'].map(isNamed)).toEqual([true, false, false]);
});

it('the state of the brick comparison has the expected files, and the repair service reports its counts', () => {
  const {flushedFile, unsettledFile, repairedFile, differingFile, comparisonFailedFile} = comparison;
  const names = [flushedFile, unsettledFile, repairedFile, differingFile, comparisonFailedFile].map((path) =>
    basename(path),
  );
  expect(readdirSync(sample('brick-comparison')).sort()).toEqual(names.sort());
  const {root, run} = scratchHost({write_report: 'echo "$*"'});
  cpSync(sample('brick-comparison'), `${root}/state`, {recursive: true});
  const functions = repairProgramText.match(/^report_counts\(\) \{.*?^\}$|^count_paths\(\)[^\n]*/gms) ?? [];
  const {stdout} = run(['#!/bin/bash', 'state=state', ...functions, 'report_counts 0'].join('\n'));
  expect(stdout).toContain('repaired=2 differing=1 uncompared=1');
});
