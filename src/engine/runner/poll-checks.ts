// Evaluates a step's checks, either once or repeatedly until they pass or time out. The last observation goes into the
// run log.

import {describeArgv} from '../../base/core/argv.ts';
import type {Check, CheckResult} from '../../base/core/check.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {concat, firstLine, joinTexts, type Text} from '../../base/core/message.ts';
import {abbreviateList} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Clock} from '../../base/system/clock.ts';
import {retry} from '../../base/system/retry.ts';
import {t} from '../../base/text/phrases.ts';
import type {CheckRegistry, HostInspector, HostReader} from '../transport/host.ts';

export type CheckDeps = {
  readonly checks: CheckRegistry;
  readonly clock: Clock;
  reader(host: HostName): HostReader;
  inspector(host: HostName): HostInspector;
};

export type CheckSummary = {
  /**
   * `yes` if all checks pass, `no` if at least one fails, and `unknown` if none fails but at least one could not be
   * evaluated.
   */
  readonly holds: CheckResult['holds'];
  /** One line for each check that does not pass, or for every check if all pass. */
  readonly saw: Text;
  /** The names of the checks that do not pass. */
  readonly waitingFor: string;
};

/** Limits one evaluation, so that a hanging check cannot use up the time of the others. */
export const checkTimeoutMs = 15_000;
const firstPauseMs = 150;
const longestPauseMs = 1_000;
/** How often a waiting step reports progress. */
const progressEveryMs = 5_000;

/** Evaluates all checks once, concurrently. */
export async function evaluateChecks(
  checks: readonly Check[],
  defaultHost: HostName,
  deps: CheckDeps,
  signal: AbortSignal,
): Promise<CheckSummary> {
  const results = await Promise.all(
    checks.map(async (check) => ({check, result: await evaluateCheck(check, defaultHost, deps, signal)})),
  );
  const failing = results.filter(({result}) => result.holds !== 'yes');
  const shown = failing.length === 0 ? results : failing;
  return {
    holds: failing.length === 0 ? 'yes' : failing.some(({result}) => result.holds === 'no') ? 'no' : 'unknown',
    saw: joinTexts(
      shown.map(({check, result}) => concat`${checkText(check)}: ${result.saw}`),
      '\n',
    ),
    waitingFor: failing.map(({check}) => checkText(check)).join(', '),
  };
}

export type WaitOptions = {
  readonly timeoutMs: number;
  readonly progress: (line: Text) => void;
  /** Whether the run was asked to stop, so that waiting should end. */
  readonly shouldStop: () => boolean;
};

/**
 * Polls until all checks pass, the timeout expires or the run is asked to stop. It evaluates them at least once and
 * returns the last result.
 */
export async function waitForChecks(
  checks: readonly Check[],
  defaultHost: HostName,
  options: WaitOptions,
  deps: CheckDeps,
  signal: AbortSignal,
): Promise<CheckSummary> {
  const start = deps.clock.monotonicMs();
  let reportedAt = start;
  const isFinal = (summary: CheckSummary): boolean => summary.holds === 'yes' || options.shouldStop();
  const evaluate = async (): Promise<CheckSummary> => {
    const summary = await evaluateChecks(checks, defaultHost, deps, signal);
    const now = deps.clock.monotonicMs();
    if (!isFinal(summary) && now - start < options.timeoutMs && now - reportedAt >= progressEveryMs) {
      reportedAt = now;
      const times = {passed: seconds(now - start), limit: seconds(options.timeoutMs)};
      options.progress(
        t('waiting for {checks}, {passed} s of {limit} s: {saw}', {
          checks: summary.waitingFor,
          ...times,
          saw: firstLine(summary.saw),
        }),
      );
    }
    return summary;
  };
  const pauses = {pauseMs: firstPauseMs, maxPauseMs: longestPauseMs};
  return retry(evaluate, {until: isFinal, timeoutMs: options.timeoutMs, clock: deps.clock, signal, ...pauses});
}

async function evaluateCheck(
  check: Check,
  defaultHost: HostName,
  deps: CheckDeps,
  signal: AbortSignal,
): Promise<CheckResult> {
  const evaluate = deps.checks.get(check.name);
  if (evaluate === undefined) return {holds: 'unknown', saw: t('this version of hpcha-tui has no such check')};
  const host = check.on ?? defaultHost;
  const bounded = AbortSignal.any([signal, AbortSignal.timeout(checkTimeoutMs)]);
  const context = {host, reader: deps.reader, inspector: deps.inspector};
  try {
    return await evaluate(context, check.args, bounded);
  } catch (thrown) {
    return {holds: 'unknown', saw: toHpchaError(thrown, host).text};
  }
}

function checkText(check: Check): string {
  const [program, ...words] = Array.isArray(check.args['argv']) ? check.args['argv'] : [];
  const args = Object.values(
    program === undefined ? check.args : {...check.args, argv: describeArgv([program, ...words])},
  )
    .map((value) => (Array.isArray(value) && value.length > 20 ? abbreviateList(value, 5) : String(value)))
    .join(' ');
  const name = args === '' ? check.name : `${check.name} ${args}`;
  return check.on === undefined ? name : `${name} on ${check.on}`;
}

function seconds(ms: number): number {
  return Math.round(ms / 1000);
}
