// `npm test`: the checks and all test projects, in lanes side by side; ends with one line: `N passed, N failed`.

import {existsSync, mkdtempSync, rmSync} from 'node:fs';
import {cpus, tmpdir} from 'node:os';
import {join} from 'node:path';
import {labName} from '../test/lab/support/deployed-lab.ts';
import {wipe} from '../test/lab/support/take-down.ts';
import {check, run, say, type Tally} from './test/step.ts';
import {type Report, type Timed, vitest} from './test/vitest.ts';

const long = process.argv.includes('long');
const inCi = process.env['CI'] === 'true';
const only = process.argv.filter((word) => word.startsWith('--only=')).map((word) => word.slice('--only='.length));
const tally: Tally = {passed: 0, failed: 0};
const unsteady: string[] = [];
const times: Timed[] = [];

/** Of the whole machine, because labs are nobody's children. Shared among the processors it is the least that a run can take. */
const busySeconds = (): number =>
  cpus().reduce((sum, {times}) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1000;
const busyBefore = busySeconds();

const onDeployedLab = ['cluster', 'deadlines', 'chaos'];
const labProjects = long ? ['long'] : [...onDeployedLab, 'machines', 'faults'];
const wanted = (name: string): boolean =>
  only.length === 0 || only.includes(name) || (only.includes('lab') && labProjects.includes(name));

/** So many files are tried again; more than that is no chance. */
const secondTries = 6;

/** Of each lane its own: `runs list` and the bound of 50 runs are about a whole state directory. */
const states = mkdtempSync(join(tmpdir(), 'hpcha-test-state-'));

/** Three projects share one deployment, which is taken down here and not by any of them. */
function environmentOf(name: string): NodeJS.ProcessEnv {
  if (onDeployedLab.includes(name)) return {HPCHA_KEEP_LAB: '1', XDG_STATE_HOME: join(states, 'cluster')};
  return name === 'machines' || name === 'faults' ? {XDG_STATE_HOME: join(states, name)} : {};
}

const toTryAgain = new Map<string, Report>();

/** Runs one vitest project, if it is wanted, and adds its counts. */
async function project(name: string, more: readonly string[] = []): Promise<void> {
  if (!wanted(name)) return;
  say(`tests: ${name}`);
  const report = await vitest(name, [], more, environmentOf(name));
  tally.passed += report.passed;
  times.push(...report.times);
  // A campaign that lost data once has found a defect, even if a second run would pass.
  const mayRetry = name !== 'chaos' && !report.failedFiles.includes('test/long/chaos.test.ts');
  if (mayRetry && report.failedFiles.length > 0 && report.failedFiles.length <= secondTries)
    toTryAgain.set(name, report);
  else tally.failed += report.failed;
  say(`tests: ${name}: done`);
}

/**
 * Screens and labs have deadlines, and machines are shared: a few files that failed are run once more, with nothing beside them.
 * What fails again has failed; what passes then is named as unsteady, which is a defect to mend.
 */
async function tryAgain(): Promise<void> {
  for (const [name, {failedFiles, failed}] of toTryAgain) {
    say(`tests: ${name}, once more: ${failedFiles.join(' ')}`);
    const second = await vitest(name, failedFiles, [], environmentOf(name));
    tally.passed += Math.max(0, failed - second.failed);
    tally.failed += second.failed;
    if (second.failed === 0) unsteady.push(...failedFiles);
  }
}

/** The lab needs root on Linux. Elsewhere it is left out with one loud line, except in CI, where that is a failure. */
async function labIsPossible(): Promise<boolean> {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) {
    process.stdout.write(
      '\n!!! THE LAB SUITE WAS SKIPPED: it needs root on Linux. What it proves is not proven here. !!!\n',
    );
    if (inCi) tally.failed += 1;
    return false;
  }
  say('lab: host packages');
  if ((await run('lab', 'bin/hpcha-tui', ['lab', 'check', '--install-host-packages'])) === 0) return true;
  tally.failed += 1;
  return false;
}

