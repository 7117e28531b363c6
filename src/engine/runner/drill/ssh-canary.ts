// The canary for ssh through the VIP. It needs no account, because it stops after the key exchange has begun.

import {requestHostKey} from '../../transport/request-host-key.ts';
import {runOverlapping} from './network-canaries.ts';
import type {Pace, RecordedAttempt} from './stream.ts';

/** An attempt succeeds if sshd presents the same host key as in the first attempt. Users are refused otherwise. */
export async function runSshCanary(
  address: string,
  port: number,
  pace: Pace,
  record: (attempt: RecordedAttempt) => void,
  stop: AbortSignal,
): Promise<void> {
  let firstKey: Buffer | undefined;
  return runOverlapping(
    (end) =>
      requestHostKey(address, port, pace.timeoutMs * 2, (response) => {
        if ('errorCode' in response) return end({result: 'fail', why: response.errorCode});
        firstKey ??= response.key;
        end(response.key.equals(firstKey) ? {result: 'ok'} : {result: 'fail', why: 'host key changed'});
      }),
    pace,
    record,
    stop,
  );
}
