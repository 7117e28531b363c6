// Polls a condition until it holds.

import {setTimeout as delay} from 'node:timers/promises';
import {HpchaError} from '../base/core/error.ts';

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
  const end = performance.now() + options.timeoutMs;
  for (;;) {
    throwIfCancelled(options.signal, options.where);
    if (await read()) return;
    if (performance.now() > end) {
      throw new HpchaError({
        code: 'timeout',
        where: options.where,
        what: `waited ${options.timeoutMs / 1000} s for ${options.what}`,
        ...(options.hint === undefined ? {} : {hint: options.hint}),
      });
    }
    await delay(options.everyMs ?? 20);
  }
}

export function throwIfCancelled(signal: AbortSignal | undefined, where: string): void {
  if (signal?.aborted === true) throw new HpchaError({code: 'cancelled', where, what: 'cancelled'});
}
