// An earlier operation from the audit log. Actions use it to enforce cooldowns and to refuse a retry after an
// unacknowledged failure.

import type {Text} from './message.ts';
import type {Instant} from './reading.ts';

export type PastOperation = {
  readonly runId: string;
  readonly action: string;
  readonly title: Text;
  /** When it ended, by the clock of the console that ran it. */
  readonly at: Instant;
  /** `done`, `failed`, `unknown` or `cancelled`, as in its audit log entry. */
  readonly result: string;
  /** Why it stopped early, or null if it completed or no reason was recorded. */
  readonly stop: Text | null;
  readonly operator: string;
  /** False if it ended before its first step or had nothing to change. It is true if that is unknown. */
  readonly touched: boolean;
  /** Its danger level was `safe`, for example because it only collected evidence. */
  readonly safe: boolean;
  /** The run that this operation acknowledged or undid, or null. */
  readonly settles: string | null;
};

/** Whether an operation that was not safe ended unsuccessfully after it changed, or may have changed, something. */
export function endedUnsuccessfully({result, touched, safe}: PastOperation): boolean {
  return result !== 'done' && touched && !safe;
}

/** Whether a later operation has acknowledged or undone this one. */
export function isAcknowledgedOrUndone({runId}: PastOperation, past: readonly PastOperation[]): boolean {
  return past.some(({settles, result}) => settles === runId && result === 'done');
}
