// Repeats an attempt until it succeeds or a limit is reached. p-retry cannot do this job: it has no injected
// clock, repeats only errors, and drops a result that arrives after an abort.

import {type Clock, systemClock} from './clock.ts';

export type RetryOptions<T> = {
  /** Whether a result is final. By default, every result is. */
  readonly until?: (result: T) => boolean;
  /** Whether an error is worth another attempt. By default, none is. */
  readonly retryIf?: (thrown: unknown) => boolean;
  readonly pauseMs: number;
  /** With this, the pause grows by half after each attempt, up to this length. */
  readonly maxPauseMs?: number;
  /** Makes each pause up to twice as long, so that competitors do not meet again. */
  readonly randomize?: boolean;
  readonly attempts?: number;
  /** The last attempt starts when this time is up. A running attempt is not interrupted. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal | undefined;
  readonly clock?: Clock;
};

/**
 * Returns or throws what the last attempt did, also when a limit or the signal stopped the attempts. The caller
 * therefore tests the result again. There is always one attempt.
 */
export async function retry<T>(attempt: (number: number) => Promise<T>, options: RetryOptions<T>): Promise<T> {
  const {until = () => true, retryIf = () => false, attempts = Infinity, signal, clock = systemClock} = options;
  const {maxPauseMs = options.pauseMs} = options;
  const deadline = clock.monotonicMs() + (options.timeoutMs ?? Infinity);
  for (let number = 1, {pauseMs} = options; ; number += 1, pauseMs = Math.min(maxPauseMs, pauseMs * 1.5)) {
    const outcome = attempt(number);
    const isFinal = await outcome.then(until, (thrown: unknown) => !retryIf(thrown));
    const leftMs = deadline - clock.monotonicMs();
    if (isFinal || number >= attempts || leftMs <= 0 || signal?.aborted) return outcome;
    await clock.sleep(Math.min(options.randomize ? pauseMs * (1 + Math.random()) : pauseMs, Math.ceil(leftMs)), signal);
    if (signal?.aborted) return outcome;
  }
}
