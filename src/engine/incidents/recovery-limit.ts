// Decides for how long after a cause has cleared a finding is still attributed to it.

import type {Finding} from '../../base/core/finding.ts';
import {type CauseKind, isPlannedIncident} from '../../base/core/incident.ts';
import {services} from '../../base/core/service.ts';
import {consequences} from './consequences.ts';

const transferMs = 60 * 60_000;
const serviceStartMs = 4 * 60_000;
/** A reading that was taken during a run can remain the newest one for this long. */
const staleReadingMs = 15_000;

const serviceFailures = new Set(services.flatMap((id) => [...consequences[id].causes, ...consequences[id].outage]));

/**
 * A run waits for the services that it starts, and a planned operation raises no alert. A service that is down after
 * the run is therefore a fault of its own, which must not wait for the time that a boot may take.
 */
export function recoveryLimitMs(kind: CauseKind, {code}: Finding): number {
  if (/Joining|Donor|Syncing|HealPending/.test(code)) return transferMs;
  return isPlannedIncident({kind}) && serviceFailures.has(code) ? staleReadingMs : serviceStartMs;
}
