// The queue as all share it: few jobs are had in one answer, many are searched for the one who asks, and private ones are told to be so.

import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {afterEach, beforeEach, expect, it} from 'vitest';
import type {JobFilter} from '../../../src/portal/jobs/job.ts';
import {Queue} from '../../../src/portal/jobs/queue.ts';
import {makeSlurmFolder} from '../support/replay-slurm.ts';

let folder: string;
let slurm: ReturnType<typeof makeSlurmFolder>;
let now: number;
let queue: Queue;

beforeEach(() => {
  folder = mkdtempSync(`${tmpdir()}/hpcha-queue-`);
  slurm = makeSlurmFolder(folder);
  now = 1000;
  const settings = {node: 'server1', slurm: {enabled: true, bin: slurm.bin}};
  queue = new Queue({settings, now: () => now, signal: new AbortController().signal});
});

afterEach(() => rmSync(folder, {recursive: true}));

const filter: JobFilter = {phase: 'waiting', user: 'alice', partition: null, name: null, days: 7, offset: 0, limit: 50};
const looks = (): readonly string[] =>
  readFileSync(slurm.calls, 'utf8')
    .split('\n')
    .filter((line) => line.includes(' squeue '));

it('gives each user the own jobs, and an operator all', async () => {
  const mine = await queue.list(filter, false);
  expect(mine.total).toBe(5);
  expect(new Set(mine.jobs.map(({user}) => user))).toEqual(new Set(['alice']));
  expect((await queue.list({...filter, user: 'bob'}, false)).total).toBe(0);
  expect((await queue.list({...filter, user: null}, false)).total).toBe(5);
  expect(looks()).toHaveLength(1);
});

it('knows the partition of a job that waits for any of several', async () => {
  const [one] = (await queue.list(filter, false)).jobs;
  const partition = one?.partition ?? '';
  expect((await queue.list({...filter, partition}, false)).total).toBeGreaterThan(0);
  expect((await queue.list({...filter, partition: `${partition}-not`}, false)).total).toBe(0);
});

it('is searched for one user where there are too many jobs for everybody to be told of all', async () => {
  writeFileSync(`${folder}/many`, '5001');
  await queue.list(filter, false);
  now += 5000;
  expect((await queue.list(filter, true)).total).toBe(5);
  expect(looks()).toHaveLength(2);
  expect(looks()[1]).toContain('--user=alice');
  expect((await queue.job('5', false)).id).toBe('5');
  expect(looks()[2]).toContain('--jobs=5');
});

it('says that the oldest are missing where there are more than one answer holds, and has all of each user', async () => {
  writeFileSync(`${folder}/many`, '200000');
  const all = await queue.list({...filter, phase: null, user: null}, false);
  expect(all).toMatchObject({missing: 'queue', jobs: {length: 50}});
  expect(all.total).toBeGreaterThan(100_000);
  expect(await queue.list(filter, false)).toMatchObject({missing: null, total: 5});
  expect((await queue.job('5', false)).id).toBe('5');
}, 60_000);

it('finds one job among those that were just seen', async () => {
  await queue.list(filter, false);
  expect((await queue.job('5', false)).id).toBe('5');
  expect(looks()).toHaveLength(1);
  await expect(queue.job('999', false)).rejects.toMatchObject({refusal: 'job-unknown'});
});

it.each([
  ['none', false],
  ['jobs,usage', true],
])('says of PrivateData = %s whether jobs are hidden: %s', async (words, hides) => {
  writeFileSync(`${folder}/private`, words);
  expect(await queue.hidesJobs()).toBe(hides);
});
