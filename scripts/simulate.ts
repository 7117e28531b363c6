// Runs new seeds of the simulations for as long as asked, or replays one seed (docs/development/simulation.md).

import {randomInt} from 'node:crypto';
import {globSync} from 'node:fs';
import {availableParallelism} from 'node:os';
import {dirname} from 'node:path';
import {parseArgs} from 'node:util';
import {type Batch, runInThread, simulationsDirectory} from './simulation/run-in-thread.ts';

const known = globSync('*/simulation.ts', {cwd: simulationsDirectory}).map(dirname).toSorted();
const text = {type: 'string'} as const;
const {values, positionals} = parseArgs({
  allowPositionals: true,
  options: {minutes: text, count: text, seed: text, threads: text},
});
const names = positionals.length > 0 ? positionals : known;
const count = Number(values.count ?? Number.POSITIVE_INFINITY);
const minutes = Number(values.minutes ?? (values.count === undefined ? 1 : Number.POSITIVE_INFINITY));
const threads = Number(values.threads ?? availableParallelism());
const seed = values.seed === undefined ? null : Number(values.seed);

const hasValidNumbers = count >= 1 && minutes > 0 && Number.isInteger(threads) && threads > 0;
if (!hasValidNumbers || !Number.isSafeInteger(seed ?? 0) || names.some((name) => !known.includes(name))) {
  console.error(`usage: npm run simulate -- [${known.join('|')}] [--minutes=N] [--count=N] [--threads=N] [--seed=N]`);
  process.exit(64);
}

function batchesOf(name: string): readonly Batch[] {
  if (seed !== null) return [{name, firstSeed: seed, count: 1, isTraced: true}];
  const untilMs = Date.now() + (minutes * 60_000) / names.length;
  const share = Math.ceil(count / threads);
  return Array.from({length: threads}, () => ({name, firstSeed: randomInt(2 ** 40), count: share, untilMs}));
}

for (const name of names) {
  const startedAt = performance.now();
  let passed = 0;
  await Promise.all(
    batchesOf(name).map(async (batch) => {
      const result = await runInThread(batch);
      passed += result.passed;
      if (result.failure === null) return;
      await new Promise((resolve) => process.stdout.write(`${result.failure?.text}\n`, resolve));
      process.exit(1);
    }),
  );
  const seconds = (performance.now() - startedAt) / 1000;
  console.log(
    `${name}: ${passed} seeds passed in ${seconds.toFixed(0)} s (${((60 * passed) / seconds).toFixed(0)} a minute)`,
  );
}
