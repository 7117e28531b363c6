// A survey waits for a slow login, but not for a refused one.

import {afterEach, beforeEach, expect, it, vi} from 'vitest';
import {HpchaError} from '../../src/base/core/error.ts';
import {awaitLogin} from '../../src/probes/slow-logins.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Like the ssh session: a caller waits until `patienceMs`, while the login goes on until `doneMs`. */
async function waited(patienceMs: number, doneMs: number) {
  const start = performance.now();
  const elapsed = () => performance.now() - start;
  const ping = async () => {
    await new Promise((resolve) => setTimeout(resolve, Math.max(0, patienceMs - elapsed())));
    if (elapsed() < doneMs) throw new HpchaError({code: 'unreachable', where: 'node001', what: 'no login yet'});
  };
  const done = awaitLogin({ping}, 60_000, new AbortController().signal).then(elapsed);
  await vi.advanceTimersByTimeAsync(10_000);
  return done;
}

it('waits for a login that takes longer than a probe would wait', async () => {
  expect(await waited(4000, 6500)).toBeCloseTo(6500, -2);
});

it('does not retry a connection that was refused', async () => {
  expect(await waited(20, Infinity)).toBe(20);
});
