// Fixed seeds of the simulation of Galera's automatic recovery, and proof that it can fail.

import {expect, it} from 'vitest';
import {runInThread} from '../../../scripts/simulation/run-in-thread.ts';
import {expectSeedsPass, seedRange} from '../seeds.ts';
import {scheduleOf, violationOf} from '../simulation.ts';
import {bugs} from './bugs.ts';
import {simulation} from './simulation.ts';

const timeout = 300_000;

it('every guarantee holds for the fixed seeds', {timeout}, () => expectSeedsPass(simulation, seedRange(1, 500)));

it('a seed replays exactly', async () => {
  const traceOf = async (): Promise<string[]> => {
    const lines = [];
    await violationOf(simulation, scheduleOf(simulation, 3), (line) => lines.push(line));
    return lines;
  };
  const first = await traceOf();
  expect(first.join('\n')).toContain('runs: bootstrap');
  expect(await traceOf()).toEqual(first);
});

it.each(bugs)('finds the bug: $name', {timeout}, async ({edits, firstSeed, guarantee}) => {
  const {failure} = await runInThread({name: simulation.name, firstSeed, count: 5000, edits});
  expect(failure?.guarantee).toBe(guarantee);
});
