// The cache that lets many clients share one request.

import {expect, it, vi} from 'vitest';
import {createTtlCache} from '../../../src/portal/metrics/ttl-cache.ts';

function setUp() {
  const clock = {at: 1000};
  return {
    clock,
    cached: createTtlCache<string>({ttlMs: 500, maxEntries: 2, now: () => clock.at}),
    load: vi.fn(async () => 'value'),
  };
}

it('loads once for concurrent callers, and again after the entry has expired', async () => {
  const {clock, cached, load} = setUp();
  await Promise.all([cached('a', load), cached('a', load)]);
  clock.at += 499;
  await cached('a', load);
  expect(load).toHaveBeenCalledTimes(1);
  clock.at += 2;
  await cached('a', load);
  expect(load).toHaveBeenCalledTimes(2);
});

it('passes a failure to the caller and does not cache it', async () => {
  const {cached, load} = setUp();
  await expect(cached('a', () => Promise.reject(new Error('down')))).rejects.toThrow('down');
  expect(await cached('a', load)).toBe('value');
});

it('evicts an entry when it is full', async () => {
  const {cached, load} = setUp();
  for (const key of ['a', 'b', 'c', 'a']) await cached(key, load);
  expect(load).toHaveBeenCalledTimes(4);
});
