// Runs one read under its timeout and turns the outcome into a Reading. Any failure becomes `lost`, never a value.

import {HpchaError, toHpchaError} from '../base/core/error.ts';
import type {Instant, Reading} from '../base/core/reading.ts';
import {t} from '../base/text/phrases.ts';

export type AttemptOptions = {
  readonly where: string;
  readonly timeoutMs: number;
  readonly now: () => Instant;
  /** Aborting it cancels the read. If the abort reason is an HpchaError, it becomes the error of the reading. */
  readonly signal: AbortSignal;
};

/** Never rejects, and returns within the timeout even if `read` ignores its signal. */
export async function attemptRead<T>(
  read: (signal: AbortSignal) => Promise<T | 'not-deployed'>,
  options: AttemptOptions,
): Promise<Reading<T>> {
  const started = options.now();
  const limit = new AbortController();
  const aborted = rejectOnAbort(limit.signal, options.where);
  const onAbort = (): void => limit.abort(options.signal.reason);
  if (options.signal.aborted) onAbort();
  options.signal.addEventListener('abort', onAbort, {once: true});
  const timer = setTimeout(() => limit.abort(timeoutError(options)), options.timeoutMs);
  try {
    const value = await Promise.race([aborted, read(limit.signal)]);
    const at = options.now();
    return value === 'not-deployed'
      ? {kind: 'none', why: 'not-deployed'}
      : {kind: 'seen', value: value as T, at, tookMs: at - started};
  } catch (thrown) {
    return lostReading(thrown, options);
  } finally {
    clearTimeout(timer);
    options.signal.removeEventListener('abort', onAbort);
    // Cancel whatever is still running. After a completed read this has no effect.
    limit.abort(timeoutError(options));
  }
}

export function lostReading(
  thrown: unknown,
  options: Pick<AttemptOptions, 'where' | 'now'>,
): Extract<Reading<never>, {kind: 'lost'}> {
  const {code, what, hint} = toHpchaError(thrown, options.where);
  return {kind: 'lost', error: {code, what, ...(hint === undefined ? {} : {hint})}, at: options.now()};
}

function rejectOnAbort(signal: AbortSignal, where: string): Promise<never> {
  const promise = new Promise<never>((_resolve, reject) => {
    signal.addEventListener('abort', () => reject(abortReason(signal, where)), {once: true});
  });
  // The race may settle first, in which case nothing awaits this rejection.
  promise.catch(() => undefined);
  return promise;
}

function abortReason(signal: AbortSignal, where: string): HpchaError {
  const reason: unknown = signal.reason;
  if (reason instanceof Error && 'isHpchaError' in reason) return toHpchaError(reason, where);
  return new HpchaError({code: 'cancelled', where, what: t('the probe was cancelled')});
}

function timeoutError(options: AttemptOptions): HpchaError {
  const what = t('no response within {seconds} s', {seconds: (options.timeoutMs / 1000).toFixed(1)});
  return new HpchaError({
    code: 'timeout',
    where: options.where,
    what,
    hint: t('if the SSH login is slow, increase --timeout'),
  });
}
