// `npm run test:quick`: runs lint, types and the pure tests that the current change affects, nearest first, in about a
// minute. It lists the tests that did not fit. `npm test` runs everything.

import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {dirname} from 'node:path';
import {changedFiles} from './test/changed-files.ts';
import {failureList} from './test/failure-list.ts';
import {reachedTests} from './test/reach.ts';
import {addFailures, check, say, secondsSinceStart, type Tally} from './test/step.ts';
import {vitest} from './test/vitest.ts';

const timesPath = 'node_modules/.cache/hpcha-test-times.json';
/** The CPU seconds for tests that remain of a minute on two CPUs after lint and types. */
const budgetSeconds = 60;
const unknownSeconds = 1.5;

const isPure = (file: string): boolean => !/^test\/(lab|screen|long|package|browser\/chromium)\//.test(file);

const changed = changedFiles();
const tally: Tally = {passed: 0, failed: 0, failures: []};
const modules = changed.filter((path) => /\.(tsx?|json|css)$/.test(path) && existsSync(path));
if (modules.length > 0)
  await check(tally, 'lint', 'lint and format', 'biome', [
    'ci',
    '--colors=off',
    '--no-errors-on-unmatched',
    ...modules,
  ]);
await check(tally, 'types', 'types', 'tsc', ['--noEmit']);
if (changed.some((path) => path.startsWith('browser/')))
  await check(tally, 'types', 'types of the pages', 'tsc', ['--noEmit', '-p', 'browser']);

const times: Record<string, number> = existsSync(timesPath) ? JSON.parse(readFileSync(timesPath, 'utf8')) : {};
let left = budgetSeconds;
const reached = reachedTests('.', changed).filter(({file}) => isPure(file));
const chosen = reached.filter(({file}) => {
  left -= times[file] ?? unknownSeconds;
  return left >= 0;
});
say(`tests: ${chosen.length} of the ${reached.length} files affected by ${changed.length} changed files`);
if (chosen.length > 0) {
  const report = await vitest(
    'pure',
    chosen.map(({file}) => file),
    ['--maxWorkers=100%'],
  );
  tally.passed += report.passed;
  addFailures(tally, report);
  const seconds: Record<string, number> = {};
  for (const {file, tookMs} of report.times) seconds[file] = (seconds[file] ?? 0) + tookMs / 1000;
  mkdirSync(dirname(timesPath), {recursive: true});
  writeFileSync(timesPath, JSON.stringify({...times, ...seconds}));
}
const leftOut = reached.slice(chosen.length).map(({file}) => file);
if (leftOut.length > 0) process.stdout.write(`\nnot run for lack of time (npm test runs them): ${leftOut.join(' ')}\n`);
process.stdout.write(failureList('FAILED', tally.failures));
process.stdout.write(`\n${secondsSinceStart()} s\n${tally.passed} passed, ${tally.failed} failed\n`);
process.exitCode = tally.failed === 0 ? 0 : 1;
