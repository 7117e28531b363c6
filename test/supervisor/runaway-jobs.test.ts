// Accounting records of unknown jobs are closed, unless that would compute old usage again.

import {expect, test} from 'vitest';
import {closeRunawayJobs} from '../../src/controller/supervisor/active/runaway-jobs.ts';

const now = 1_800_000_000;
const listing = (...ages: number[]) =>
  `NOTE: Runaway jobs are jobs that don't exist\n${ages.map((age, id) => `${id + 1}|${now - age}\n`).join('')}\nWould you like`;

test.each([
  ['recent jobs are closed', listing(60, 3600), false, true, true],
  ['one job of last month keeps all open', listing(60, 30 * 86_400), false, false, true],
  ['nothing is listed', 'Runaway Jobs: No runaway jobs found on cluster lab', false, false, true],
  ['slurmdbd is down, so the check is repeated', '', true, false, false],
])('%s', async (_, stdout, failed, closes, isFinished) => {
  const calls: string[][] = [];
  const run = async (_program: string, args: string[]) => {
    calls.push(args);
    return {stdout, failed};
  };
  const system = {run, wallClock: () => now * 1000, log: () => undefined};
  expect(await closeRunawayJobs(system, {bin: '', slurmConf: ''})).toBe(isFinished);
  expect(calls.some((args) => args.includes('--immediate'))).toBe(closes);
});
