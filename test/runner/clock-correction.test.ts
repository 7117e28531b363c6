// A correction of the wall clock changes no deadline of a run.

import {expect, it} from 'vitest';
import {executePlan} from '../../src/engine/runner/execute-plan.ts';
import {startHeartbeat} from '../../src/engine/runner/lock/heartbeat.ts';
import {FakeCluster, never, plan, stage, step} from './fake-cluster.ts';

const hourMs = 3_600_000;

async function waitForCheck({correctionMs, holdsAfterMs}) {
  const cluster = new FakeCluster('a');
  const from = cluster.clock.time;
  cluster.check('synced', () => {
    if (cluster.clock.time > from) cluster.clock.correctionMs = correctionMs;
    return cluster.clock.time - from > holdsAfterMs ? 'yes' : 'no';
  });
  const start = {kind: 'unit', unit: 'x', state: 'started'};
  const steps = [step('start', 'a', start, {after: [{name: 'synced', args: {}}], timeoutMs: 120_000})];
  return (await executePlan(plan([stage('s')], steps), cluster.deps(), never)).result;
}

it('does not end a step early when the clock is set forward', async () => {
  expect(await waitForCheck({correctionMs: hourMs, holdsAfterMs: 60_000})).toBe('done');
});

it('does not prolong a step when the clock is set back', async () => {
  expect(await waitForCheck({correctionMs: -hourMs, holdsAfterMs: 180_000})).toBe('failed');
});

it.each([
  ['the clock was set back', {now: 5_000, monotonicMs: 60_000}],
  ['the host was suspended, which stops the monotonic clock', {now: 60_000, monotonicMs: 5_000}],
])('does not trust an old confirmation of the lock after %s', async (_, later) => {
  let time = {now: 0, monotonicMs: 0};
  const clock = {now: () => time.now, monotonicMs: () => time.monotonicMs, sleep: () => new Promise(setImmediate)};
  const lost = [];
  const lock = {heartbeat: async () => ({kind: 'unconfirmed'})};
  const heartbeat = startHeartbeat(lock, clock, () => '', {lockLost: (why) => lost.push(why), reason: () => null});
  time = later;
  await heartbeat.untilConfirmed(() => undefined);
  await heartbeat.stop();
  expect(lost).toHaveLength(1);
});
