// Fixed seeds keep the guarantees of Slurm's failover, and the simulation finds bugs that are put in on purpose.

import {expect, test} from 'vitest';
import {runInThread} from '../../../scripts/simulation/run-in-thread.ts';
import {scheduleOf, violationOf} from '../simulation.ts';
import {plantedBugs} from './planted-bugs.ts';
import {simulation} from './simulation.ts';

test.each([1, 201, 401, 601])('200 schedules from seed %i on keep every guarantee', async (firstSeed) => {
  const {passed, failure} = await runInThread({name: 'slurm', firstSeed, count: 200});
  expect(failure?.text).toBeUndefined();
  expect(passed).toBe(200);
});

test('a seed replays exactly', async () => {
  const traceOf = async (seed: number): Promise<string[]> => {
    const lines: string[] = [];
    await violationOf(simulation, scheduleOf(simulation, seed), (line) => lines.push(line));
    return lines;
  };
  const first = await traceOf(808);
  expect(await traceOf(809)).not.toEqual(first);
  expect(await traceOf(808)).toEqual(first);
});

test.each(plantedBugs)('$bug is found and shrunk', async ({guarantee, firstSeed, file, from, to}) => {
  const edits = [{file: `src/controller/supervisor/${file}`, from, to}];
  const {failure} = await runInThread({name: 'slurm', firstSeed, count: 2000, edits});
  expect(failure?.guarantee, failure?.text).toBe(guarantee);
  expect(failure.steps.length).toBeLessThanOrEqual(3);
});
