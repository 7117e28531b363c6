// A probe makes attempts at one or more user checks. The service repeats it, and counts its failures.

import type {UserCheckSettings} from '../../base/core/user-check-settings.ts';
import type {Outcome, UserCheckName} from '../../base/core/user-checks.ts';

/** It has passed unless it has `error` or `untried`. */
export type Attempt = Pick<Outcome, 'place' | 'stage' | 'untried' | 'users' | 'share'> & {
  readonly check: UserCheckName;
  readonly ms: number;
  readonly error?: string;
};

/** The current result of a check at one place. */
export type Standing = Outcome & {readonly check: UserCheckName; readonly ageSeconds: number};

export type Probe = {
  readonly checks: readonly UserCheckName[];
  readonly intervalMs: number;
  /** Returns no attempt if the checks do not apply to this controller now. */
  readonly run: (earlier: readonly Standing[]) => Promise<readonly Attempt[]>;
  /** By default, an earlier result is deleted if the last run made no attempt at its place. */
  readonly keeps?: (earlier: Standing) => boolean;
};

export type Settings = UserCheckSettings;

/** The result of a check that does not apply to this controller now. */
export const notHere = Symbol('not here');

/** A probe of one check on this controller. `attempt` resolves to the error, or to undefined if the check passes. */
export function simpleProbe(
  check: UserCheckName,
  intervalMs: number,
  attempt: () => Promise<string | undefined | typeof notHere>,
): Probe {
  const run = async (): Promise<readonly Attempt[]> => {
    const startedAt = performance.now();
    const error = await attempt();
    if (error === notHere) return [];
    return [{check, ms: performance.now() - startedAt, ...(error !== undefined && {error})}];
  };
  return {checks: [check], intervalMs, run};
}
