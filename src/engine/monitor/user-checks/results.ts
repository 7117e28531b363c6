// Collects the recent results of one user check from all controllers.

import {readingValue} from '../../../base/core/reading.ts';
import type {HostName} from '../../../base/core/service.ts';
import {readingOf} from '../../../base/core/snapshot.ts';
import {isRecent, type UserCheckName, type UserCheckResult} from '../../../base/core/user-checks.ts';
import type {Observed} from '../../cluster/service-hosts.ts';

export type HostResult = UserCheckResult & {readonly host: HostName};

export function resultsOf({snapshot, config}: Observed, name: UserCheckName): readonly HostResult[] {
  return config.nodes.controllers.flatMap(({hostname: host}) =>
    (readingValue(readingOf(snapshot, 'host', host))?.userChecks ?? [])
      .filter((result) => result.name === name)
      .map((result) => ({...result, host})),
  );
}

/** Where the attempt was made: a node, a VIP, or else the controller itself. */
export function placeOf({place, host}: HostResult): string {
  return place ?? host;
}

export function hasPassedNow(result: HostResult): boolean {
  return isRecent(result) && result.failures === 0 && result.untried === undefined;
}
