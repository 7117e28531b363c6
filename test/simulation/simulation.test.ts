// The pieces that all simulations share: virtual time, seeds and shrinking.

import {expect, test} from 'vitest';
import {createRandom} from './random.ts';
import {Scheduler} from './scheduler.ts';
import {expectSeedsPass, firstFailure, seedRange} from './seeds.ts';
import {shrink} from './shrink.ts';
import {Violation} from './simulation.ts';

test('events run in the order of their times and then of their addition, unless they were cancelled', async () => {
  const random = createRandom(1);
  const scheduler = new Scheduler();
  const events = seedRange(0, 500).map((id) => ({id, at: random.integer(0, 50), isCancelled: random.chance(0.2)}));
  const ran = [];
  for (const event of events) {
    const cancel = scheduler.after(event.at, () => ran.push({...event, at: scheduler.now}));
    if (event.isCancelled) cancel();
  }
  expect(await scheduler.run(40)).toBe(false);
  expect(ran).toEqual(events.filter(({at, isCancelled}) => at <= 40 && !isCancelled).toSorted((a, b) => a.at - b.at));
});

test('all promises of an event settle before the check and the next event', async () => {
  const scheduler = new Scheduler();
  let turns = 0;
  void scheduler.sleep(5).then(async () => {
    for (; turns < 100; turns++) await null;
  });
  scheduler.after(6, () => expect.unreachable());
  expect(await scheduler.run(10, () => turns > 0)).toBe(true);
  expect([turns, scheduler.now]).toEqual([100, 5]);
});

const sums = {
  name: 'sums',
  draw: (random) => ({setup: null, steps: seedRange(0, 12).map(() => random.integer(0, 99))}),
  run({steps}) {
    if (steps.filter((step) => step >= 90).length >= 2) throw new Violation('one large step', 'there are more');
  },
  simplerSteps: (step) => (step > 0 ? [step - 1] : []),
};

test('a failure shrinks to the fewest and simplest steps that break the same guarantee', async () => {
  const {schedule} = await shrink(sums, await firstFailure(sums, seedRange(1, 50)));
  expect(schedule.steps).toEqual([90, 90]);
});

test('a failure names its seed, which alone fails in the same way', async () => {
  const failure = await firstFailure(sums, seedRange(1, 50));
  expect(await firstFailure(sums, [failure.seed])).toEqual(failure);
  await expect(expectSeedsPass(sums, seedRange(1, 50))).rejects.toThrow(`sums --seed=${failure.seed}`);
});
