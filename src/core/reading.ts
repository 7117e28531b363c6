// A Reading: what we know about one thing, and how sure we are. Silence is never health.

import type {ErrorCode} from './error.ts';
import type {Text} from './message.ts';

/** Milliseconds since the epoch, on the clock of the machine that runs this program. */
export type Instant = number;

/** Why something could not be read, as plain data. */
export type ReadError = {readonly code: ErrorCode; readonly what: Text; readonly hint?: Text};

export type Reading<T> =
  /** Not asked, or the service is not enabled or not deployed there. No say in any verdict. */
  | {readonly kind: 'none'; readonly why: 'not-asked' | 'not-enabled' | 'not-deployed'}
  | {readonly kind: 'seen'; readonly value: T; readonly at: Instant; readonly tookMs: number}
  | {
      readonly kind: 'lost';
      readonly error: ReadError;
      readonly at: Instant;
      /** The first failure of a row of them; absent where this is the first. */
      readonly since?: Instant;
      readonly last?: {readonly value: T; readonly at: Instant};
    };

export const notAsked: Reading<never> = {kind: 'none', why: 'not-asked'};

/** The value if it was seen; the last value of a lost reading is for showing only, never for deciding. */
export function seenValue<T>(reading: Reading<T> | undefined): T | undefined {
  return reading?.kind === 'seen' ? reading.value : undefined;
}

/**
 * Keeps in a reading that got lost the last seen value, so that a screen can show it dimmed with its age, and when the failures
 * began, so that a retry does not look like a new outage.
 */
export function withLast<T>(now: Reading<T>, before: Reading<T> | undefined): Reading<T> {
  if (now.kind !== 'lost' || before === undefined || before.kind === 'none') return now;
  if (before.kind === 'seen') return {...now, last: {value: before.value, at: before.at}};
  const {last, since = before.at} = before;
  return {...now, since, ...(last === undefined ? {} : {last})};
}
