// What a list of jobs shows comes back out of its address, whatever somebody typed, and nothing else gets in.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {dayChoices, filterOf, formatListView, parseListView} from '../../../browser/shared/jobs/job-filter.ts';

const first = {phase: 'all', name: '', user: '', days: 7, page: 1} as const;

it('is in the address, and a list as it begins has none', () => {
  const shown = fc.record({
    phase: fc.constantFrom('all', 'waiting', 'running', 'ended'),
    name: fc.string({maxLength: 256}),
    user: fc.string({maxLength: 32}),
    days: fc.constantFrom(...dayChoices),
    page: fc.integer({min: 1, max: 100_000}),
  });
  const comesBack = fc.property(shown, (one) => {
    expect(parseListView(new URLSearchParams(formatListView(one)))).toEqual(one);
  });
  fc.assert(comesBack, {seed: 18, numRuns: 200});
  expect(formatListView(first)).toBe('');
});

it('is as a list begins where an address says anything else', () => {
  for (const query of ['', 'page=0&days=8&phase=dead', 'page=-1', 'page=1.5&days=x', 'page=1e99']) {
    expect(parseListView(new URLSearchParams(query))).toEqual(first);
  }
});

it('asks for own jobs, for all, or for those of one account', () => {
  expect(filterOf({...first, page: 3}, 'mine')).toMatchObject({user: 'me', offset: 100, limit: 50, days: 7});
  expect(filterOf(first, 'all').user).toBe('all');
  expect(filterOf({...first, user: 'kim'}, 'all').user).toBe('kim');
  expect(filterOf({...first, user: 'Kim!'}, 'all').user).toBe('all');
});
