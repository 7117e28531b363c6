// What a simulation consists of, and how one schedule is run.

import {createRandom, type Random} from './random.ts';

/** Plain data. `seed` drives the choices during the run, such as latencies, and stays the same while it is shrunk. */
export type Schedule<Setup = unknown, Step = unknown> = {
  readonly seed: number;
  readonly setup: Setup;
  readonly steps: readonly Step[];
};

export type Trace = (line: string) => void;

export type Simulation<Setup = unknown, Step = unknown> = {
  readonly name: string;
  draw(random: Random): {readonly setup: Setup; readonly steps: readonly Step[]};
  /** Throws a Violation if a guarantee is broken. It must accept any subset of the steps that were drawn. */
  run(schedule: Schedule<Setup, Step>, trace: Trace): Promise<void> | void;
  /** Simpler forms of a step, such as a shorter fault. Repeating this must come to an end. */
  simplerSteps?(step: Step): readonly Step[];
  simplerSetups?(setup: Setup): readonly Setup[];
};

export class Violation extends Error {
  /** A short, fixed name. A shrunk schedule has to break the same guarantee. */
  readonly guarantee: string;

  constructor(guarantee: string, detail: string) {
    super(`${guarantee}: ${detail}`);
    this.guarantee = guarantee;
  }
}

export function scheduleOf(simulation: Simulation, seed: number): Schedule {
  const random = createRandom(seed);
  return {seed: random.integer(0, 2 ** 32 - 1), ...simulation.draw(random)};
}

/** Resolves to null if every guarantee held. Any other error counts as a violation too, so that it gets a seed. */
export async function violationOf(
  simulation: Simulation,
  schedule: Schedule,
  trace: Trace = () => undefined,
): Promise<Violation | null> {
  // A run never returns to the event loop, which the test runner and the garbage collector need.
  await new Promise((resolve) => setImmediate(resolve));
  try {
    await simulation.run(schedule, trace);
    return null;
  } catch (thrown) {
    return thrown instanceof Violation ? thrown : new Violation('no unexpected error', thrown?.stack ?? `${thrown}`);
  }
}
