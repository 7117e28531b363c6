// Decides whether the cause of an incident is missing from the findings only because its probe has failed.

import type {Incident} from '../../base/core/incident.ts';
import type {Reading} from '../../base/core/reading.ts';
import {type ServiceId, serviceTable} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';

const isLost = ({kind}: Reading<unknown>): boolean => kind === 'lost';

/** Besides the probe of its service, a cause may need the host probe, which reads the units and the user checks. */
export function isCauseUnread({kind, cause}: Incident, snapshot: Snapshot): boolean {
  const {where, service = 'host'} = cause;
  if (kind === 'controller') return isLost(readingOf(snapshot, 'reach', where));
  if (kind !== 'service' && kind !== 'finding') return false;
  return isServiceUnread(snapshot, service, where) || isServiceUnread(snapshot, 'host', where);
}

/**
 * For the whole cluster or a compute node, a service counts as read while any controller reports it. Otherwise no such
 * incident could end while one controller is down.
 */
function isServiceUnread(snapshot: Snapshot, service: ServiceId, where: string): boolean {
  if (where in snapshot.hosts.reach) return isLost(readingOf(snapshot, service, where));
  const {clusterProbe} = serviceTable[service];
  if (clusterProbe !== undefined && isLost(snapshot.shared[clusterProbe])) return true;
  const readings = Object.keys(snapshot.hosts.reach).map((host) => readingOf(snapshot, service, host));
  return readings.some(isLost) && !readings.some((reading) => reading.kind === 'seen');
}
