// retry and sleep, on short real times.

import {expect, it, vi} from 'vitest';
import {retry} from '../../src/base/system/retry.ts';
import {sleep} from '../../src/base/system/sleep.ts';

const count = async (number) => number;

it('returns the first final result', async () => {
  expect(await retry(count, {until: (number) => number === 3, pauseMs: 1})).toBe(3);
});

it('returns the last result when the attempts or the time run out', async () => {
  expect(await retry(count, {until: () => false, pauseMs: 1, attempts: 4})).toBe(4);
  expect(await retry(count, {until: () => false, pauseMs: 60_000, timeoutMs: -5})).toBe(1);
});

it('repeats only the errors that are worth it, and throws the last one unchanged', async () => {
  const errors = [new TypeError('busy'), new TypeError('busy'), new RangeError('broken')];
  const attempt = (number) => Promise.reject(errors[number - 1]);
  const retryIf = ({message}) => message === 'busy';
  await expect(retry(attempt, {retryIf, pauseMs: 1})).rejects.toBe(errors[2]);
  await expect(retry(attempt, {retryIf, pauseMs: 1, attempts: 2})).rejects.toBe(errors[1]);
  await expect(retry(attempt, {pauseMs: 1})).rejects.toBe(errors[0]);
});

it('keeps the last result when the signal aborts a pause, and makes one attempt if it was aborted before', async () => {
  const attempt = vi.fn(count);
  expect(await retry(attempt, {until: () => false, pauseMs: 60_000, signal: AbortSignal.timeout(5)})).toBe(1);
  expect(await retry(attempt, {until: () => false, pauseMs: 60_000, signal: AbortSignal.abort()})).toBe(1);
  expect(attempt).toHaveBeenCalledTimes(2);
});

it('sleep reports whether it lasted the whole time', async () => {
  expect([await sleep(-1), await sleep(60_000, AbortSignal.timeout(1))]).toEqual([true, false]);
});
