// The clock that the Runner is handed, so that tests do not wait.

import type {Instant} from '../core/reading.ts';
import {pauseUnlessAborted} from '../transport/errors.ts';

export type Clock = {
  now(): Instant;
  /** Resolves after that many milliseconds, or at once when the signal aborts. */
  sleep(ms: number, signal: AbortSignal): Promise<void>;
};

export const systemClock: Clock = {
  now: () => Date.now(),
  sleep: pauseUnlessAborted,
};
