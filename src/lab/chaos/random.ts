// A seeded source of random choices. The same seed gives the same choices on every machine.

import {createHash} from 'node:crypto';

export type Random = {
  /** An integer from `min` to `max`, both included. */
  readonly between: (min: number, max: number) => number;
  readonly pick: <T>(choices: readonly [T, ...T[]]) => T;
  readonly chance: (percent: number) => boolean;
};

export function createRandom(seed: number): Random {
  let draws = 0;
  const between = (min: number, max: number): number => {
    draws += 1;
    const digest = createHash('sha256').update(`${seed}:${draws}`).digest();
    return min + (digest.readUIntBE(0, 6) % (max - min + 1));
  };
  return {
    between,
    pick: (choices) => choices[between(0, choices.length - 1)] ?? choices[0],
    chance: (percent) => between(1, 100) <= percent,
  };
}
