// Holds back findings that may only result from readings of different age, until every controller involved has been
// probed again (docs/development/services.md#readings-of-different-ages).

import type {Finding} from '../../base/core/finding.ts';
import {findingKey} from '../../base/core/finding.ts';
import type {Instant, Reading} from '../../base/core/reading.ts';
import {services} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {relationsOf} from '../findings/catalogue.ts';

/** The keys of the poll tasks to run immediately, to confirm the findings that are new in `after`. */
export function confirmationTasks(before: Judgement | null, after: Judgement): readonly string[] {
  if (before === null) return [];
  const hosts = Object.keys(after.controllers);
  const onAllHosts = (probe: string): readonly string[] => hosts.map((host) => `${probe}@${host}`);
  const known = new Set(before.findings.map(findingKey));
  // The poller retries failed probes itself. More probes would only add to the load that made them fail.
  const fresh = after.findings.filter(
    (each) => (each.level === 'warning' || each.level === 'critical') && !known.has(findingKey(each)),
  );
  const confirmations = fresh.flatMap(({code}) => relationsOf(code).confirmedBy ?? []).flatMap(onAllHosts);
  // The host probe shows whether an operation announced the change, or the controller has just booted.
  const orders = fresh.length === 0 ? [] : onAllHosts('host');
  const hasReachChanged = hosts.some((host) => before.controllers[host]?.reach !== after.controllers[host]?.reach);
  return [...new Set([...confirmations, ...orders, ...(hasReachChanged ? services.flatMap(onAllHosts) : [])])];
}

/**
 * Whether the finding still depends on a reading from before it first appeared at `since`. A controller that does not
 * respond produces a failed reading within the probe's timeout, so no finding is held back for longer.
 */
export function isUnconfirmed({code, params}: Finding, since: Instant, snapshot: Snapshot): boolean {
  const probe = relationsOf(code).confirmedBy;
  if (probe === undefined) return false;
  const stale = Object.entries<Reading<unknown>>(snapshot.hosts[probe]).filter(
    ([, reading]) => reading.kind === 'seen' && reading.at - reading.tookMs < since,
  );
  // Two recent readings with the VIP prove a duplicate, whatever an unresponsive third controller reported.
  if (code !== 'VipDuplicate') return stale.length > 0;
  return (
    String(params['owners'])
      .split(', ')
      .filter((owner) => !stale.some(([host]) => host === owner)).length < 2
  );
}

/** Whether the finding with this key must be confirmed again each time it appears. */
export function isConfirmedEachTime(key: string): boolean {
  return relationsOf(key.slice(0, key.indexOf('@'))).confirmedBy !== undefined;
}
