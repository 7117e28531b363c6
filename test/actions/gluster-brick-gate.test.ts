// Runs programs/glusterfs/brick-gate.sh through boots, shutdowns and power failures.

import {execFileSync} from 'node:child_process';
import {existsSync, mkdirSync, mkdtempSync, rmSync, statSync, utimesSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';

let root = '';
const fake = (name: string, text: string) =>
  writeFileSync(join(root, 'bin', name), `#!/bin/sh\n${text}\n`, {mode: 0o755});

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hpcha-gate-'));
  for (const directory of ['bin', 'brick']) mkdirSync(join(root, directory));
  fake('pgrep', 'exit 1');
  fake('sync', '');
  fake('sleep', '');
});

afterEach(() => rmSync(root, {recursive: true}));

function gate(verb: string, ...command: readonly string[]): string {
  const paths = ['brick', 'state/flushed', 'state/unsettled', 'run/held'].map((each) => join(root, each));
  const argv = ['-c', programText('glusterfs/brick-gate.sh'), 'gate', verb, ...paths, ...command];
  return execFileSync('sh', argv, {env: {PATH: `${root}/bin:${process.env['PATH']}`}, encoding: 'utf8'}).trim();
}

function boot(): string {
  rmSync(join(root, 'run'), {recursive: true, force: true});
  gate('open');
  return existsSync(join(root, 'run/held')) ? 'held' : '';
}

it('holds the brick after a power failure, but not when it is installed or after an orderly shutdown', () => {
  expect(boot()).toBe('');
  gate('close');
  expect(boot()).toBe('');
  gate('open');
  expect(existsSync(join(root, 'run/held'))).toBe(false);
  expect(boot()).toBe('held');
});

it('starts glusterd after the marking, even if that fails', () => {
  boot();
  boot();
  fake('systemctl', 'echo "$*"');
  expect(gate('mark', 'false')).toBe('start --no-block glusterd.service');
  expect(existsSync(join(root, 'run/held'))).toBe(false);
});

it('does not count a shutdown as orderly while the brick still runs', () => {
  boot();
  fake('pgrep', 'exit 0');
  gate('close');
  fake('pgrep', 'exit 1');
  expect(boot()).toBe('held');
});

it('keeps the time of the last flush that succeeded before the first of two power failures', () => {
  boot();
  utimesSync(join(root, 'state/flushed'), 1000, 1000);
  fake('sync', 'exit 1');
  expect(() => gate('flush')).toThrow();
  fake('sync', '');
  boot();
  gate('flush');
  boot();
  expect(statSync(join(root, 'state/unsettled')).mtimeMs).toBe(1_000_000);
});
