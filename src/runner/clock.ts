// The Runner's clock. It is injected, so that tests need not wait.

import type {Instant} from '../core/reading.ts';
import {pauseUnlessAborted} from '../transport/deadlines.ts';

export type Clock = {
  now(): Instant;
  /** Resolves after the given time, or immediately when the signal aborts. */
  sleep(ms: number, signal: AbortSignal): Promise<void>;
};

export const systemClock: Clock = {
  now: () => Date.now(),
  sleep: pauseUnlessAborted,
};
