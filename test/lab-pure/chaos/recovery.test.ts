// When a campaign stops waiting for the cluster to recover.

import {afterEach, beforeEach, expect, it, vi} from 'vitest';
import {awaitRecovery} from '../../../src/lab/chaos/recovery.ts';

vi.mock('node:timers/promises', () => ({setTimeout: async (ms) => vi.setSystemTime(Date.now() + ms)}));

beforeEach(() => {
  vi.useFakeTimers({now: 0, toFake: ['Date']});
});
afterEach(() => {
  vi.useRealTimers();
});

const controllers = ['server1', 'server2', 'server3'];

/** Simulates a load in which files and jobs always work, and rows only while `rowWorks(host, seconds)` says so. */
function recover(rowWorks) {
  const history = {operations: [], statuses: []};
  const latest = () => {
    const now = Date.now();
    history.statuses.push({at: now});
    for (const host of controllers) {
      for (const kind of ['row', 'file', 'held-job']) {
        const acknowledged = kind !== 'row' || rowWorks(host, now / 1000);
        history.operations.push({host, kind, start: now, end: now, acknowledged});
      }
    }
    return {verdict: 'ok', findings: []};
  };
  const campaign = {lab: {}, controllers, nodes: [], history};
  return awaitRecovery(campaign, {latest}, {episode: 1, allowsOperator: false});
}

it('waits for database servers that join one after another', async () => {
  const joinsAt = {server1: 130, server2: 175, server3: 260};
  const recovery = await recover((host, seconds) => seconds >= joinsAt[host]);
  expect(recovery.recovered).toBe(true);
  expect(recovery.tookMs / 1000).toBeCloseTo(260, -1);
});

it.each([
  ['no server ever works', () => false, 250],
  ['the last server never joins', (host, seconds) => host !== 'server3' && seconds >= 100, 350],
  ['the servers keep failing and returning', (_host, seconds) => seconds % 10 < 5, 250],
])('gives up 240 s after the last progress if %s', async (_case, rowWorks, seconds) => {
  const recovery = await recover(rowWorks);
  expect(recovery.recovered).toBe(false);
  expect(recovery.tookMs / 1000).toBeCloseTo(seconds, -1);
});
