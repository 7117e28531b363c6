// The poller: never two questions at once, sooner after a bad answer, and nothing ends it but being stopped.

import {afterEach, beforeEach, describe, expect, it, vi} from 'vitest';
import {emptySnapshot, type Snapshot} from '../../src/base/core/snapshot.ts';
import {type PollTask, startPoller} from '../../src/engine/monitor/poller.ts';
import {keepHistory} from '../../src/engine/monitor/snapshot-history.ts';
import {buildJudgement} from './builders/judgement.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

type Answer = {readonly answered: boolean; readonly tookMs: number};

function fakeTask(answers: () => Answer, intervalMs = 2000, key = 'mariadb@server1') {
  const asked: number[] = [];
  let running = 0;
  let most = 0;
  const task: PollTask = {
    key,
    intervalMs,
    async read(_snapshot, signal) {
      asked.push(Date.now());
      running += 1;
      most = Math.max(most, running);
      const {answered, tookMs} = answers();
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, tookMs);
        signal.addEventListener('abort', () => {
          clearTimeout(timer);
          resolve();
        });
      });
      running -= 1;
      return {answered, fold: (snapshot) => snapshot};
    },
  };
  return {task, asked, most: () => most};
}

function poll(tasks: readonly PollTask[]) {
  const listener = vi.fn();
  const failed = vi.fn();
  const histories: number[] = [];
  const poller = startPoller({
    tasks,
    initial: emptySnapshot('c', Date.now()),
    judge: (_snapshot, history) => {
      histories.push(history.length);
      return buildJudgement();
    },
    now: Date.now,
    listener,
    failed,
  });
  return {poller, listener, failed, histories};
}

