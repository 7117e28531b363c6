// `npm test`: the checks and all test projects, one after another; ends with one line: `N passed, N failed`.

import {existsSync} from 'node:fs';
import {cpus} from 'node:os';
import {check, run, say, type Tally} from './test/step.ts';
import {type Timed, vitest} from './test/vitest.ts';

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

const wanted = (name: string): boolean => only.length === 0 || only.includes(name);

/** So many files are tried again; more than that is no chance. */
const secondTries = 6;

/**
 * Runs one vitest project and adds its counts. Screens and labs have deadlines, and machines are shared: a few files that failed are
 * run once more by themselves. What fails again has failed; what passes then is named as unsteady, which is a defect to mend.
 */
async function project(name: string, more: readonly string[] = []): Promise<void> {
  say(`tests: ${name}`);
  const first = await vitest(name, [], more);
  const again = first.failedFiles.length > 0 && first.failedFiles.length <= secondTries ? first.failedFiles : [];
  if (again.length > 0) say(`tests: ${name}, once more: ${again.join(' ')}`);
  const second = again.length === 0 ? undefined : await vitest(name, again);
  tally.passed += first.passed + (second === undefined ? 0 : Math.max(0, first.failed - second.failed));
  tally.failed += second === undefined ? first.failed : second.failed;
  times.push(...first.times);
  if (second !== undefined && second.failed === 0) unsteady.push(...again);
  say(`tests: ${name}: done`);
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

async function checks(): Promise<void> {
  await check(tally, 'lint', 'lint and format', 'biome', ['ci', '--colors=off', '--max-diagnostics=30']);
  await check(tally, 'types', 'types', 'tsc', ['--noEmit']);
  await check(tally, 'types', 'types of the pages', 'tsc', ['--noEmit', '-p', 'web']);
}

/** Deployments bring the single executable to the controllers: made once here, not by each of them; the packages hold it too. */
const packaged = (kinds: readonly string[]): Promise<boolean> =>
  check(tally, 'package', 'packages', 'node', ['scripts/package.ts', ...kinds]);

const labs = (long ? ['long'] : ['cluster', 'machines']).filter((name) => wanted(name) || wanted('lab'));
const built = await check(tally, 'build', 'build', 'node', ['scripts/build.ts']);

const installs = wanted('package') && !long;

if (wanted('check')) await checks();
if (wanted('pure') && !long) await project('pure', ['--maxWorkers=100%']);
if (wanted('screen') && !long && built) await project('screen');
// One after another: controllers have deadlines of their own, and beside other tests they took each other's processors and missed them.
const made = built && (installs || labs.length > 0) && (await packaged(installs ? ['npm', 'deb'] : ['executable']));
if (installs && made) await project('package');
if (labs.length > 0 && made && (await labIsPossible())) for (const name of labs) await project(name);
if ((only.includes('browser') || (long && only.length === 0)) && built) await browserProject();

say(`done; ${cpus().length} processors worked for ${Math.round(busySeconds() - busyBefore)} s together`);
process.stdout.write('\nThe slowest twenty:\n');
for (const {file, title, tookMs} of times.sort((a, b) => b.tookMs - a.tookMs).slice(0, 20))
  process.stdout.write(`${(tookMs / 1000).toFixed(1).padStart(7)} s  ${file}: ${title}\n`);
process.stdout.write('\n');
for (const file of unsteady) process.stdout.write(`UNSTEADY, passed at the second try only: ${file}\n`);
process.stdout.write(`${tally.passed} passed, ${tally.failed} failed\n`);
process.exitCode = tally.failed === 0 ? 0 : 1;
