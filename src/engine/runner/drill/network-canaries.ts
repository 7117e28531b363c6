// The canaries for the VIP and the web services. Their attempts overlap, so that a hanging attempt cannot hide that the
// service has already recovered.

import {connect} from 'node:net';
import type {AttemptResult} from '../../../base/core/drill/attempt.ts';
import {type HttpError, httpRequest} from '../../../base/system/http-request.ts';
import {sleep} from '../../../base/system/sleep.ts';
import type {Pace, RecordedAttempt} from './stream.ts';

export type AttemptEnd = {readonly result: AttemptResult; readonly why?: string};

/** Starts one attempt and returns a function that abandons it. Only the first call of `end` counts. */
export type StartAttempt = (end: (ending: AttemptEnd) => void) => () => void;

/**
 * Resolves when `stop` aborts. Open attempts then end within their timeout. At most `timeoutMs / periodMs` attempts are
 * open concurrently.
 */
export async function runOverlapping(
  connect: StartAttempt,
  {periodMs, timeoutMs}: Pace,
  record: (attempt: RecordedAttempt) => void,
  stop: AbortSignal,
): Promise<void> {
  const startedAt = performance.now();
  for (let seq = 1; !stop.aborted; seq += 1) {
    overlappingAttempt(connect, timeoutMs, (ending, from) => record({seq, from, to: performance.now(), ...ending}));
    await sleep(startedAt + seq * periodMs - performance.now(), stop);
  }
}

function overlappingAttempt(
  connect: StartAttempt,
  timeoutMs: number,
  report: (ending: AttemptEnd, from: number) => void,
): void {
  const from = performance.now();
  let open = true;
  const end = (ending: AttemptEnd): void => {
    if (!open) return;
    open = false;
    clearTimeout(timer);
    report(ending, from);
    abandon();
  };
  const timer = setTimeout(() => end({result: 'fail', why: 'timeout'}), timeoutMs);
  const abandon = connect(end);
}

/** The discard port (RFC 863). Nothing listens on it, so the kernel of the VIP's owner refuses immediately. */
const port = 9;

/**
 * The VIP canary connects to a closed port many times a second. A refused connection proves that a host holds the VIP.
 */
export async function runVipCanary(
  address: string,
  pace: Pace,
  record: (attempt: RecordedAttempt) => void,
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
 * The metrics service is healthy only while it has a fresh cluster status from the realtime service, on which every
 * page depends. The endpoint needs no login and writes nothing.
 */
const healthPath = '/api/monitoring/healthz';

/**
 * The web canary sends each request through the VIP and nginx on a new connection. Status 200 is an acknowledgement.
 * Any other status, such as nginx's 503 or a 429, is recorded as a failure.
 */
export async function runWebCanary(
  address: string,
  pace: Pace,
  record: (attempt: RecordedAttempt) => void,
  stop: AbortSignal,
  port = 443,
): Promise<void> {
  return runOverlapping(
    (end) => {
      // The certificate is not validated here. `test --test web` checks it.
      const abandoned = new AbortController();
      const options = {
        agent: false,
        rejectUnauthorized: false,
        timeoutMs: 2 * pace.timeoutMs,
        signal: abandoned.signal,
      };
      httpRequest(`https://${address}:${port}${healthPath}`, options).then(
        ({status}) => end(status === 200 ? {result: 'ok'} : {result: 'fail', why: String(status)}),
        ({code = 'error'}: HttpError) => end({result: 'fail', why: code}),
      );
      return () => abandoned.abort();
    },
    pace,
    record,
    stop,
  );
}