describe('polling', () => {
  it('polls at the interval of the probe, and judges simultaneous responses together', async () => {
    const one = fakeTask(() => ({answered: true, tookMs: 10}), 1000, 'a');
    const two = fakeTask(() => ({answered: true, tookMs: 20}), 1000, 'b');
    const {listener, poller} = poll([one.task, two.task]);
    await vi.advanceTimersByTimeAsync(500);
    expect(listener).toHaveBeenCalledTimes(1);
    await vi.advanceTimersByTimeAsync(9500);
    expect(one.asked.length).toBeGreaterThanOrEqual(9);
    expect(one.asked.length).toBeLessThanOrEqual(11);
    poller.stop();
  });

  it('waits for every first response before the first judgement, but not for an unresponsive controller', async () => {
    const quick = fakeTask(() => ({answered: true, tookMs: 10}), 5000, 'a');
    const silent = fakeTask(() => ({answered: false, tookMs: 8000}), 5000, 'b');
    const {listener, poller} = poll([quick.task, silent.task]);
    await vi.advanceTimersByTimeAsync(5900);
    expect(listener).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(200);
    expect(listener).toHaveBeenCalledTimes(1);
    poller.stop();
  });

  it('drops overlapping refreshes instead of queueing them', async () => {
    const {task, asked, most} = fakeTask(() => ({answered: true, tookMs: 500}));
    const {poller} = poll([task]);
    for (let count = 0; count < 20; count += 1) poller.refresh();
    await vi.advanceTimersByTimeAsync(1200);
    expect(most()).toBe(1);
    expect(asked).toHaveLength(2);
    poller.stop();
  });

  it('polls again immediately after the first bad reading, and then at its interval', async () => {
    let good = true;
    const {task, asked} = fakeTask(() => ({answered: good, tookMs: 0}), 5000);
    const {poller} = poll([task]);
    await vi.advanceTimersByTimeAsync(100);
    good = false;
    await vi.advanceTimersByTimeAsync(4950);
    expect(asked).toHaveLength(2);
    await vi.advanceTimersByTimeAsync(500);
    expect(asked).toHaveLength(3);
    await vi.advanceTimersByTimeAsync(4000);
    expect(asked).toHaveLength(3);
    poller.stop();
  });

  it('goes on when a probe or the judge throws, and says so', async () => {
    const {task, asked} = fakeTask(() => {
      throw new Error('a bug in a probe');
    }, 1000);
    const {failed, poller} = poll([task]);
    await vi.advanceTimersByTimeAsync(5000);
    expect(asked.length).toBeGreaterThanOrEqual(4);
    expect(failed).toHaveBeenCalled();
    poller.stop();
  });

  it('neither polls nor notifies after it was stopped', async () => {
    const {task, asked} = fakeTask(() => ({answered: true, tookMs: 300}), 1000);
    const {poller, listener} = poll([task]);
    await vi.advanceTimersByTimeAsync(100);
    poller.stop();
    await vi.advanceTimersByTimeAsync(10_000);
    expect(asked).toHaveLength(1);
    expect(listener).not.toHaveBeenCalled();
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('the history for the judges', () => {
  it('is dense for seconds, thin for a quarter of an hour, and bounded', () => {
    let history: readonly Snapshot[] = [];
    for (let second = 0; second < 3600; second += 0.25)
      history = keepHistory(history, emptySnapshot('c', second * 1000));
    const ages = history.map((snapshot) => 3600_000 - snapshot.at);
    expect(history.length).toBeLessThanOrEqual(60);
    expect(ages.slice(0, 6).every((age) => age <= 8000)).toBe(true);
    expect(Math.max(...ages)).toBeGreaterThan(13 * 60_000);
    expect(ages).toEqual([...ages].sort((a, b) => a - b));
  });
});

describe('a reported change', () => {
  it('is probed immediately and again when it has settled, and then at the interval', async () => {
    const {task, asked} = fakeTask(() => ({answered: true, tookMs: 10}), 5000);
    const {poller} = poll([task]);
    await vi.advanceTimersByTimeAsync(1000);
    const before = asked.length;
    const at = Date.now();
    poller.poke([task.key]);
    await vi.advanceTimersByTimeAsync(20_000);
    poller.stop();
    const after = asked.slice(before).map((time) => time - at);
    expect(after.slice(0, 4)).toEqual([0, 610, 2120, 5130]);
    expect(after.slice(4)).toEqual([10_140, 15_150]);
  });

  it('wakes only the tasks that it names, and all of them where it names none', async () => {
    const one = fakeTask(() => ({answered: true, tookMs: 10}), 60_000, 'mariadb@server1');
    const other = fakeTask(() => ({answered: true, tookMs: 10}), 60_000, 'redis@server1');
    const {poller} = poll([one.task, other.task]);
    await vi.advanceTimersByTimeAsync(1000);
    poller.poke(['mariadb@server1']);
    await vi.advanceTimersByTimeAsync(200);
    expect([one.asked.length, other.asked.length]).toEqual([2, 1]);
    poller.poke();
    await vi.advanceTimersByTimeAsync(300);
    expect([one.asked.length, other.asked.length]).toEqual([3, 2]);
    poller.stop();
  });

  it('is probed only a few times if it is reported a thousand times in a second', async () => {
    const {task, asked} = fakeTask(() => ({answered: true, tookMs: 10}), 5000);
    const {poller} = poll([task]);
    await vi.advanceTimersByTimeAsync(1000);
    const before = asked.length;
    for (let told = 0; told < 1000; told += 1) {
      poller.poke();
      await vi.advanceTimersByTimeAsync(1);
    }
    poller.stop();
    expect(asked.length - before).toBeLessThanOrEqual(5);
    expect(asked.length - before).toBeGreaterThanOrEqual(1);
  });

  it('makes frequent asking needless only while it is heard and the question is answered', async () => {
    const watched = {now: true};
    const answer = {answered: true};
    const {task, asked} = fakeTask(() => ({answered: answer.answered, tookMs: 0}), 2000);
    const poller = startPoller({
      tasks: [{...task, watchedMs: 10_000}],
      initial: emptySnapshot('c', Date.now()),
      judge: () => buildJudgement(),
      now: Date.now,
      isWatched: () => watched.now,
      listener: vi.fn(),
      failed: vi.fn(),
    });
    await vi.advanceTimersByTimeAsync(30_000);
    expect(asked.length).toBeLessThanOrEqual(4);
    watched.now = false;
    poller.poke();
    await vi.advanceTimersByTimeAsync(20_000);
    expect(asked.length).toBeGreaterThan(10);
    watched.now = true;
    answer.answered = false;
    const before = asked.length;
    await vi.advanceTimersByTimeAsync(20_000);
    poller.stop();
    expect(asked.length - before).toBeGreaterThanOrEqual(9);
  });

  it('polls the watched services together, so that an idle cluster is judged once per interval', async () => {
    const tasks = [0, 3, 30].map((tookMs) => ({
      ...fakeTask(() => ({answered: true, tookMs}), 2000).task,
      watchedMs: 10_000,
    }));
    const listener = vi.fn();
    const poller = startPoller({
      tasks,
      initial: emptySnapshot('c', Date.now()),
      judge: () => buildJudgement(),
      now: Date.now,
      isWatched: () => true,
      listener,
      failed: vi.fn(),
    });
    await vi.advanceTimersByTimeAsync(1000);
    listener.mockClear();
    await vi.advanceTimersByTimeAsync(60_000);
    poller.stop();
    expect(listener).toHaveBeenCalledTimes(6);
  });

  it('polls at its own offset on the wall clock, so that several hosts do not probe in the same second', async () => {
    vi.setSystemTime(1_700_000_004_321);
    const {task, asked} = fakeTask(() => ({answered: true, tookMs: 40}), 2000);
    const poller = startPoller({
      tasks: [{...task, watchedMs: 10_000}],
      initial: emptySnapshot('c', Date.now()),
      judge: () => buildJudgement(),
      now: Date.now,
      isWatched: () => true,
      heartbeatLateMs: 3333,
      listener: vi.fn(),
      failed: vi.fn(),
    });
    await vi.advanceTimersByTimeAsync(60_000);
    poller.stop();
    expect(asked.slice(1).map((at) => at % 10_000)).toEqual(Array.from({length: 6}, () => 3333));
  });
});

describe('a controller that responds slowly', () => {
  it.each([true, false])(
    'is probed for at most half of the time while changes keep coming (answered: %s)',
    async (answered) => {
      const tookMs = 2000;
      const {task, asked} = fakeTask(() => ({answered, tookMs}), 1000);
      const {poller} = poll([task]);
      for (let second = 0; second < 60; second += 1) {
        poller.poke();
        await vi.advanceTimersByTimeAsync(1000);
      }
      poller.stop();
      expect(asked.length * tookMs).toBeLessThanOrEqual(30_000);
      expect(asked.length).toBeGreaterThanOrEqual(10);
    },
  );

  it('is probed again within 5 s, however long the probe took', async () => {
    const {task, asked} = fakeTask(() => ({answered: true, tookMs: 20_000}), 1000);
    const {poller} = poll([task]);
    await vi.advanceTimersByTimeAsync(25_000);
    poller.stop();
    expect(asked).toHaveLength(2);
  });

  it('is pinged at the normal interval, because its other probes wait for the ping', async () => {
    const {task, asked} = fakeTask(() => ({answered: false, tookMs: 3000}), 2000, 'reach@server1');
    const {poller} = poll([{...task, isPing: true}]);
    await vi.advanceTimersByTimeAsync(9000);
    poller.stop();
    expect(asked.map((at) => at - asked[0])).toEqual([0, 3400, 8400]);
  });

  it('is probed immediately when the operator refreshes', async () => {
    const {task, asked} = fakeTask(() => ({answered: true, tookMs: 3000}), 1000);
    const {poller} = poll([task]);
    await vi.advanceTimersByTimeAsync(3100);
    poller.refresh();
    poller.stop();
    expect(asked).toHaveLength(2);
  });
});
