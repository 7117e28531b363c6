// An abortable delay between the attempts of a probe or check.

import {setTimeout as sleep} from 'node:timers/promises';
import {HpchaError} from '../base/core/error.ts';
import {t} from '../base/text/phrases.ts';

/** Resolves after the delay. Rejects with `cancelled` if the signal aborts first. */
export async function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  try {
    await sleep(milliseconds, undefined, {signal});
  } catch (cause) {
    throw new HpchaError({code: 'cancelled', where: 'probe', what: t('cancelled while waiting'), cause});
  }
}
