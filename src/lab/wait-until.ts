// Polls a condition until it holds.

import {HpchaError} from '../base/core/error.ts';
import {retry} from '../base/system/retry.ts';
import {throwIfCancelled} from '../base/system/sleep.ts';

export type WaitOptions = {
  readonly what: string;
  readonly where: string;
  readonly timeoutMs: number;
  readonly everyMs?: number;
  readonly signal?: AbortSignal | undefined;
  readonly hint?: string;
};

/** Calls `read` until it returns true. Throws `timeout` or `cancelled`. */
export async function waitUntil(read: () => Promise<boolean>, options: WaitOptions): Promise<void> {
  const {what, where, timeoutMs, everyMs = 20, signal, hint} = options;
  throwIfCancelled(signal, where);
  if (await retry(read, {until: Boolean, pauseMs: everyMs, timeoutMs, signal})) return;
  throwIfCancelled(signal, where);
  throw new HpchaError({code: 'timeout', where, what: `waited ${timeoutMs / 1000} s for ${what}`, ...(hint && {hint})});
}
