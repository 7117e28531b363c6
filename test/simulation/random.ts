// The seeded source of every choice in a simulation.

export type Random = ReturnType<typeof createRandom>;

/** A counter that is passed through an integer hash, so that neighbouring seeds give unrelated sequences. */
export function createRandom(seed: number) {
  let counter = mix(mix(seed) + Math.floor(seed / 2 ** 32));
  /** From 0 up to, but without, 1. */
  function fraction(): number {
    counter = (counter + 0x9e3779b9) | 0;
    return mix(counter) / 2 ** 32;
  }
  /** Both limits are included. */
  const integer = (min: number, max: number): number => min + Math.floor(fraction() * (max - min + 1));
  return {
    fraction,
    integer,
    chance: (probability: number): boolean => fraction() < probability,
    pick: <Item>(items: readonly Item[]): Item => items[integer(0, items.length - 1)],
    /** Each order of magnitude is equally likely, which suits durations. */
    magnitude: (min: number, max: number): number => Math.round(min * (max / min) ** fraction()),
  };
}

function mix(value: number): number {
  let bits = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}
