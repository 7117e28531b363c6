// Turns the attempts of one probe into results: it counts failures in a row, and compares durations with their history.

import {
  type Explanation,
  isRecent,
  needsExplanation,
  type Outcome,
  slowAttemptsToConfirm,
  type UserCheckName,
} from '../../base/core/user-checks.ts';
import type {Ages} from './explain.ts';
import {withoutSecrets} from './host-report.ts';
import type {Attempt, Probe, Standing} from './probe.ts';

export type Entry = {
  readonly attempt: Attempt;
  readonly outcome: Outcome;
  /** Times are in milliseconds of the host's uptime. */
  readonly at: number;
  readonly startedAt: number;
  readonly slowAttempts: number;
  readonly troubleSince: number | undefined;
  readonly errorSince: number;
  explanation: Explanation | undefined;
};

const maxErrorLength = 400;
/** After two hours, a lasting change has become the usual duration. */
const historyLength = 240;
const minHistoryLength = 5;
const slowFactor = 10;
const minSlowMs = 5000;
const retryMs = 10_000;
/** A partition can stay closed for days. */
const maxQuickRetries = 18;
const unknownSuccessAgeMs = 600_000;

function keyOf({check, place = ''}: Pick<Attempt, 'check' | 'place'>): string {
  return `${check}@${place}`;
}

/** Most nodes of a large cluster get a job too rarely to have a history of their own. */
function historyKeyOf(attempt: Attempt): string {
  return attempt.check === 'run' || attempt.check === 'srun' ? attempt.check : keyOf(attempt);
}

export class Standings {
  readonly #probe: Probe;
  /** The history keys that have ever passed. All probes share the set. */
  readonly #passed: Set<string>;
  readonly #entries = new Map<string, Entry>();
  readonly #durations = new Map<string, number[]>();
  readonly #passedAt = new Map<string, number>();

  constructor(probe: Probe, passed: Set<string>) {
    this.#probe = probe;
    this.#passed = passed;
  }

  entriesOf(check: UserCheckName): readonly Entry[] {
    return [...this.#entries.values()].filter(({attempt}) => attempt.check === check);
  }

  at(now: number): readonly Standing[] {
    return [...this.#entries.values()].map((entry) => standingOf(entry, now));
  }

  /** Returns the new entries. */
  record(attempts: readonly Attempt[], startedAt: number, now: number): readonly Entry[] {
    // An attempt that was not possible says nothing about an earlier failure there.
    const fresh = attempts
      .filter((attempt) => attempt.untried === undefined || !this.#entries.get(keyOf(attempt))?.outcome.failures)
      .map((attempt) => this.#entryOf(attempt, startedAt, now));
    for (const [key, entry] of this.#entries)
      if (!this.#probe.keeps?.(standingOf(entry, now))) this.#entries.delete(key);
    for (const entry of fresh) this.#entries.set(keyOf(entry.attempt), entry);
    return fresh;
  }

  #entryOf(attempt: Attempt, startedAt: number, now: number): Entry {
    const {check: _check, error: rawError, ms, ...rest} = attempt;
    const before = this.#entries.get(keyOf(attempt));
    const error = withoutSecrets(rawError ?? '')
      .replace(/\s+/g, ' ')
      .trim()
      .slice(0, maxErrorLength);
    const hasPassedNow = rawError === undefined && attempt.untried === undefined;
    const usualMs = hasPassedNow ? this.#addDuration(attempt) : undefined;
    const isSlow = usualMs !== undefined && ms > Math.max(minSlowMs, slowFactor * usualMs);
    const slowAttempts = isSlow ? (before?.slowAttempts ?? 0) + 1 : 0;
    if (hasPassedNow) this.#passed.add(historyKeyOf(attempt));
    if (hasPassedNow && !isSlow) this.#passedAt.set(keyOf(attempt), now);
    const troubleSince = rawError !== undefined || isSlow ? (before?.troubleSince ?? startedAt) : undefined;
    const outcome = {
      ...rest,
      error,
      ms: Math.round(ms),
      failures: rawError === undefined ? 0 : (before?.outcome.failures ?? 0) + 1,
      hasPassed: this.#passed.has(historyKeyOf(attempt)),
      ...(isSlow && slowAttempts >= slowAttemptsToConfirm && {usualMs: Math.round(usualMs)}),
      ...(troubleSince !== undefined && {lastedSeconds: Math.round((now - troubleSince) / 1000)}),
    };
    const isSameError = before?.outcome.error.replace(/\d+/g, '') === error.replace(/\d+/g, '');
    // Lines from before the previous attempt are about another fault if the result has changed since.
    const errorSince = isSameError ? before.errorSince : (before?.startedAt ?? startedAt);
    const explanation = isSameError && needsExplanation(outcome) ? before.explanation : undefined;
    return {attempt, outcome, at: now, startedAt, slowAttempts, troubleSince, errorSince, explanation};
  }

  /** Returns the median of the earlier durations, once there are enough. */
  #addDuration(attempt: Attempt): number | undefined {
    const earlier = this.#durations.get(historyKeyOf(attempt)) ?? [];
    this.#durations.set(historyKeyOf(attempt), [...earlier, attempt.ms].slice(-historyLength));
    return earlier.length < minHistoryLength ? undefined : earlier.toSorted((a, b) => a - b)[earlier.length >> 1];
  }

  agesOf({attempt, startedAt, errorSince, troubleSince = startedAt}: Entry, now: number): Ages {
    const passedAt = this.#passedAt.get(keyOf(attempt)) ?? -Infinity;
    // Slurm can take minutes to notice that a node has failed.
    const isLate = attempt.check === 'nodes';
    const lastSuccess = isLate || passedAt < 0 ? troubleSince - unknownSuccessAgeMs : passedAt;
    // A site's rules can refuse the job for months. slurmctld logs the cause of a refusal at each attempt.
    const since = attempt.check === 'job' ? startedAt : isLate ? lastSuccess : errorSince;
    return {successMs: now - lastSuccess, failureMs: now - since};
  }

  /** A check that does not apply here will apply after a failover, so it is also tried again soon. */
  pauseMs(now: number): number {
    const {intervalMs} = this.#probe;
    const entries = [...this.#entries.values()].filter((entry) => isRecent(standingOf(entry, now)));
    const pauses = entries.map(({outcome: {failures, hasPassed, usualMs}, slowAttempts}) => {
      // A short burst of load must not be taken for a slow service, so only confirmed slowness is tried again early.
      const count = failures + (usualMs === undefined ? 0 : slowAttempts);
      if (count === 0 || (!hasPassed && count > 2)) return intervalMs;
      return count <= maxQuickRetries ? retryMs : 3 * retryMs;
    });
    return Math.min(intervalMs, ...(entries.length === 0 ? [retryMs] : pauses));
  }
}

function standingOf({attempt, outcome, at}: Entry, now: number): Standing {
  return {...outcome, check: attempt.check, ageSeconds: (now - at) / 1000};
}
