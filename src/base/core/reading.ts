// A reading is the result of one probe: a value, a failure, or nothing because the probe did not run. Keeping these
// apart ensures that a failed probe is never mistaken for health.

import type {ErrorCode} from './error.ts';
import type {Text} from './message.ts';

/** Milliseconds since 1970, by the clock of the host that runs this program. */
export type Instant = number;

/** Why a probe failed, as plain data. */
export type ReadError = {readonly code: ErrorCode; readonly what: Text; readonly hint?: Text};

export type Reading<T> =
  /** The probe did not run, or the service is not enabled or not deployed on that host. It affects no verdict. */
  | {readonly kind: 'none'; readonly why: 'not-asked' | 'not-enabled' | 'not-deployed'}
  | {readonly kind: 'seen'; readonly value: T; readonly at: Instant; readonly tookMs: number}
  | {
      readonly kind: 'lost';
      readonly error: ReadError;
      readonly at: Instant;
      /** The time of the first of several consecutive failures. It is absent if this is the first. */
      readonly since?: Instant;
      readonly last?: {readonly value: T; readonly at: Instant};
    };

export const notAsked: Reading<never> = {kind: 'none', why: 'not-asked'};

/**
 * The value of a successful reading. The last value of a failed (`lost`) reading is only for display, never for
 * decisions.
 */
export function readingValue<T>(reading: Reading<T> | undefined): T | undefined {
  return reading?.kind === 'seen' ? reading.value : undefined;
}

/**
 * Adds two things to a failed reading: the last good value, which a screen shows dimmed with its age, and the time when
 * the failures began, so that a retry does not look like a new outage.
 */
export function withLastGoodValue<T>(now: Reading<T>, before: Reading<T> | undefined): Reading<T> {
  if (now.kind !== 'lost' || before === undefined || before.kind === 'none') return now;
  if (before.kind === 'seen') return {...now, last: {value: before.value, at: before.at}};
  const {last, since = before.at} = before;
  return {...now, since, ...(last === undefined ? {} : {last})};
}
