// Collects the recent results of one user check from all controllers.

import {readingValue} from '../../../base/core/reading.ts';
import type {HostName} from '../../../base/core/service.ts';
import {readingOf} from '../../../base/core/snapshot.ts';
import type {UserCheckName, UserCheckResult} from '../../../base/core/user-checks.ts';
import type {Observed} from '../../cluster/service-hosts.ts';

export type HostResult = UserCheckResult & {readonly host: HostName};

export function resultsOf({snapshot, config}: Observed, name: UserCheckName): readonly HostResult[] {
  return config.nodes.controllers.flatMap(({hostname: host}) =>
    (readingValue(readingOf(snapshot, 'host', host))?.userChecks ?? [])
      .filter((result) => result.name === name)
      .map((result) => ({...result, host})),
  );
}
