// A new job directory ends a term only if slurmctld ignores a request to save.

import {afterEach, beforeEach, expect, test, vi} from 'vitest';
import {SaveWatch} from '../../src/controller/supervisor/active/save-watch.ts';
import {emptyState, replaceHead} from '../../src/controller/supervisor/replace-head.ts';
import {beginTerm, saveJobState, submit, threeHosts} from './support.ts';

beforeEach(() => void vi.useFakeTimers({toFake: ['performance']}));
afterEach(() => void vi.useRealTimers());

/** Watches for two minutes after the directory of `jobId` appeared. `respond` gets a function that saves job_state. */
async function watchAfter(jobId, respond) {
  const {a} = await threeHosts();
  await replaceHead(a, emptyState);
  const term = await beginTerm(a);
  let savedAt = 1;
  saveJobState(a.live, 1, savedAt);
  await term.save();
  submit(a.live, jobId);
  const requestSave = vi.fn(async () => respond(() => saveJobState(a.live, 2, ++savedAt)));
  const watch = new SaveWatch({requestSave}, term.saver);
  let longestMs = 0;
  for (let second = 0; second < 120; second += 3) {
    await term.saver.save();
    await Promise.allSettled([watch.requestIfDue(performance.now())]);
    longestMs = Math.max(longestMs, watch.overdueMs(performance.now()));
    vi.advanceTimersByTime(3000);
  }
  return {longestMs, requests: requestSave.mock.calls.length};
}

function saves(save) {
  save();
  return true;
}

test('the directory of a rejected submission is saved after one request, and nothing is overdue', async () => {
  expect(await watchAfter(1, saves)).toEqual({longestMs: 0, requests: 1});
});

test('a directory whose ID no save reaches is settled after two requests', async () => {
  expect(await watchAfter(5000, saves)).toEqual({longestMs: 0, requests: 2});
});

test('nothing is overdue while an invalid slurm.conf keeps the request from being sent', async () => {
  expect((await watchAfter(1, () => false)).longestMs).toBe(0);
});

test.each([
  ['ignores the requests', () => true],
  ['lets the requests time out', () => Promise.reject(new Error('timed out'))],
])('the save of a slurmctld that %s is overdue from the first request on', async (_, respond) => {
  expect(await watchAfter(1, respond)).toEqual({longestMs: 111_000, requests: 19});
});
