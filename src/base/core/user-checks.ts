// The user checks: what users do, tried regularly on each controller (docs/operate/user-checks.md).

import type {Level} from './level.ts';

export const userCheckNames = [
  'login',
  'portal',
  'slurm',
  'job',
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
] as const;
export type UserCheckName = (typeof userCheckNames)[number];

/** One world-readable result for each check. The log excerpts in `logs` below it are readable only by root. */
export const userChecksDirectory = '/run/hpcha-user-checks';

/** A single failure can be a failover in progress. */
export const failuresToConfirm = 2;

/** The slowest check runs every 60 s, and may take 20 s with its diagnosis. */
const maxResultAgeSeconds = 150;

export type UserCheckResult = {
  readonly name: UserCheckName;
  readonly ageSeconds: number;
  /** The number of failures in a row. It is 0 if the last attempt passed. */
  readonly failures: number;
  readonly error: string;
  /** The failing dependencies and the daemons' recent error lines. It is empty if they could not be read. */
  readonly logs: readonly string[];
};

export function isRecent({ageSeconds}: UserCheckResult): boolean {
  return ageSeconds <= maxResultAgeSeconds;
}

export function hasFailed(result: UserCheckResult): boolean {
  return isRecent(result) && result.failures >= failuresToConfirm;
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
