// `npm test`: runs the checks and the test projects. The last line is `N passed, N failed`.

import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, rmSync} from 'node:fs';
import {cpus, tmpdir} from 'node:os';
import {join} from 'node:path';
import {labName} from '../test/lab/support/deployed-lab.ts';
import {wipe} from '../test/lab/support/take-down.ts';
import {changedFiles} from './test/changed-files.ts';
import {type Failure, failureList} from './test/failure-list.ts';
import {takeLabLock} from './test/lab-lock.ts';
import {parseTestOptions, type TestOptions} from './test/options.ts';
import {reachedTests} from './test/reach.ts';
import {fitInto, inRotation, reachedShards} from './test/select-shards.ts';
import {
  expectedMinutes,
  overridingVariables,
  readResults,
  recordResult,
  remainingShards,
  resultLine,
  resultsReport,
  type ShardResult,
} from './test/shard-results.ts';
import {longProjects, type Shard, usesSharedLab} from './test/shards.ts';
import {SharedLab} from './test/shared-lab.ts';
import {type SkippedTest, skippedList, skipsAsFailures} from './test/skipped-tests.ts';
import {addFailures, check, run, say, secondsSinceStart, type Tally} from './test/step.ts';
import {type Report, type Timed, vitest} from './test/vitest.ts';

