// A canary stream records why an attempt failed. The reason is parsed from the transport's error messages.

import {expect, test} from 'vitest';
import {HpchaError} from '../../../src/core/error.ts';
import {type RecordedAttempt, runStream} from '../../../src/runner/drill/stream.ts';
import {t} from '../../../src/text/phrases.ts';

test.each([
  ['READONLY', t('{name} returned an error: {said}', {name: 'Redis on port 6379', said: 'READONLY not writable'})],
  ['1047', t('MariaDB error {code} ({name}): {what}', {code: 1047, name: 'ER_UNKNOWN_COM_ERROR', what: 'not ready'})],
  ['exit code 1', t('{name} ended with exit code {code}', {name: 'sbatch', code: 1})],
])('a rejected write is recorded as failed with the reason %s', async (why, what) => {
  const stop = new AbortController();
  const attempts: RecordedAttempt[] = [];
  const canary = {
    write: () => Promise.reject(new HpchaError({code: 'command', where: 'server1', what})),
    close: () => undefined,
  };
  const record = (attempt: RecordedAttempt): void => {
    attempts.push(attempt);
    stop.abort();
  };
  await runStream(canary, {periodMs: 10, timeoutMs: 5_000}, record, stop.signal);
  expect(attempts).toMatchObject([{result: 'fail', why}]);
});
