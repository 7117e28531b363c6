// Diagnoses a server that runs outside the Primary component which the others form. `status` and the refusals of
// `setup` share this, so that they agree.

import type {GaleraFacts} from '../../../base/core/facts/galera.ts';
import type {HostName} from '../../../base/core/service.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import {decideRebuild, isInconsistent} from './voted-out.ts';

export function isJoining({process, unit}: GaleraFacts): boolean {
  return process === 'sst' || unit.active === 'activating';
}

/** Galera's own words for why the server is outside: it is partitioned, or it was voted out. */
export function outsideReason({status}: GaleraFacts): string {
  const cluster = status?.['wsrep_cluster_status'] ?? '';
  const own = status?.['wsrep_local_state_comment'] ?? '';
  return status !== null && isInconsistent(status) && own !== cluster ? `${cluster}, ${own}` : cluster;
}

/** No command helps a partitioned server, or a voted-out one that may have the best data. */
export function rejoinCommand(given: BootstrapCase, host: HostName): string | undefined {
  return decideRebuild(given)?.on.includes(host) === true ? 'bootstrap-galera' : undefined;
}
