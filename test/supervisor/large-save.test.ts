// A save that is slow pauses slurmctld, and only one that is stuck ends the term.

import {afterEach, beforeEach, expect, test, vi} from 'vitest';
import {decideServing} from '../../src/controller/supervisor/active/serve-decision.ts';
import {readControlRecords} from '../../src/controller/supervisor/lease/records.ts';
import {emptyState, replaceHead} from '../../src/controller/supervisor/replace-head.ts';
import {beginTerm, saveJobState, submit, threeHosts} from './support.ts';

beforeEach(() => void vi.useFakeTimers({toFake: ['performance']}));
afterEach(() => void vi.useRealTimers());

/** The next save has four packs. `transfer` runs before each one is sent, and the decision is noted after it. */
async function savingFourPacks(transfer: (count: number) => void) {
  const {a, etcd} = await threeHosts();
  await replaceHead(a, emptyState);
  const {saver} = await beginTerm(a);
  for (const id of [1, 2, 3]) submit(a.live, id, 'x'.repeat(4 * 1024 ** 2));
  saveJobState(a.live, 4);
  const decisions: string[] = [];
  const replicate = a.replicas.replicate.bind(a.replicas);
  vi.spyOn(a.replicas, 'replicate').mockImplementation(async (ids) => {
    try {
      transfer(decisions.length);
    } finally {
      const save = {saveDelayMs: saver.delayMs(), sinceSaveProgressMs: performance.now() - saver.progressAt};
      decisions.push(decideServing({leaseRemainingMs: 3000, diskFault: null, overdueSaveMs: 0, ...save}).kind);
    }
    await replicate(ids);
  });
  return {saver, decisions, savedJobId: async () => (await readControlRecords(etcd)).head.nextJobId};
}

test('a save that takes 80 s but keeps making progress only pauses slurmctld', async () => {
  const {saver, decisions, savedJobId} = await savingFourPacks(() => vi.advanceTimersByTime(20_000));
  await saver.save();
  expect(decisions).toEqual(['pause', 'pause', 'pause', 'pause']);
  expect(await savedJobId()).toBe(4);
});

test('sending the same pack again after each failure is no progress', async () => {
  const {saver, decisions} = await savingFourPacks((count) => {
    vi.advanceTimersByTime(9000);
    if (count % 2 === 1) throw new Error('refused');
  });
  for (let attempt = 0; attempt < 3; attempt++) await expect(saver.save()).rejects.toThrow('refused');
  expect(decisions).toEqual(['pause', 'pause', 'pause', 'pause', 'resign', 'resign']);
});

test('a generation is not committed if the stores may have deleted its first pack again', async () => {
  const {saver, savedJobId} = await savingFourPacks(() => vi.advanceTimersByTime(25_000));
  await expect(saver.save()).rejects.toThrow('the replication took more than 90 s');
  expect(await savedJobId()).toBe(0);
});
