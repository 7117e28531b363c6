// The errors and error helpers that all transports share.

import {HpchaError, isHpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {cleanText} from './output.ts';

/** The error for an aborted call. It is `cancelled`, unless the abort reason is a timeout or an HpchaError. */
export function abortError(signal: AbortSignal, where: string): HpchaError {
  const reason: unknown = signal.reason;
  if (isHpchaError(reason)) return reason;
  if (reason instanceof Error && reason.name === 'TimeoutError') {
    return new HpchaError({code: 'timeout', where, what: t('timed out without a response'), cause: reason});
  }
  return new HpchaError({code: 'cancelled', where, what: t('cancelled before a response arrived')});
}

/** The error for `what` not finishing within `ms`. */
export function timeoutError(where: string, what: Text, ms: number): HpchaError {
  return new HpchaError({
    code: 'timeout',
    where,
    what: t('{what}: no response within {time}', {what, time: seconds(ms)}),
  });
}

/** The error for a connection lost during a command. The command's effect on the host is unknown. */
export function lostError(where: string, why: Text): HpchaError {
  return new HpchaError({
    code: 'unreachable',
    where,
    what: t('the connection was lost: {why}', {why}),
    hint: t('hpcha-tui reconnects automatically; the outcome of any command in progress is unknown'),
  });
}

/** Returns the code of a system error (such as ECONNREFUSED), if it has one. */
export function systemCode(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null || !('code' in error)) return undefined;
  return typeof error.code === 'string' ? error.code : undefined;
}

/** Returns the sanitised message of any thrown value. */
export function messageOf(thrown: unknown): string {
  return cleanText(thrown instanceof Error ? thrown.message : String(thrown));
}

/** Rounds to a tenth of a second. */
export function inSeconds(ms: number): number {
  return Number((ms / 1000).toFixed(1));
}

export function seconds(ms: number): string {
  return `${inSeconds(ms)} s`;
}

/** Returns the last lines of a command's output, for use in an error message. */
export function lastOutput(text: string): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return lines.slice(-3).join(' | ').slice(0, 400);
}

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

/** Resolves after the delay, or as soon as the signal aborts. It never rejects, so the caller must check the signal. */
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
