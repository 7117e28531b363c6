// When slurmctld serves, pauses or gives way, and when the reserved disk space is released.

import {expect, test} from 'vitest';
import {decideServing} from '../../src/supervisor/active/serve-decision.ts';
import {fullReserve, wantedReserve} from '../../src/supervisor/store/disk-reserve.ts';

const healthy = {
  ...{hasLeaseExpired: false, leaseRemainingMs: 3000, renewalError: null, saveDelayMs: 0, saveError: null},
  ...{diskFault: null, overdueSaveMs: 4000, unresponsiveMs: 2000, maxUnresponsiveMs: 32_000},
};

test.each([
  [{}, 'serve', undefined],
  [{leaseRemainingMs: 0}, 'pause', 'quorum'],
  [{leaseRemainingMs: -31_000}, 'resign', 'quorum'],
  [{hasLeaseExpired: true}, 'resign', 'quorum'],
  [{saveDelayMs: 4000}, 'serve', undefined],
  [{saveDelayMs: 6000}, 'pause', 'save'],
  [{saveDelayMs: 31_000}, 'resign', 'save'],
  [{diskFault: {ms: 20_000}}, 'serve', undefined],
  [{diskFault: {ms: 31_000}}, 'resign', 'save'],
  [{overdueSaveMs: 25_000}, 'serve', 'save'],
  [{overdueSaveMs: 100_000}, 'resign', 'save'],
  [{unresponsiveMs: 33_000}, 'resign', 'host'],
])('with %j the decision is to %s (%s)', (change, kind, problem) => {
  const decision = decideServing({...healthy, ...change});
  expect([decision.kind, decision.problem?.kind]).toEqual([kind, problem]);
});

test.each([8, 100, 10_000])(
  'on a full disk of %i GiB, the released space stays below the 1 %% that Gluster keeps',
  (gib) => {
    const totalBytes = gib * 1024 ** 3;
    const reserve = fullReserve(totalBytes);
    expect(wantedReserve({totalBytes, freeBytes: totalBytes / 2, reservedBytes: 0})).toBe(reserve);
    const reservedBytes = wantedReserve({totalBytes, freeBytes: 0, reservedBytes: reserve});
    const freeBytes = reserve - reservedBytes;
    expect(freeBytes).toBeGreaterThan(0);
    expect(2 * freeBytes).toBeLessThan(totalBytes / 100);
    expect(wantedReserve({totalBytes, freeBytes, reservedBytes})).toBe(reservedBytes);
  },
);
