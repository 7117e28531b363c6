// Waits for a time that a signal can cut short.

import {setImmediate, setTimeout} from 'node:timers/promises';
import {HpchaError} from '../core/error.ts';

/**
 * Resolves to true after the time, or to false as soon as the signal aborts. It always yields to the event loop, so a
 * loop that sleeps cannot starve it.
 */
export function sleep(ms: number, signal?: AbortSignal): Promise<boolean> {
  return setTimeout(Math.max(0, ms), true, {signal}).catch(() => setImmediate(false));
}

/** Throws `cancelled` if the signal has aborted. */
export function throwIfCancelled(signal: AbortSignal | undefined, where: string): void {
  if (signal?.aborted === true) throw new HpchaError({code: 'cancelled', where, what: 'cancelled'});
}
