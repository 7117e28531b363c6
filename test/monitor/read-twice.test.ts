// The time that `status` gives its second collection while a controller is unreachable.

import {expect, it} from 'vitest';
import {timeoutAfterLossMs} from '../../src/engine/monitor/read-twice.ts';

it.each([
  [3000, 1000],
  [4000, 700],
  [4400, 300],
  [5200, 250],
])('after %i ms of the first collection, the second gets %i ms', (elapsedMs, timeoutMs) => {
  expect(timeoutAfterLossMs(elapsedMs)).toBe(timeoutMs);
});
