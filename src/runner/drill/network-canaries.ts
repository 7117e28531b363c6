// The canaries for the VIP and the web services. Their attempts overlap, so that a hanging attempt cannot hide that the
// service has already recovered.

import {request} from 'node:https';
import {connect} from 'node:net';
import type {AttemptResult} from '../../core/drill/attempt.ts';
import {type Pace, pause, type Recorded} from './stream.ts';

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
