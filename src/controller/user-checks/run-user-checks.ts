// `hpcha-tui helper user-checks`: repeats the user checks and records their results. With a name, it runs one check once.

import {mkdir, readFile} from 'node:fs/promises';
import {uptime} from 'node:os';
import {HpchaError} from '../../base/core/error.ts';
import {userCheckSettingsPath, userCheckStateDirectory} from '../../base/core/user-check-settings.ts';
import {needsExplanation, userChecksDirectory} from '../../base/core/user-checks.ts';
import {keepHeapSmall} from '../../base/system/keep-heap-small.ts';
import {sleep} from '../../base/system/sleep.ts';
import {failingDependencies} from './dependencies.ts';
import {explain, rememberState} from './explain.ts';
import type {Attempt, Probe, Settings} from './probe.ts';
import {probesOf} from './probes.ts';
import {readPassed, writePassed, writeResults} from './result-files.ts';
import {type Entry, Standings} from './standings.ts';
import {isOperationRunning} from './this-host.ts';

/** The exit code of a check that does not apply to this controller now. */
const notHereCode = 77;
const rememberEveryMs = 300_000;
const now = (): number => uptime() * 1000;

export async function runUserChecks([name, second]: readonly string[]): Promise<number> {
  const settings: Settings = JSON.parse(await readFile(userCheckSettingsPath, 'utf8'));
  process.env['LC_ALL'] = 'C';
  process.chdir('/');
  for (const path of [`${userChecksDirectory}/logs`, userCheckStateDirectory])
    await mkdir(path, {recursive: true, mode: 0o700});
  if (name === undefined) return serve(settings);
  const check = settings.checks.find((each) => each === (name === 'dependencies' ? second : name));
  if (check === undefined)
    throw new HpchaError({code: 'usage', where: 'user-checks', what: `expected one of: ${settings.checks.join(', ')}`});
  if (name === 'dependencies') {
    for (const line of await failingDependencies(settings, check)) process.stdout.write(`${line}\n`);
    return 0;
  }
  const attempts: Attempt[] = [];
  // A job needs what the session finds out.
  const checks: readonly string[] = check === 'run' || check === 'srun' ? ['login', 'store', 'job', check] : [check];
  for (const probe of probesOf({...settings, checks: settings.checks.filter((each) => checks.includes(each))}))
    attempts.push(...(await probe.run([])).filter((attempt) => attempt.check === check && !attempt.untried));
  for (const {place = settings.host, error} of attempts)
    if (error !== undefined) process.stdout.write(`${place}: ${error}\n`);
  return attempts.length === 0 ? notHereCode : Number(attempts.some(({error}) => error !== undefined));
}

/** Wakes all probes at SIGHUP. */
class Alarm {
  #controller = new AbortController();

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  ring(): void {
    this.#controller.abort();
    this.#controller = new AbortController();
  }
}

async function serve(settings: Settings): Promise<never> {
  keepHeapSmall();
  const passed = readPassed(settings.policy);
  const alarm = new Alarm();
  const rememberedAt = new Map<string, number>();
  process.on('SIGHUP', () => alarm.ring());
  // An attempt that is cut off leaves nothing that the next one does not remove.
  process.once('SIGTERM', () => process.exit(0));
  const service = {settings, passed, alarm, rememberedAt, troubled: new Set<string>(), storedCount: passed.size};
  return Promise.race(probesOf(settings).map((probe) => repeat(probe, service)));
}

type Service = {
  readonly settings: Settings;
  readonly passed: Set<string>;
  readonly alarm: Alarm;
  /** When each place last recorded its state. This controller is ''. */
  readonly rememberedAt: Map<string, number>;
  /** The checks and places whose last attempt failed or was slow. */
  readonly troubled: Set<string>;
  storedCount: number;
};

/** An error of one probe, such as a full /run, must not stop the others. Its results then become too old to count. */
async function repeat(probe: Probe, service: Service): Promise<never> {
  const standings = new Standings(probe, service.passed);
  for (;;) {
    const {signal} = service.alarm;
    await runOnce(probe, standings, service).catch((thrown: unknown) => {
      process.stderr.write(`${probe.checks.join()}: ${thrown instanceof Error ? thrown.stack : String(thrown)}\n`);
    });
    // What fails during an operation, such as the first setup, is tried again as soon as it may have been repaired.
    const isWaiting = isOperationRunning() && standings.at(now()).some(({failures}) => failures > 0);
    await sleep(isWaiting ? 10_000 : standings.pauseMs(now()), signal);
  }
}

async function runOnce(probe: Probe, standings: Standings, service: Service): Promise<void> {
  const {settings, passed} = service;
  const startedAt = now();
  const entries = standings.record(await probe.run(standings.at(startedAt)), startedAt, now());
  await Promise.all(
    entries.filter(isDueForExplanation).map(async (entry) => {
      entry.explanation = await explain(settings, entry.attempt, standings.agesOf(entry, now()));
    }),
  );
  for (const check of probe.checks) await writeResults(check, standings.entriesOf(check));
  if (passed.size > service.storedCount) {
    service.storedCount = passed.size;
    await writePassed(settings.policy, passed);
  }
  for (const entry of entries) await rememberIfDue(entry, service);
}

/** A refusal by the site's rules can last for months, so it is explained less often. */
function isDueForExplanation({outcome, explanation, slowAttempts}: Entry): boolean {
  const every = outcome.hasPassed ? 3 : 10;
  return needsExplanation(outcome) && (explanation === undefined || (outcome.failures + slowAttempts) % every === 2);
}

/** After a failure the state is recorded again, so that the repair does not count as a change later. */
async function rememberIfDue({attempt, troubleSince}: Entry, service: Service): Promise<void> {
  const {settings, rememberedAt, troubled} = service;
  const {check, place = '', untried} = attempt;
  if (troubleSince !== undefined) troubled.add(`${check}@${place}`);
  if (troubleSince !== undefined || untried !== undefined) return;
  const hasRecovered = troubled.delete(`${check}@${place}`);
  const isDue = now() - (rememberedAt.get(place) ?? -Infinity) > rememberEveryMs;
  if (!hasRecovered && !(isDue && (place !== '' || check === 'slurm'))) return;
  rememberedAt.set(place, now());
  await rememberState(settings, attempt);
}
