// A comparison of two bricks ends early when the third returns.

import {expect, it} from 'vitest';
import {pace, Superseded, untilSuperseded} from '../../src/controller/bricks/helper-process.ts';

it('a comparison looks for a returned brick every two seconds, and ends when it finds one', async () => {
  const world = {ms: 0, looks: 0, hasReturned: false};
  const hasReturned = async () => {
    world.looks += 1;
    return world.hasReturned;
  };
  const {rest} = untilSuperseded(pace(false), hasReturned, () => world.ms);
  for (; world.ms < 5000; world.ms += 100) await rest();
  expect(world.looks).toBe(2);
  Object.assign(world, {ms: 6000, hasReturned: true});
  await expect(rest()).rejects.toBeInstanceOf(Superseded);
});
