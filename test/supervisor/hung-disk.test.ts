// How a supervisor notices a failed disk, and loses the lease even if it hangs. The scenario hung-disk uses a real one.

import {afterEach, beforeEach, expect, test, vi} from 'vitest';
import {watchDisk} from '../../src/controller/supervisor/disk-watch.ts';
import {HeldLease} from '../../src/controller/supervisor/lease/held-lease.ts';
import {readLeaseRecords} from '../../src/controller/supervisor/lease/records.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {threeHosts} from './support.ts';

beforeEach(() => void vi.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'performance']}));
afterEach(() => void vi.useRealTimers());

const watch = (writeFile) =>
  watchDisk({...linux, files: {writeFile, rm: async () => undefined}}, '/state', new AbortController().signal);

test('a write that hangs is a fault after 5 s, until it finishes', async () => {
  const {promise, resolve} = Promise.withResolvers();
  const fault = watch(() => promise);
  await vi.advanceTimersByTimeAsync(4000);
  expect(fault()).toBeNull();
  await vi.advanceTimersByTimeAsync(30_000);
  expect(fault()).toEqual({ms: 34_000, isHung: true, detail: 'a write to /state does not finish'});
  resolve();
  await vi.advanceTimersByTimeAsync(1);
  expect(fault()).toBeNull();
});

test('writes that keep failing are one fault, which has their error', async () => {
  const fault = watch(() => Promise.reject(new Error('EROFS')));
  await vi.advanceTimersByTimeAsync(31_000);
  expect(fault()).toEqual({ms: 31_000, isHung: false, detail: 'EROFS'});
});

test('a holder that makes no progress stops renewing its lease, and does not revoke it', async () => {
  const {etcd} = await threeHosts();
  const lease = await HeldLease.acquire(linux, etcd, 'a', 4);
  for (const _ of [1, 2]) {
    lease.keepFor(10_000);
    await vi.advanceTimersByTimeAsync(9000);
  }
  expect(lease.remainingMs()).toBeGreaterThan(0);
  await vi.advanceTimersByTimeAsync(2000);
  const renewals = vi.spyOn(etcd, 'renewLease');
  await vi.advanceTimersByTimeAsync(5000);
  expect(renewals).not.toHaveBeenCalled();
  expect(lease.remainingMs()).toBe(0);
  expect((await readLeaseRecords(etcd)).holder).toEqual(lease.holder);
});
