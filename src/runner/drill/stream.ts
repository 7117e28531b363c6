// One canary stream: attempt after attempt at its own pace, every one recorded before the next begins.

import {request} from 'node:https';
import {connect} from 'node:net';
import type {AttemptResult} from '../../core/drill/measure.ts';
import {isHpchaError} from '../../core/error.ts';
import {pauseUnlessAborted} from '../../transport/errors.ts';

/** Writes number `seq`; resolves when it was acknowledged, rejects otherwise. */
export type Canary = {
  write(seq: number, signal: AbortSignal): Promise<void>;
  close(): void;
};

export type Pace = {readonly periodMs: number; readonly timeoutMs: number};

/** Times on this process's monotonic clock. */
export type Recorded = {
  readonly seq: number;
  readonly from: number;
  readonly to: number;
  readonly result: AttemptResult;
  readonly why?: string;
};

/** Resolves when `stop` aborts and the last attempt has ended or was given up. Never rejects because of an attempt. */
export async function runStream(
  canary: Canary,
  {periodMs, timeoutMs}: Pace,
  record: (attempt: Recorded) => void,
  stop: AbortSignal,
): Promise<void> {
  for (let seq = 1; !stop.aborted; seq += 1) {
    const from = performance.now();
    const outcome = await attempt(canary, seq, timeoutMs, stop);
    record({seq, from, to: performance.now(), ...outcome});
    await pause(from + periodMs - performance.now(), stop);
  }
  canary.close();
}

type Outcome = Pick<Recorded, 'result' | 'why'>;

async function attempt(canary: Canary, seq: number, timeoutMs: number, stop: AbortSignal): Promise<Outcome> {
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = AbortSignal.any([timeout, stop]);
  const gaveUp = new Promise<Outcome>((resolve) => {
    const end = (): void => resolve({result: 'info', why: stop.aborted ? 'stopped' : 'timeout'});
    if (signal.aborted) end();
    else signal.addEventListener('abort', end, {once: true});
  });
  const done = canary.write(seq, signal).then((): Outcome => ({result: 'ok'}), classify);
  return Promise.race([done, gaveUp]);
}

/** A server that answered with an error, or was not there, has surely not applied it; a lost connection leaves that open. */
function classify(thrown: unknown): Outcome {
  if (!isHpchaError(thrown)) return {result: 'fail', why: 'other'};
  if (thrown.code === 'missing') return {result: 'fail', why: 'refused'};
  if (thrown.code === 'command') return {result: 'fail', why: answerWord(String(thrown.what))};
  return {result: 'info', why: thrown.code};
}

/** The server's own word for it: an SQL error number, a Redis error's first word, an exit code. */
function answerWord(what: string): string {
  return /answered:? (-?[A-Z]+|\d{4})/.exec(what)?.[1] ?? /exit code (\d+)/.exec(what)?.[0] ?? 'error';
}

export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return ms <= 0 || signal.aborted ? new Promise((resolve) => setImmediate(resolve)) : pauseUnlessAborted(ms, signal);
}

// Canaries of which none waits for the one before: what hangs must not hide that the service has come back meanwhile.

export type Ending = {readonly result: AttemptResult; readonly why?: string};

/** Begins one attempt; `end` counts once, and the attempt is over with it. Returns what gives it up. */
export type Connect = (end: (ending: Ending) => void) => () => void;

/** Resolves when `stop` aborts; what is open then ends within the pace's time-out. At most `timeoutMs / periodMs` are open at once. */
async function runOverlapping(
  connect: Connect,
  {periodMs, timeoutMs}: Pace,
  record: (attempt: Recorded) => void,
  stop: AbortSignal,
): Promise<void> {
  const begun = performance.now();
  for (let seq = 1; !stop.aborted; seq += 1) {
    overlappingAttempt(connect, timeoutMs, (ending, from) => record({seq, from, to: performance.now(), ...ending}));
    await pause(begun + seq * periodMs - performance.now(), stop);
  }
}

function overlappingAttempt(connect: Connect, timeoutMs: number, report: (ending: Ending, from: number) => void): void {
  const from = performance.now();
  let open = true;
  const end = (ending: Ending): void => {
    if (!open) return;
    open = false;
    clearTimeout(timer);
    report(ending, from);
    giveUp();
  };
  const timer = setTimeout(() => end({result: 'fail', why: 'timeout'}), timeoutMs);
  const giveUp = connect(end);
}

// The canary of the virtual address: a connection to a closed port many times a second, none waiting for the one before.

/** discard (RFC 863): nothing listens there, so the kernel of whoever holds the address refuses at once. */
const port = 9;

/** A knock that waits for an answer must not hold up the next: the address may come back in between. */
export async function runKnocks(
  address: string,
  pace: Pace,
  record: (attempt: Recorded) => void,
  stop: AbortSignal,
): Promise<void> {
  return runOverlapping(
    (end) => {
      const socket = connect({host: address, port});
      socket.once('connect', () => end({result: 'ok'}));
      socket.on('error', (error: Error & {readonly code?: string}) => {
        if (error.code === 'ECONNREFUSED') end({result: 'ok'});
        else end({result: 'fail', why: error.code ?? 'error'});
      });
      return () => socket.destroy();
    },
    pace,
    record,
    stop,
  );
}

// The canary of the web services: one question through the virtual address and nginx, each on a connection of its own, as a page's first.

/**
 * The metrics service's own word, which is good only while it has a fresh picture of the cluster from its realtime: what every page lives
 * on. Nothing of a person is needed for it, and nothing is written.
 */
const path = '/api/monitoring/healthz';

/** Answered with 200 is acknowledged; nginx's own 503 and a limit (429) are failures, by their number. */
export async function runVisits(
  address: string,
  pace: Pace,
  record: (attempt: Recorded) => void,
  stop: AbortSignal,
  port = 443,
): Promise<void> {
  return runOverlapping(
    (end) => {
      // Whose certificate it is, is another question: `test --test web` asks it.
      const asking = request({host: address, port, path, agent: false, rejectUnauthorized: false}, (answer) => {
        const {statusCode: status = 0} = answer;
        answer.resume();
        end(status === 200 ? {result: 'ok'} : {result: 'fail', why: String(status)});
      });
      asking.on('error', (error: Error & {readonly code?: string}) => {
        end({result: 'fail', why: error.code ?? 'error'});
      });
      asking.end();
      return () => void asking.destroy();
    },
    pace,
    record,
    stop,
  );
}
