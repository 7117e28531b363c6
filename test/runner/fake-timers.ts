// Fake timers that also cover node:timers/promises, which the drill engine uses for its pauses.

import {syncBuiltinESMExports} from 'node:module';
import timers from 'node:timers/promises';
import {vi} from 'vitest';

const realSleep = timers.setTimeout;

/** Like `setTimeout` of node:timers/promises without a value, but driven by the global timer that Vitest fakes. */
function fakeSleep(ms?: number, _value?: unknown, {signal}: {readonly signal?: AbortSignal} = {}): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = (): void => {
      clearTimeout(timer);
      reject(signal?.reason);
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve();
    }, ms);
    signal?.addEventListener('abort', abort, {once: true});
  });
}

export function useFakeTimers(): void {
  vi.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'Date']});
  Object.assign(timers, {setTimeout: fakeSleep});
  // Named imports keep the previous function until they are synchronised.
  syncBuiltinESMExports();
}

export function useRealTimers(): void {
  vi.useRealTimers();
  Object.assign(timers, {setTimeout: realSleep});
  syncBuiltinESMExports();
}
