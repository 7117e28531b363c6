// The user checks: what users do, tried regularly on each controller (docs/operate/user-checks.md).

import type {Level} from './level.ts';
import {realUserChecks} from './real-users.ts';

export const userCheckNames = [
  'login',
  'portal',
  'signin',
  'slurm',
  'job',
  'run',
  'srun',
  'nodes',
  'completion',
  'errors',
  'accounting',
  'store',
  'database',
  'redis',
  'replica',
  'network',
  'disks',
  ...realUserChecks,
] as const;
export type UserCheckName = (typeof userCheckNames)[number];

/** One world-readable result for each check. The log excerpts in `logs` below it are readable only by root. */
export const userChecksDirectory = '/run/hpcha-user-checks';

/** A single failure can be a failover in progress. */
export const failuresToConfirm = 2;

/** A stage that is slow this many times in a row is reported. */
export const slowAttemptsToConfirm = 3;

/** The slowest check runs every 60 s, and its attempt and diagnosis may take another minute. */
const maxResultAgeSeconds = 150;

/** Something that differs on a host since the last success. A value is absent if the item did not exist. */
export type HostChange = {
  readonly host: string;
  readonly item: string;
  readonly before?: string;
  readonly after?: string;
};

/** What a controller has collected about a failure. Only root can read it, so it may be empty. */
export type Explanation = {
  /** The failing dependencies, and the daemons' lines of that moment. */
  readonly logs: readonly string[];
  /** The line of `logs` that is most likely about this failure. */
  readonly quote?: string;
  readonly changes?: readonly HostChange[];
  /** Whether the same stage succeeds for root. It is absent if that was not tried. */
  readonly worksForRoot?: boolean;
};

/** The optional fields are absent from results of format 1. */
export type Outcome = {
  /** The number of failures in a row. It is 0 if the last attempt passed. */
  readonly failures: number;
  readonly error: string;
  /** The node or the address at which it was tried. Without it, that is the controller itself. */
  readonly place?: string;
  /** The part of the check that failed, or else took longest. */
  readonly stage?: string;
  readonly ms?: number;
  /** The usual duration. It is present only while the check is much slower than that. */
  readonly usualMs?: number;
  /** For how long it had been failing or slow at the last attempt. */
  readonly lastedSeconds?: number;
  /** Whether it has ever passed with the current settings. If not, the site may refuse the probe user on purpose. */
  readonly hasPassed?: boolean;
  /** Why no attempt was possible, which is no failure. */
  readonly untried?: string;
  /** The first few real users who are affected, and the share of all affected ones among the active users. */
  readonly users?: string;
  readonly share?: number;
};

export type UserCheckResult = Outcome & Explanation & {readonly name: UserCheckName; readonly ageSeconds: number};

export function isRecent({ageSeconds}: {readonly ageSeconds: number}): boolean {
  return ageSeconds <= maxResultAgeSeconds;
}

export function hasFailed(result: UserCheckResult): boolean {
  return isRecent(result) && result.failures >= failuresToConfirm;
}

export function needsExplanation({failures, usualMs}: Outcome): boolean {
  return failures >= failuresToConfirm || usualMs !== undefined;
}

export const userActivities = ['login', 'submit', 'run', 'store', 'database'] as const;
export type UserActivity = (typeof userActivities)[number];

/** An activity is absent if no check covers it. `warning` means that it fails on some controllers only. */
export type UserActivityLevels = Readonly<Partial<Record<UserActivity, Level>>>;

export function activityEntries(levels: UserActivityLevels): readonly (readonly [UserActivity, Level])[] {
  return userActivities.flatMap((activity) => {
    const level = levels[activity];
    return level === undefined ? [] : [[activity, level] as const];
  });
}
