// Reduces a failing schedule until no single removal or simplification still breaks the same guarantee.

import {type Schedule, type Simulation, type Violation, violationOf} from './simulation.ts';

export type Failing = {readonly schedule: Schedule; readonly violation: Violation};

export async function shrink(simulation: Simulation, failing: Failing): Promise<Failing> {
  for (const schedule of smallerSchedules(simulation, failing.schedule)) {
    const violation = await violationOf(simulation, schedule);
    if (violation?.guarantee === failing.violation.guarantee) return shrink(simulation, {schedule, violation});
  }
  return failing;
}

/** The largest reductions come first. */
function* smallerSchedules(simulation: Simulation, schedule: Schedule): Generator<Schedule> {
  const {setup, steps} = schedule;
  for (let size = steps.length; size >= 1; size = Math.floor(size / 2))
    for (let start = 0; start < steps.length; start += size) yield {...schedule, steps: steps.toSpliced(start, size)};
  for (const simpler of simulation.simplerSetups?.(setup) ?? []) yield {...schedule, setup: simpler};
  for (const [index, step] of steps.entries())
    for (const simpler of simulation.simplerSteps?.(step) ?? []) yield {...schedule, steps: steps.with(index, simpler)};
}
