// Runs programs/glusterfs/watch-space.sh through a series of readings of the brick's disk.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, statSync, utimesSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';

// Block size, blocks, free blocks, inodes and free inodes.
const free = '4096 2000000 900000 500000 400000';
const atReserve = '4096 2000000 19000 500000 400000';
const full = '4096 2000000 4096 500000 400000';
const repaired = ['restore handles', 'systemctl restart --no-block settle.service'];
const lastingSpace = [free, free, free, free];

const fakes = {
  sleep: 'cd "$ROOT" && [ -s readings ] && head -n 1 readings >reading && sed -i 1d readings',
  stat: 'cat "$ROOT/reading"',
  date: 'echo 1000',
  systemctl: 'echo systemctl "$*"',
};

let root = '';

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hpcha-space-'));
  mkdirSync(join(root, 'bin'));
  for (const [name, text] of Object.entries(fakes))
    writeFileSync(join(root, 'bin', name), `#!/bin/sh\n${text}\n`, {mode: 0o755});
});

afterEach(() => rmSync(root, {recursive: true}));

function watch(...readings: readonly string[]): readonly string[] {
  writeFileSync(join(root, 'readings'), `${readings.join('\n')}\n`);
  const given = ['/brick', `${root}/full`, `${root}/unsettled`, 'settle.service', 'echo', 'restore handles'];
  const argv = ['-c', programText('glusterfs/watch-space.sh'), 'watch', ...given];
  const env = {ROOT: root, PATH: `${root}/bin:${process.env['PATH']}`};
  const lines = execFileSync('sh', argv, {env, encoding: 'utf8'}).split('\n');
  return lines.filter((line) => repaired.includes(line));
}

it.each([
  ['no blocks', full],
  ['no inodes', '4096 2000000 900000 500000 0'],
  ['only the blocks that a small ext4 keeps', '4096 250000 4096 500000 400000'],
])('repairs once after the disk had %s, from the time at which it filled up', (_, reading) => {
  expect(watch(free, reading, reading, ...lastingSpace, ...lastingSpace)).toEqual(repaired);
  expect(statSync(join(root, 'unsettled')).mtimeMs).toBe(1_000_000);
});

it.each([
  ['stays within the reserve', atReserve],
  ['has no fixed number of inodes', '4096 2000000 900000 0 0'],
  ['cannot be read', ''],
])('does nothing if the disk %s', (_, reading) => {
  expect(watch(reading, ...lastingSpace)).toEqual([]);
});

it('waits while the brick still refuses writes, and remembers the full disk across a restart', () => {
  expect(watch(full, atReserve, atReserve, atReserve, atReserve)).toEqual([]);
  expect(watch(...lastingSpace)).toEqual(repaired);
});

it('starts its comparison only after an earlier one has finished', () => {
  writeFileSync(join(root, 'unsettled'), '');
  utimesSync(join(root, 'unsettled'), 500, 500);
  expect(watch(full, ...lastingSpace)).toEqual(['restore handles']);
  expect(statSync(join(root, 'unsettled')).mtimeMs).toBe(500_000);
  rmSync(join(root, 'unsettled'));
  expect(watch(...lastingSpace)).toEqual(repaired);
});
