// Runs seeds of a simulation, and describes the first one that fails.

import {type Failing, shrink} from './shrink.ts';
import {type Simulation, scheduleOf, violationOf} from './simulation.ts';

export type Failure = Failing & {readonly seed: number};

export function seedRange(first: number, count: number): readonly number[] {
  return Array.from({length: count}, (_, index) => first + index);
}

/** The schedule of the result has not been shrunk. */
export async function firstFailure(simulation: Simulation, seeds: Iterable<number>): Promise<Failure | null> {
  for (const seed of seeds) {
    const schedule = scheduleOf(simulation, seed);
    const violation = await violationOf(simulation, schedule);
    if (violation !== null) return {seed, schedule, violation};
  }
  return null;
}

export function describeFailure({name}: Simulation, seed: number, {schedule, violation}: Failing): string {
  return [
    `Seed ${seed} of the simulation ${name} fails. ${violation.message}`,
    `  setup ${JSON.stringify(schedule.setup)}`,
    ...schedule.steps.map((step) => `  step  ${JSON.stringify(step)}`),
    `Replay it with: npm run simulate -- ${name} --seed=${seed}`,
  ].join('\n');
}

/** Rejects with the seed and the shrunk schedule of the first failure. */
export async function expectSeedsPass(simulation: Simulation, seeds: Iterable<number>): Promise<void> {
  const failure = await firstFailure(simulation, seeds);
  if (failure !== null) throw new Error(describeFailure(simulation, failure.seed, await shrink(simulation, failure)));
}
