// Runs one canary stream: sequential attempts at a fixed interval, each recorded before the next one starts.

import type {AttemptResult} from '../../../base/core/drill/attempt.ts';
import {isHpchaError} from '../../../base/core/error.ts';
import {sleep} from '../../../base/system/sleep.ts';

/** `write` resolves if write number `seq` was acknowledged, and rejects otherwise. */
export type Canary = {
  write(seq: number, signal: AbortSignal): Promise<void>;
  close(): void;
};

export type Pace = {readonly periodMs: number; readonly timeoutMs: number};

/** Times are on this process's monotonic clock. */
export type RecordedAttempt = {
  readonly seq: number;
  readonly from: number;
  readonly to: number;
  readonly result: AttemptResult;
  readonly why?: string;
};

/**
 * Resolves after `stop` has aborted and the last attempt has ended or been abandoned. A failed attempt never makes it
 * reject.
 */
export async function runStream(
  canary: Canary,
  {periodMs, timeoutMs}: Pace,
  record: (attempt: RecordedAttempt) => void,
  stop: AbortSignal,
): Promise<void> {
  for (let seq = 1; !stop.aborted; seq += 1) {
    const from = performance.now();
    const outcome = await attempt(canary, seq, timeoutMs, stop);
    record({seq, from, to: performance.now(), ...outcome});
    await sleep(from + periodMs - performance.now(), stop);
  }
  canary.close();
}

type Outcome = Pick<RecordedAttempt, 'result' | 'why'>;

async function attempt(canary: Canary, seq: number, timeoutMs: number, stop: AbortSignal): Promise<Outcome> {
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = AbortSignal.any([timeout, stop]);
  const abandoned = new Promise<Outcome>((resolve) => {
    const end = (): void => resolve({result: 'info', why: stop.aborted ? 'stopped' : 'timeout'});
    if (signal.aborted) end();
    else signal.addEventListener('abort', end, {once: true});
  });
  const done = canary.write(seq, signal).then((): Outcome => ({result: 'ok'}), classify);
  return Promise.race([done, abandoned]);
}

/**
 * If the server returned an error or refused the connection, the write was certainly not applied. After a lost
 * connection, that is unknown.
 */
function classify(thrown: unknown): Outcome {
  if (!isHpchaError(thrown)) return {result: 'fail', why: 'other'};
  if (thrown.code === 'missing') return {result: 'fail', why: 'refused'};
  if (thrown.code === 'command') return {result: 'fail', why: thrown.programCode ?? 'error'};
  return {result: 'info', why: thrown.code};
}
