// One look serves all who ask, and nobody is told what was before a change that they know of.

import {beforeEach, expect, it} from 'vitest';
import {SharedRead} from '../../../src/portal/jobs/shared-read.ts';

let now: number;
let begun: PromiseWithResolvers<string>[];
let shared: SharedRead<string>;

beforeEach(() => {
  now = 1000;
  begun = [];
  shared = new SharedRead({
    read: () => {
      const answer = Promise.withResolvers<string>();
      begun.push(answer);
      return answer.promise;
    },
    now: () => now,
    freshMs: 1000,
    usableMs: 2000,
  });
});

async function answers(n: number, value: string | Error): Promise<void> {
  if (value instanceof Error) begun[n]?.reject(value);
  else begun[n]?.resolve(value);
  await new Promise(setImmediate);
}

it('is had once by all who ask at the same time, and for a moment after', async () => {
  const asked = [shared.ask(), shared.ask(), shared.ask()];
  await answers(0, 'a');
  expect(await Promise.all(asked)).toEqual(['a', 'a', 'a']);
  now += 999;
  expect(await shared.ask()).toBe('a');
  expect(begun).toHaveLength(1);
});

it('is renewed while the last answer is still given, and waited for when that is too old', async () => {
  const first = shared.ask();
  await answers(0, 'a');
  await first;
  now += 1500;
  expect(await shared.ask()).toBe('a');
  expect(await shared.ask()).toBe('a');
  expect(begun).toHaveLength(2);
  await answers(1, 'b');
  expect(await shared.ask()).toBe('b');
  now += 2000;
  const late = shared.ask();
  await answers(2, 'c');
  expect(await late).toBe('c');
});

it('of before a change is given to nobody who knows of it; all of them share the next', async () => {
  const before = shared.ask();
  now += 5;
  const after = [shared.ask(now), shared.ask(now)];
  await answers(0, 'old');
  expect(await before).toBe('old');
  expect(begun).toHaveLength(2);
  await answers(1, 'new');
  expect(await Promise.all(after)).toEqual(['new', 'new']);
});

it('that failed is told to those who waited, and is tried again by the next', async () => {
  const first = shared.ask();
  const why = expect(first).rejects.toThrow('slurm-down');
  await answers(0, new Error('slurm-down'));
  await why;
  const second = shared.ask();
  await answers(1, 'there');
  expect(await second).toBe('there');
});

it('that failed beside an answer still usable is told once that is too old', async () => {
  const first = shared.ask();
  await answers(0, 'a');
  await first;
  now += 1500;
  expect(await shared.ask()).toBe('a');
  await answers(1, new Error('slurm-down'));
  now += 1000;
  const late = expect(shared.ask()).rejects.toThrow('slurm-down');
  await answers(2, new Error('slurm-down'));
  await late;
});

it('that takes long is had less often', async () => {
  const first = shared.ask();
  now += 3000;
  await answers(0, 'a');
  await first;
  now += 6000;
  expect(await shared.ask()).toBe('a');
  expect(begun).toHaveLength(1);
  // However long it took.
  now += 1001;
  expect(await shared.ask()).toBe('a');
  expect(begun).toHaveLength(2);
});
