// What the accounting said is used again only while it cannot be wrong, is renewed beside the answers, and is forgotten when it fails.

import {beforeEach, expect, it} from 'vitest';
import type {Job} from '../../../src/base/core/job.ts';
import {CachedEnded, type EndedJobs, freshMs, maxPollGapMs} from '../../../src/portal/jobs/ended-jobs-cache.ts';

let now: number;
let active: readonly string[];
let ended: readonly string[] | null;
let asked: string[];
let answerRenewal: ((fails?: Error) => void)[];
let kept: CachedEnded;

beforeEach(() => {
  now = 1000;
  active = ['7'];
  ended = ['5'];
  asked = [];
  answerRenewal = [];
  kept = new CachedEnded(() => now, {questions: 4, jobs: 8});
});

// Only the number of a job is looked at here.
const jobs = (ids: readonly string[]): readonly Job[] => ids.map((id) => ({id}) as Job);

async function ask(key = 'mine'): Promise<{active: readonly string[]; ended: readonly string[] | null}> {
  const [listed, known] = await kept.ask(key, {
    active: async () => {
      asked.push('active');
      return jobs(active);
    },
    ended: async () => {
      asked.push('ended');
      return ended === null ? null : {jobs: jobs(ended), days: 7};
    },
    renewed: () => {
      asked.push('renewed');
      const {promise, resolve, reject} = Promise.withResolvers<EndedJobs | null>();
      answerRenewal.push((fails) =>
        fails === undefined ? resolve(ended === null ? null : {jobs: jobs(ended), days: 7}) : reject(fails),
      );
      return promise;
    },
  });
  return {active: listed.map(({id}) => id), ended: known === null ? null : known.jobs.map(({id}) => id)};
}

/** An open page: it asks every half minute. */
async function watchFor(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 30_000) {
    now += Math.min(left, 30_000);
    if (left > 30_000) await ask();
  }
}

async function renewalEnds(fails?: Error): Promise<void> {
  answerRenewal.shift()?.(fails);
  await new Promise(setImmediate);
}

async function askedBy(look: () => Promise<unknown>): Promise<readonly string[]> {
  const before = asked.length;
  await look();
  return asked.slice(before);
}

it('asks the accounting once for as long as a page is open', async () => {
  expect(await ask()).toEqual({active: ['7'], ended: ['5']});
  await watchFor(freshMs - 1);
  active = ['7', '8'];
  expect(await ask()).toEqual({active: ['7', '8'], ended: ['5']});
  expect(asked.filter((word) => word !== 'active')).toEqual(['ended']);
});

it('renews an older answer beside the one that it gives, once, and gives the new one from then on', async () => {
  await ask();
  await watchFor(freshMs);
  ended = ['5', '6'];
  expect(await askedBy(ask)).toEqual(['active', 'renewed']);
  expect(await askedBy(ask)).toEqual(['active']);
  await renewalEnds();
  expect(await ask()).toEqual({active: ['7'], ended: ['5', '6']});
  now += maxPollGapMs - 1;
  expect(await askedBy(ask)).toEqual(['active']);
});

it('waits for the accounting where squeue was not heard for so long that it may have forgotten something', async () => {
  await ask();
  now += maxPollGapMs;
  expect(await askedBy(ask)).toEqual(['active', 'ended']);
});

it.each([0, freshMs])('asks it at once when squeue has forgotten a job, also %s ms after its answer', async (later) => {
  await ask();
  await watchFor(later);
  active = [];
  ended = ['5', '7'];
  expect(await ask()).toEqual({active: [], ended: ['5', '7']});
});

it('does not lose a job that came and was forgotten while the accounting was being asked', async () => {
  await ask();
  await watchFor(freshMs);
  active = ['7', '8'];
  await ask();
  // The renewal began before 8 had ended; its answer does not hold it.
  active = ['7'];
  ended = ['5', '8'];
  expect((await ask()).ended).toEqual(['5', '8']);
  ended = ['5'];
  await renewalEnds();
  expect((await ask()).ended).toEqual(['5', '8']);
});

it('keeps watching the jobs that squeue listed during a renewal', async () => {
  await ask();
  await watchFor(freshMs);
  await ask();
  active = ['7', '8'];
  await ask();
  await renewalEnds();
  active = ['7'];
  ended = ['5', '8'];
  expect((await ask()).ended).toEqual(['5', '8']);
});

it.each([new Error('slurm-down'), undefined])('keeps nothing after a renewal that failed (%s)', async (fails) => {
  await ask();
  await watchFor(freshMs);
  await ask();
  ended = null;
  await renewalEnds(fails);
  expect(await ask()).toEqual({active: ['7'], ended: null});
  expect(await askedBy(ask)).toEqual(['active', 'ended']);
});

it('keeps no more jobs than it may', async () => {
  ended = ['1', '2', '3', '4', '5'];
  await ask('a');
  await ask('b');
  expect(await askedBy(() => ask('b'))).toEqual(['active']);
  expect(await askedBy(() => ask('a'))).toEqual(['active', 'ended']);
});

it('keeps each question by itself, and only a few', async () => {
  for (const key of ['a', 'b', 'c', 'd', 'e']) await ask(key);
  expect(await askedBy(() => ask('e'))).toEqual(['active']);
  expect(await askedBy(() => ask('a'))).toEqual(['active', 'ended']);
});
