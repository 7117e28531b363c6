// When slurmctld serves, pauses or gives way.

import {expect, test} from 'vitest';
import {decideServing} from '../../src/controller/supervisor/active/serve-decision.ts';

const healthy = {
  ...{hasLeaseExpired: false, leaseRemainingMs: 3000, renewalError: null, saveDelayMs: 0, saveError: null},
  ...{diskFault: null, overdueSaveMs: 4000, unresponsiveMs: 2000, maxUnresponsiveMs: 32_000, messageTimeoutMs: 20_000},
};

test.each([
  [{}, 'serve', undefined],
  [{leaseRemainingMs: 0}, 'pause', 'quorum'],
  [{leaseRemainingMs: -31_000}, 'resign', 'quorum'],
  [{hasLeaseExpired: true}, 'resign', 'quorum'],
  [{saveDelayMs: 4000}, 'serve', undefined],
  [{saveDelayMs: 6000}, 'pause', 'save'],
  [{saveDelayMs: 31_000}, 'resign', 'save'],
  [{holdsMessages: true, saveDelayMs: 60_000, sinceSaveProgressMs: 4000}, 'serve', undefined],
  [{holdsMessages: true, saveDelayMs: 9000, sinceSaveProgressMs: 60_000}, 'serve', undefined],
  [{holdsMessages: true, saveDelayMs: 11_000, sinceSaveProgressMs: 11_000}, 'pause', 'save'],
  [{holdsMessages: true, saveDelayMs: 6000, sinceSaveProgressMs: 6000, messageTimeoutMs: 10_000}, 'pause', 'save'],
  [{holdsMessages: true, saveDelayMs: 11_000, sinceSaveProgressMs: 11_000, messageTimeoutMs: 60_000}, 'pause', 'save'],
  [{diskFault: {ms: 20_000}}, 'serve', undefined],
  [{diskFault: {ms: 31_000}}, 'resign', 'save'],
  [{overdueSaveMs: 25_000}, 'serve', 'save'],
  [{overdueSaveMs: 100_000}, 'resign', 'save'],
  [{unresponsiveMs: 33_000}, 'resign', 'host'],
])('with %j the decision is to %s (%s)', (change, kind, problem) => {
  const decision = decideServing({...healthy, ...change});
  expect([decision.kind, decision.problem?.kind]).toEqual([kind, problem]);
});
