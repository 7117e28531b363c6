// Reads the canary data back from every node of a service at the end of a drill.

import type {FinalReads} from '../../../base/core/drill/write-loss.ts';
import {toHpchaError} from '../../../base/core/error.ts';
import type {HostName, ManagedService} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {controllersWith} from '../../config/hosts.ts';
import type {DrillDeps} from './drill-deps.ts';

type Location = ManagedService;

/** The controllers that run the service, in display order. */
export function serviceHosts(deps: DrillDeps, service: Location): readonly HostName[] {
  return controllersWith(deps.support.config, service).map(({hostname}) => hostname);
}

/** The keys on each host. A host that cannot be read is reported as progress and has no entry. */
export async function readOnEachHost(
  hosts: readonly HostName[],
  deps: DrillDeps,
  read: (host: HostName) => Promise<readonly string[]>,
): Promise<FinalReads> {
  const found = await Promise.all(
    hosts.map(async (host) => {
      try {
        return [[host, await read(host)] as const];
      } catch (thrown) {
        deps.progress(
          t('cannot read the canary data back on {host}: {why}', {host, why: toHpchaError(thrown, host).text}),
        );
        return [];
      }
    }),
  );
  return Object.fromEntries(found.flat());
}
