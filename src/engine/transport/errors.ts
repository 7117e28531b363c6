// The errors and error helpers that all transports share.

import {cleanText} from '../../base/core/clean-text.ts';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';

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
