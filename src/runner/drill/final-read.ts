// Reads the canary data back from every node of a service at the end of a drill.

import {controllersOf} from '../../config/order.ts';
import type {FinalReads} from '../../core/drill/write-loss.ts';
import {toHpchaError} from '../../core/error.ts';
import type {HostName, ManagedService} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {DrillDeps} from './drill-deps.ts';

type Location = ManagedService;

/** Controllers with that service, in the columns' order. */
export function hostsOf(deps: DrillDeps, service: Location): readonly HostName[] {
  return controllersOf(deps.support.config, service).map(({hostname}) => hostname);
}

/** What each has; who could not be read is told of and has no entry. */
export async function readEach(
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
