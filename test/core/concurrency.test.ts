// The order, the limit and the error handling of concurrent work on many hosts.

import {setTimeout as sleep} from 'node:timers/promises';
import {expect, test} from 'vitest';
import {mapConcurrently} from '../../src/base/core/concurrency.ts';

test('results keep the order of the items, and no more items than the limit run concurrently', async () => {
  let running = 0;
  let peak = 0;
  const work = async (delayMs: number): Promise<number> => {
    running += 1;
    peak = Math.max(peak, running);
    await sleep(delayMs);
    running -= 1;
    return delayMs;
  };
  expect(await mapConcurrently([30, 1, 10, 2], work, 2)).toEqual([30, 1, 10, 2]);
  expect(peak).toBe(2);
});

test('the first error rejects unwrapped, without waiting for an item that hangs', async () => {
  const error = new Error('server2 failed');
  const work = (host: string): Promise<void> =>
    host === 'server2' ? Promise.reject(error) : new Promise(() => undefined);
  await expect(mapConcurrently(['server1', 'server2'], work)).rejects.toBe(error);
});
