// An abortable delay between the attempts of a probe or check.

import {HpchaError} from '../core/error.ts';
import {t} from '../text/phrases.ts';

/** Resolves after the delay. Rejects with `cancelled` if the signal aborts first. */
export function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const cancelled = (): HpchaError =>
      new HpchaError({code: 'cancelled', where: 'probe', what: t('cancelled while waiting')});
    if (signal.aborted) return reject(cancelled());
    const onAbort = (): void => {
      clearTimeout(timer);
      reject(cancelled());
    };
    const timer = setTimeout(() => {
      signal.removeEventListener('abort', onAbort);
      resolve();
    }, milliseconds);
    signal.addEventListener('abort', onAbort, {once: true});
  });
}
