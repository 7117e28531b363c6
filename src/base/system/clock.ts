// The clock. It is injected, so that tests need not wait.

import type {Instant} from '../core/reading.ts';
import {sleep} from './sleep.ts';

export type Clock = {
  /** The wall clock, for timestamps. It jumps when it is corrected. */
  now(): Instant;
  /** For deadlines and durations. Only differences have a meaning, and they leave out a suspension of the host. */
  monotonicMs(): number;
  /** Resolves after the given time, or immediately when the signal aborts. */
  sleep(ms: number, signal?: AbortSignal): Promise<unknown>;
};

export const systemClock: Clock = {
  now: () => Date.now(),
  monotonicMs: () => performance.now(),
  sleep,
};
