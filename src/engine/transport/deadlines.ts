// Waits that always finish: by a result, a deadline or the caller's signal.

import type {HpchaError} from '../../base/core/error.ts';
import {abortError} from './errors.ts';

export type Bounds = {
  readonly signal: AbortSignal;
  /** Milliseconds. */
  readonly timeoutMs: number;
  /** The host to name in the error. */
  readonly where: string;
  readonly onTimeout: () => HpchaError;
};

/**
 * Turns a callback-style operation into a promise that always settles: by its result, its deadline or the signal.
 * `start` receives resolve and reject. The function that it returns is called to abandon the operation if the deadline
 * or the signal comes first. Settling a second time has no effect.
 */
export function bounded<T>(
  bounds: Bounds,
  start: (resolve: (value: T) => void, reject: (error: unknown) => void) => () => void,
): Promise<T> {
  const {signal} = bounds;
  return new Promise<T>((resolve, reject) => {
    if (signal.aborted) {
      reject(abortError(signal, bounds.where));
      return;
    }
    let done = false;
    let abandon: (() => void) | undefined;
    const finish = (act: () => void): void => {
      if (done) return;
      done = true;
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
      act();
    };
    const giveUp = (error: HpchaError): void =>
      finish(() => {
        reject(error);
        abandon?.();
      });
    const onAbort = (): void => giveUp(abortError(signal, bounds.where));
    const timer = setTimeout(() => giveUp(bounds.onTimeout()), bounds.timeoutMs);
    signal.addEventListener('abort', onAbort, {once: true});
    try {
      abandon = start(
        (value) => finish(() => resolve(value)),
        (error) => finish(() => reject(error)),
      );
    } catch (error) {
      finish(() => reject(error));
    }
  });
}

/** Waits for a shared promise. A timeout or abort stops only this wait, not the work itself. */
export function waitFor<T>(bounds: Bounds, shared: Promise<T>): Promise<T> {
  return bounded<T>(bounds, (resolve, reject) => {
    shared.then(resolve, reject);
    return () => undefined;
  });
}