/**
 * The pages need Debian's Chromium, which only root can install; elsewhere they are left out with one loud line. They take a minute
 * and 300 MiB of packages: part of the long run, and of any run that names `browser`.
 */
async function browserProject(): Promise<void> {
  if (existsSync('/usr/bin/chromium') || process.getuid?.() === 0) return project('browser');
  process.stdout.write('\n!!! THE PAGES WERE NOT TESTED: Chromium is missing, and only root can install it. !!!\n');
}

/** Several threads of tsc each work out the same types again: twice the processor time. */
async function checks(): Promise<void> {
  if (!wanted('check')) return;
  await check(tally, 'lint', 'lint and format', 'biome', ['ci', '--colors=off', '--max-diagnostics=30']);
  await check(tally, 'types', 'types', 'tsc', ['--noEmit', '--singleThreaded']);
  await check(tally, 'types', 'types of the pages', 'tsc', ['--noEmit', '--singleThreaded', '-p', 'web']);
}

/** Deployments bring the single executable to the controllers: made once here, not by each of them; the packages hold it too. */
const packaged = (words: readonly string[], niceness = 0): Promise<boolean> =>
  check(tally, 'package', `packages: ${words.join(' ')}`, 'nice', [
    '-n',
    String(niceness),
    'node',
    'scripts/package.ts',
    ...words,
  ]);

/**
 * The processors are the limit, and the deployed cluster takes a third of one for as long as it lives: it is made to live shortly.
 * Bare machines work beside its deployment; what asserts no time fills its pauses afterwards, and ends when it is gone.
 */
async function inLanes(): Promise<void> {
  const needsLab = labProjects.some(wanted);
  const made = needsLab || wanted('package') ? packaged(['executable']) : Promise.resolve(false);
  const labs = Promise.all([made, needsLab && labIsPossible()]).then((both) => both.every(Boolean));
  const onLab = async (name: string): Promise<void> => {
    if (await labs) await project(name);
  };
  const onMachines = Promise.all([onLab('machines'), onLab('faults'), checks()]);
  const screens = onMachines.then(() => project('screen'));
  const onCluster = async (): Promise<void> => {
    if (!(await labs)) return;
    await wipe(labName);
    await Promise.all([project('cluster'), screens]);
    await project('deadlines');
    if (!wanted('chaos') && !onDeployedLab.some((name) => toTryAgain.has(name))) await wipe(labName);
  };
  const packages = async (): Promise<void> => {
    await screens;
    if (wanted('package') && (await made) && (await packaged(['npm', 'deb', '--as-built'], 19)))
      await project('package');
  };
  await Promise.all([onCluster(), onMachines.then(() => project('pure', ['--maxWorkers=100%'])), packages()]);
  await onLab('chaos');
}

async function longRun(): Promise<void> {
  await checks();
  if (wanted('long') && (await packaged(['executable'])) && (await labIsPossible())) await project('long');
}

if (await check(tally, 'build', 'build', 'node', ['scripts/build.ts'])) {
  await (long ? longRun() : inLanes());
  if (only.includes('browser') || (long && only.length === 0)) await browserProject();
  await tryAgain();
}
if (!long && process.getuid?.() === 0 && labProjects.some(wanted)) await wipe(labName);
rmSync(states, {recursive: true, force: true});

say(`done; ${cpus().length} processors worked for ${Math.round(busySeconds() - busyBefore)} s together`);
process.stdout.write('\nThe slowest twenty:\n');
for (const {file, title, tookMs} of times.sort((a, b) => b.tookMs - a.tookMs).slice(0, 20))
  process.stdout.write(`${(tookMs / 1000).toFixed(1).padStart(7)} s  ${file}: ${title}\n`);
process.stdout.write('\n');
for (const file of unsteady) process.stdout.write(`UNSTEADY, passed at the second try only: ${file}\n`);
process.stdout.write(`${tally.passed} passed, ${tally.failed} failed\n`);
process.exitCode = tally.failed === 0 ? 0 : 1;
