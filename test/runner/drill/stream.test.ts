// A canary stream records why an attempt failed.

import {expect, test} from 'vitest';
import {HpchaError} from '../../../src/base/core/error.ts';
import {type RecordedAttempt, runStream} from '../../../src/engine/runner/drill/stream.ts';
import {commandFailed} from '../../../src/engine/runner/operations/contract.ts';

test.each([
  ['READONLY', new HpchaError({code: 'command', where: 'server1', what: 'any wording', programCode: 'READONLY'})],
  ['exit code 1', commandFailed('server1', ['sbatch'], {exitCode: 1, stdout: '', stderr: 'returned an error: NO'})],
  ['error', new HpchaError({code: 'command', where: 'server1', what: 'exit code 3 is only mentioned'})],
])('a rejected write is recorded as failed with the reason %s', async (why, error) => {
  const stop = new AbortController();
  const attempts: RecordedAttempt[] = [];
  const canary = {
    write: () => Promise.reject(error),
    close: () => undefined,
  };
  const record = (attempt: RecordedAttempt): void => {
    attempts.push(attempt);
    stop.abort();
  };
  await runStream(canary, {periodMs: 10, timeoutMs: 5_000}, record, stop.signal);
  expect(attempts).toMatchObject([{result: 'fail', why}]);
});
