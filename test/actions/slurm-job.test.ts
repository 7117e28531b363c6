// Job commands for every form of job ID: what Slurm is given, and which output of squeue counts as done.

import {execFileSync} from 'node:child_process';
import {chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {afterAll, beforeAll, beforeEach, expect, it} from 'vitest';
import {type JobCommand, jobOperation} from '../../src/actions/slurm/job-operation.ts';

let bin: string;

/**
 * A fake squeue prints `rows` (ID, task, state, priority) in the requested format. The other fakes record their
 * arguments.
 */
const squeue = `#!/bin/sh
exec awk -v words="$*" '
  BEGIN { waiting = words ~ /--states=PENDING/; job = words; sub(/.*--jobs=/, "", job); sub(/ .*/, "", job); gsub(/,/, "|", job)
    format = words; sub(/.*--format=/, "", format) }
  $1 !~ "^(" job ")([_+]|$)" { next }
  { found = 1; line = format; gsub(/%i/, $1, line); gsub(/%K/, $2, line); gsub(/%T/, $3, line); gsub(/%Q/, $4, line) }
  !waiting || $3 == "PENDING" { print line }
  END { if (!found) { print "slurm_load_jobs error: Invalid job id specified" > "/dev/stderr"; exit 1 } }' "\${0%/*}/rows"
`;

beforeAll(() => {
  bin = `${mkdtempSync(path.join(tmpdir(), 'hpcha-jobs-'))}/`;
  writeFileSync(`${bin}squeue`, squeue);
  for (const name of ['scancel', 'scontrol'])
    writeFileSync(`${bin}${name}`, `#!/bin/sh\necho "${name} $*" > ${bin}ordered\n`);
  for (const name of ['squeue', 'scancel', 'scontrol']) chmodSync(`${bin}${name}`, 0o755);
});

afterAll(() => rmSync(bin, {recursive: true}));

beforeEach(() => has(''));

function has(rows: string): void {
  writeFileSync(`${bin}rows`, rows);
}

function run([program, ...words]: readonly [string, ...string[]]): string {
  return execFileSync(program, words, {encoding: 'utf8'});
}

function ordered(job: string, order: JobCommand): string {
  const operation = jobOperation(bin, job, order);
  if (operation.kind !== 'exec') throw new Error(operation.kind);
  run(operation.argv);
  return readFileSync(`${bin}ordered`, 'utf8').trim();
}

function isDone(job: string, order: JobCommand): boolean {
  const operation = jobOperation(bin, job, order);
  if (operation.kind !== 'exec' || operation.unless.expect.kind !== 'stdout-matches') throw new Error(operation.kind);
  return new RegExp(operation.unless.expect.pattern, 'm').test(run(operation.unless.argv));
}

const array = `16_1 1 COMPLETED 5
16_2 2 RUNNING 5
16_3 3 PENDING 5
16_4 4 PENDING 5
16_7 7 PENDING 5
`;

it.each([
  ['9', 'cancel', 'scancel 9'],
  ['9', 'hold', 'scontrol hold 9'],
  ['16_3', 'hold', 'scontrol hold 16_3'],
  ['16_[3-4%1]', 'hold', 'scontrol hold 16_[3-4]'],
  ['16_[3-7:4%1]', 'cancel', 'scancel 16_[3,7]'],
  ['16_[3-4,...]', 'cancel', 'scancel --state=PENDING 16'],
  ['16_[3-4,...]', 'release', 'scontrol release 16_[3,4,7]'],
  ['16', 'hold', 'scontrol hold 16_[3,4,7]'],
  ['16', 'cancel', 'scancel 16'],
  ['17', 'hold', 'scontrol hold 17_[10,20,30]'],
  ['16_2.0', 'cancel', 'scancel 16_2.0'],
  ['20+1', 'hold', 'scontrol hold 20'],
  ['20+1', 'cancel', 'scancel 20'],
  ['21+1', 'cancel', 'scancel 21+1'],
] as const)('%s: %s by %s', (job, order, command) => {
  has(
    `${array}9 N/A PENDING 5\n17_[10-30:10%2] 10-30:10%2 PENDING 5\n20+0 N/A PENDING 5\n20+1 N/A PENDING 5\n21+0 N/A RUNNING 5\n21+1 N/A RUNNING 5\n`,
  );
  expect(ordered(job, order)).toBe(command);
});

it('an array counts as held when its pending tasks are, and a task list when those tasks are', () => {
  has(array.replaceAll('PENDING 5', 'PENDING 0'));
  for (const job of ['16', '16_[3-7%1]', '16_4', '16_[3,...]']) {
    expect([job, isDone(job, 'hold'), isDone(job, 'release')]).toEqual([job, true, false]);
  }
  has(array.replace('PENDING 5', 'PENDING 0'));
  expect(['16', '16_[3-4]', '16_3', '16_[4-7]'].map((job) => isDone(job, 'hold'))).toEqual([false, false, true, false]);
  expect(['16', '16_3', '16_[4-7]'].map((job) => isDone(job, 'release'))).toEqual([false, false, true]);
});

it('tasks count as cancelled once they have finished, even if the rest of the array runs', () => {
  has(array.replaceAll('PENDING', 'CANCELLED'));
  expect(['16_[3-7%1]', '16_[3,...]', '16_3', '16'].map((job) => isDone(job, 'cancel'))).toEqual([
    true,
    true,
    true,
    false,
  ]);
  has(array);
  expect(['16_[3-7%1]', '16_[3,...]', '16_1'].map((job) => isDone(job, 'cancel'))).toEqual([false, false, true]);
});

it('a component is checked separately, and a job that Slurm does not know counts as finished', () => {
  has('21+0 N/A RUNNING 5\n21+1 N/A CANCELLED 5\n21+11 N/A RUNNING 5\n');
  expect(['21+1', '21+0', '21', '99'].map((job) => isDone(job, 'cancel'))).toEqual([true, false, false, true]);
  expect(isDone('99', 'hold')).toBe(false);
});