/** In the order in which they run. */
function selectShards({shards, changed, since, rotates, remaining}: TestOptions): readonly Shard[] {
  const results = readResults();
  if (rotates) return inRotation(shards, results, Math.floor(Date.now() / 86_400_000));
  const candidates = remaining ? remainingShards(shards, results) : shards;
  if (!changed) return candidates;
  const paths = changedFiles(since);
  const tests = reachedTests(
    '.',
    paths.filter((path) => /^test\/(lab|long)\//.test(path)),
  );
  return reachedShards(candidates, {paths, tests}, results);
}

function selectionOrExit(): {readonly options: TestOptions; readonly shards: readonly Shard[]} {
  try {
    const options = parseTestOptions(process.argv.slice(2));
    return {options, shards: selectShards(options)};
  } catch (thrown) {
    process.stderr.write(`${thrown instanceof Error ? thrown.message : thrown}\n`);
    process.exit(64);
  }
}

const {options, shards} = selectionOrExit();
const {long, only} = options;
const inCi = process.env['CI'] === 'true';

const notRunLine = (postponed: readonly Shard[]): string =>
  `not run within ${options.minutes} min: ${postponed.map(({name}) => name).join(' ')}`;

if (options.results) {
  process.stdout.write(resultsReport(options.shards, readResults()));
  process.exit(0);
}
if (options.list) {
  const fitting = fitInto(options.minutes, shards, readResults());
  const postponed = shards.filter((shard) => !fitting.includes(shard));
  process.stdout.write(fitting.map(({name}) => `${name}\n`).join(''));
  if (postponed.length > 0) process.stderr.write(`${notRunLine(postponed)}\n`);
  process.exit(0);
}
if (long && options.changed && shards.length === 0) {
  process.stdout.write('The change reaches no long test.\n0 passed, 0 failed\n');
  process.exit(0);
}
/** The build comes first, so this is what the shards test. */
const runsShards = long || options.withChanged;
const builtCommit = runsShards
  ? execFileSync('git', ['describe', '--always', '--dirty'], {encoding: 'utf8'}).trim()
  : '';

const shardResults: string[] = [];
const tally: Tally = {passed: 0, failed: 0, failures: []};
const unsteady: Failure[] = [];
const skipped: SkippedTest[] = [];
const times: Timed[] = [];

/**
 * The CPU time of the whole machine, because lab hosts are not child processes. Divided by the number of CPUs, it is a
 * lower bound for the duration of a run.
 */
const busySeconds = (): number =>
  cpus().reduce((sum, {times}) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1000;
const busyBefore = busySeconds();

const onDeployedLab = ['cluster', 'chaos'];
const labProjects = [...(long ? [] : onDeployedLab), ...(runsShards ? [...longProjects, 'long'] : [])];
const isSelected = (name: string): boolean =>
  only.length === 0 || only.includes(name) || (only.includes('lab') && labProjects.includes(name));

/** If more files than this fail in one project, the failures are not chance and are not retried. */
const maxRetriedFiles = 6;

/** Each lane has its own state directory, because `runs list` and the limit of 50 runs apply to a whole directory. */
const states = mkdtempSync(join(tmpdir(), 'hpcha-test-state-'));

/** Two projects share one deployed lab, so this script takes it down instead of the projects. */
function environmentOf(name: string): NodeJS.ProcessEnv {
  if (onDeployedLab.includes(name)) return {HPCHA_KEEP_LAB: '1', XDG_STATE_HOME: join(states, 'cluster')};
  return longProjects.includes(name) ? {XDG_STATE_HOME: join(states, name)} : {};
}

/** The tests of a long file share one lab. After a failure, the others would only time out on the damaged lab. */
const optionsOf = (name: string): readonly string[] => (name === 'long' ? ['--bail=1'] : []);

const toRetry = new Map<string, Report>();

/** Runs one vitest project if it is selected, and adds its counts. */
async function project(name: string, more: readonly string[] = [], env: NodeJS.ProcessEnv = {}): Promise<void> {
  if (!isSelected(name)) return;
  say(`tests: ${name}`);
  const report = await vitest(name, [], [...optionsOf(name), ...more], {...environmentOf(name), ...env});
  tally.passed += report.passed;
  times.push(...report.times);
  // A shard skips the cases of its file that belong to other shards.
  if (name !== 'long') skipped.push(...report.skipped);
  // A test without deadlines, or one that lost data, has found a defect even if a second run would pass.
  const mayRetry =
    !['pure', 'chaos', 'lifecycle'].includes(name) && !report.failedFiles.some((file) => file.includes('/chaos'));
  if (mayRetry && report.failedFiles.length > 0 && report.failedFiles.length <= maxRetriedFiles)
    toRetry.set(name, report);
  else addFailures(tally, report);
  say(`tests: ${name}: done`);
}

/**
 * Screen and lab tests have deadlines that a busy machine can miss, so a few failed files are rerun in isolation. A
 * file that passes only then is reported as unsteady, which is a defect to fix.
 */
async function retryFailedFiles(env: NodeJS.ProcessEnv = {}): Promise<void> {
  for (const [name, {failedFiles, failed, failures}] of toRetry) {
    say(`tests: ${name}, once more: ${failedFiles.join(' ')}`);
    const second = await vitest(name, failedFiles, optionsOf(name), {...environmentOf(name), ...env});
    tally.passed += Math.max(0, failed - second.failed);
    addFailures(tally, second);
    if (second.failed === 0) unsteady.push(...failures);
  }
  toRetry.clear();
}

async function labIsPossible(): Promise<boolean> {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) {
    skipped.push({file: 'test/lab', title: 'all tests on real hosts, which need root on Linux'});
    return false;
  }
  if (!(await takeLabLock())) {
    const message = 'Another run of the lab tests is in progress on this machine. Wait until it has finished.';
    addFailures(tally, {passed: 0, failed: 1, failures: [{place: 'lab', message}]});
    return false;
  }
  say('lab: host packages');
  if ((await run('lab', 'bin/hpcha-tui', ['lab', 'check', '--install-host-packages'])) === 0) return true;
  tally.failed += 1;
  return false;
}

/** The browser tests need Debian's Chromium, which only root can install. */
async function browserProject(): Promise<void> {
  if (!isSelected('browser')) return;
  const isInstalled = ['/usr/bin/chromium', '/usr/bin/chromium-headless-shell'].every(existsSync);
  if (isInstalled || process.getuid?.() === 0) return project('browser', ['--maxWorkers=2']);
  skipped.push({file: 'test/browser/chromium', title: 'all tests, which need chromium and chromium-headless-shell'});
}

/** tsc runs single-threaded, because each thread would compute the same types and double the CPU time. */
async function checks(labPackagesInstalled?: Promise<unknown>): Promise<void> {
  if (!isSelected('check')) return;
  await check(tally, 'lint', 'lint and format', 'biome', ['ci', '--colors=off', '--max-diagnostics=30']);
  await check(tally, 'types', 'types', 'tsc', ['--noEmit', '--singleThreaded']);
  await check(tally, 'types', 'types of the pages', 'tsc', ['--noEmit', '--singleThreaded', '-p', 'browser']);
  // This may install ShellCheck, and only one apt can run at a time.
  await labPackagesInstalled;
  await check(tally, 'shell', 'ShellCheck', 'node', ['scripts/check-shell.ts']);
}

/** Deployments and packages both need the single executable, so it is built once here. */
const packaged = (words: readonly string[], niceness = 0): Promise<boolean> =>
  check(tally, 'package', `packages: ${words.join(' ')}`, 'nice', [
    '-n',
    String(niceness),
    'node',
    'scripts/package.ts',
    ...words,
  ]);

/** Two CPUs are enough for only one lab, so the projects run one after another. */
async function sharedLabProjects(): Promise<void> {
  await wipe(labName);
  await project('cluster');
  await project('chaos');
  await retryFailedFiles();
  await wipe(labName);
}

/**
 * The other projects run while no lab is up. A busy lab has dozens of runnable processes, which starve a test that is
 * never retried, and even an idle lab takes much of a CPU.
 */
async function shortRun(): Promise<void> {
  const needsLab = labProjects.some(isSelected);
  const executableBuilt = needsLab || isSelected('package') ? packaged(['executable']) : Promise.resolve(false);
  const labPossible = Promise.resolve(needsLab && labIsPossible());
  await Promise.all([checks(labPossible), labPossible, executableBuilt]);
  const packages = async (): Promise<void> => {
    if (isSelected('package') && (await executableBuilt) && (await packaged(['npm', 'deb', '--as-built'], 19)))
      await project('package');
  };
  const withoutLab = async (): Promise<void> => {
    await project('pure', ['--maxWorkers=100%']);
    await project('screen');
    await browserProject();
  };
  await Promise.all([withoutLab(), packages()]);
  await retryFailedFiles();
  if (!((await executableBuilt) && (await labPossible))) return;
  await sharedLabProjects();
  if (options.withChanged) await runShards();
}

const sharedLab = new SharedLab();

async function runOnSharedLab(shard: Shard): Promise<void> {
  const env = {...shard.env, HPCHA_KEEP_LAB: '1', XDG_STATE_HOME: mkdtempSync(join(states, 'shard-'))};
  const failedBefore = tally.failed;
  await sharedLab.provide();
  await project(shard.project, shard.files, env);
  if (toRetry.size > 0) {
    sharedLab.spoil();
    await sharedLab.provide();
    await retryFailedFiles(env);
  }
  if (!shard.leavesLabIntact || tally.failed > failedBefore) sharedLab.spoil();
}

async function runOnOwnLab(shard: Shard): Promise<void> {
  await sharedLab.park();
  const env = {...shard.env, HPCHA_KEEP_LAB: '1'};
  await project(shard.project, shard.files, env);
  await retryFailedFiles(env);
}

async function runShard(shard: Shard): Promise<void> {
  const [failedBefore, unsteadyBefore, start] = [tally.failed, unsteady.length, performance.now()];
  await (usesSharedLab(shard) ? runOnSharedLab(shard) : runOnOwnLab(shard)).catch((thrown: unknown) =>
    addFailures(tally, {passed: 0, failed: 1, failures: [{place: shard.name, message: String(thrown)}]}),
  );
  const result: ShardResult = {
    outcome: tally.failed > failedBefore ? 'failed' : unsteady.length > unsteadyBefore ? 'unsteady' : 'passed',
    minutes: Math.ceil((performance.now() - start) / 60_000),
    finishedAt: new Date().toISOString(),
    commit: builtCommit,
  };
  const line = resultLine(shard.name, result);
  say(line);
  shardResults.push(line);
  const overrides = overridingVariables(process.env);
  if (overrides.length > 0) say(`The result is not recorded, because the environment sets ${overrides.join(', ')}.`);
  else recordResult(shard.name, result);
}

async function longRun(): Promise<void> {
  if (!options.isPartial) await checks();
  if (labProjects.some(isSelected) && (await packaged(['executable'])) && (await labIsPossible())) await runShards();
}

async function runShards(): Promise<void> {
  const results = readResults();
  const postponed: Shard[] = [];
  for (const shard of shards.filter(({project}) => isSelected(project))) {
    if (secondsSinceStart() / 60 + expectedMinutes(shard, results) <= options.minutes) await runShard(shard);
    else postponed.push(shard);
  }
  await sharedLab.remove();
  if (postponed.length > 0) shardResults.push(notRunLine(postponed));
}

if (await check(tally, 'build', 'build', 'node', ['scripts/build.ts'])) {
  await (long ? longRun() : shortRun());
  await retryFailedFiles();
}
rmSync(states, {recursive: true, force: true});

say(`done; ${cpus().length} CPUs were busy for ${Math.round(busySeconds() - busyBefore)} s in total`);
process.stdout.write('\nThe 20 slowest tests:\n');
for (const {file, title, tookMs} of times.sort((a, b) => b.tookMs - a.tookMs).slice(0, 20))
  process.stdout.write(`${(tookMs / 1000).toFixed(1).padStart(7)} s  ${file}: ${title}\n`);
if (runsShards) process.stdout.write(`\n${shardResults.join('\n')}\n`);
process.stdout.write(skippedList(skipped, process.getuid?.() === 0));
if (inCi) addFailures(tally, {passed: 0, failed: skipped.length, failures: [...skipsAsFailures(skipped)]});
process.stdout.write(failureList('UNSTEADY, passed at the second try only', unsteady));
process.stdout.write(`${failureList('FAILED', tally.failures)}\n`);
process.stdout.write(`${tally.passed} passed, ${tally.failed} failed\n`);
process.exitCode = tally.failed === 0 ? 0 : 1;
