// The failures that every way of reaching a host shares, and the deadlines that end in one.

import {HpchaError, isHpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {cleanText} from './output.ts';

/** The caller gave up. A signal that carries a timeout or one of our own errors says so instead. */
export function abortError(signal: AbortSignal, where: string): HpchaError {
  const reason: unknown = signal.reason;
  if (isHpchaError(reason)) return reason;
  if (reason instanceof Error && reason.name === 'TimeoutError') {
    return new HpchaError({code: 'timeout', where, what: t('timed out without a response'), cause: reason});
  }
  return new HpchaError({code: 'cancelled', where, what: t('cancelled before a response arrived')});
}

/** `what` did not end within `ms`. */
export function timeoutError(where: string, what: Text, ms: number): HpchaError {
  return new HpchaError({
    code: 'timeout',
    where,
    what: t('{what}: no response within {time}', {what, time: seconds(ms)}),
  });
}

/** The connection went away while something was under way: what it did on the host is not known. */
export function lostError(where: string, why: Text): HpchaError {
  return new HpchaError({
    code: 'unreachable',
    where,
    what: t('the connection was lost: {why}', {why}),
    hint: t('hpcha-tui reconnects automatically; the outcome of any command in progress is unknown'),
  });
}

/** A system error's code (ECONNREFUSED …), if it has one. */
export function systemCode(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null || !('code' in error)) return undefined;
  return typeof error.code === 'string' ? error.code : undefined;
}

/** The message of anything thrown, safe to show. */
export function messageOf(thrown: unknown): string {
  return cleanText(thrown instanceof Error ? thrown.message : String(thrown));
}

/** To a tenth. */
export function inSeconds(ms: number): number {
  return Number((ms / 1000).toFixed(1));
}

export function seconds(ms: number): string {
  return `${inSeconds(ms)} s`;
}

/** The last lines of what a command said, for an error's sentence. */
export function lastOutput(text: string): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return lines.slice(-3).join(' | ').slice(0, 400);
}

// Turns a callback-style operation into a promise that always ends: by its answer, by its deadline, or by the caller's signal.

export type Bounds = {
  readonly signal: AbortSignal;
  /** Milliseconds. */
  readonly timeoutMs: number;
  /** Host, for the error that says who cancelled. */
  readonly where: string;
  readonly onTimeout: () => HpchaError;
};

/**
 * Calls `start` with the two ways to settle; what it returns is called when the deadline or the signal came first, and gives up
 * whatever is under way. Settling twice does nothing.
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

/** Waits for a promise that others share: giving up the wait leaves the work itself alone. */
export function waitFor<T>(bounds: Bounds, shared: Promise<T>): Promise<T> {
  return bounded<T>(bounds, (resolve, reject) => {
    shared.then(resolve, reject);
    return () => undefined;
  });
}

// Waits a moment between two attempts, or no longer than anybody wants the next one.

/** Resolves after that many milliseconds, or as soon as the signal fires; who goes on looks at the signal. */
export function pauseUnlessAborted(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) {
      resolve();
      return;
    }
    const done = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, ms);
    signal.addEventListener('abort', done, {once: true});
  });
}
