// The expected wait in words.

import {expect, it} from 'vitest';
import {waitText} from '../../../browser/dashboard/my-overview/wait-text.ts';
import {textOf} from '../../../browser/shared/words/catalogue.ts';

const textFor = (partition: Parameters<typeof waitText>[0]) =>
  waitText(partition, (id, params) => textOf('en', id, params));

it.each([
  [0, false, 'none'],
  [1, false, 'about 1 min'],
  [7100, false, 'about 2 h'],
  [3 * 86_400, true, 'about 3 days or more'],
  [null, true, 'no estimate'],
])('a wait of %s s (partial: %s) reads "%s"', (seconds, isPartial, text) => {
  expect(textFor({up: true, wait: {jobsAhead: 0, seconds, isPartial}})).toBe(text);
});

it('promises nothing if the partition is down or Slurm hides the jobs', () => {
  expect([true, false].map((up) => textFor({up, wait: null}))).toEqual(['no estimate', 'partition unavailable']);
});
