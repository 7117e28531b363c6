// Collects the recent results of one user check from all controllers.

import {readingValue} from '../../../base/core/reading.ts';
import type {HostName} from '../../../base/core/service.ts';
import {readingOf} from '../../../base/core/snapshot.ts';
import {failuresToConfirm, type UserCheckName, type UserCheckResult} from '../../../base/core/user-checks.ts';
import type {Observed} from '../../cluster/service-hosts.ts';

export type HostResult = UserCheckResult & {readonly host: HostName};

/** The slowest check runs every 60 s, and may take 20 s with its diagnosis. */
export const maxResultAgeSeconds = 150;

export function resultsOf({snapshot, config}: Observed, name: UserCheckName): readonly HostResult[] {
  return config.nodes.controllers.flatMap(({hostname: host}) =>
    (readingValue(readingOf(snapshot, 'host', host))?.userChecks ?? [])
      .filter((result) => result.name === name)
      .map((result) => ({...result, host})),
  );
}

export function isRecent({ageSeconds}: HostResult): boolean {
  return ageSeconds <= maxResultAgeSeconds;
}

export function hasFailed(result: HostResult): boolean {
  return isRecent(result) && result.failures >= failuresToConfirm;
}
