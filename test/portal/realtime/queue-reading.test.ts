// The queue as job events are made of it: whole where one answer holds it, else without the jobs that wait, and less often.

import {beforeEach, expect, it} from 'vitest';
import type {ReadCommand} from '../../../src/base/core/read-command.ts';
import {watchJobs} from '../../../src/portal/realtime/derive-events.ts';

const row = (job: string, state: string): string => `${job}|${state.padStart(14)}|kim|${'train'.padStart(19)}\n`;
const waiting = Array.from({length: 5}, (_, n) => row(`${n + 10}`, 'PENDING')).join('');

let now: number;
let longest: number;
let asked: string[];
/** Cuts what is longer than an answer may be, as every transport does. */
const reader = {
  host: 'server1',
  read: async ({name, argv}: ReadCommand) => {
    asked.push(name);
    const text = `${row('7', 'RUNNING')}${argv.includes('all') ? waiting : ''}`;
    return {exitCode: 0, stdout: text.slice(0, longest), stderr: '', truncated: text.length > longest, tookMs: 1};
  },
};

beforeEach(() => {
  now = 0;
  longest = 10_000;
  asked = [];
});

it('is read completely if it fits', async () => {
  const look = watchJobs(reader, {} as never, () => now);
  expect(await look(AbortSignal.timeout(1000))).toMatchObject({hasWaiting: true, jobs: {length: 6}});
  expect(asked).toEqual(['slurm-jobs']);
});

it('is read without pending jobs while it is too long, and completely again later', async () => {
  const look = watchJobs(reader, {} as never, () => now);
  longest = 60;
  const ask = () => look(AbortSignal.timeout(1000));
  expect(await ask()).toMatchObject({hasWaiting: false, jobs: [{job: '7', state: 'RUNNING'}]});
  now += 1500;
  await ask();
  expect(asked).toEqual(['slurm-jobs', 'slurm-begun-jobs']);
  now += 15_000;
  await ask();
  expect(asked.at(-1)).toBe('slurm-begun-jobs');
  longest = 10_000;
  now += 10 * 60_000;
  expect((await ask()).hasWaiting).toBe(true);
});

it('gives no events if the running jobs alone are truncated', async () => {
  longest = 20;
  await expect(watchJobs(reader, {} as never, () => now)(AbortSignal.timeout(1000))).rejects.toMatchObject({
    code: 'parse',
  });
});
