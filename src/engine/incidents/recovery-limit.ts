// Decides for how long after a cause has cleared a finding is still attributed to it.

import type {Finding} from '../../base/core/finding.ts';
import {type CauseKind, isPlannedIncident} from '../../base/core/incident.ts';
import {relationsOf} from '../findings/catalogue.ts';

const transferMs = 60 * 60_000;
const serviceStartMs = 4 * 60_000;
/** A reading that was taken during a run can remain the newest one for this long. */
const staleReadingMs = 15_000;

/**
 * A run waits for the services that it starts, and a planned operation raises no alert. A service that is down after
 * the run is therefore a fault of its own, which must not wait for the time that a boot may take.
 */
export function recoveryLimitMs(kind: CauseKind, {code}: Finding): number {
  if (/Joining|Donor|Syncing|HealPending/.test(code)) return transferMs;
  const {cause, outageOf} = relationsOf(code);
  const isServiceDown = cause !== undefined || outageOf !== undefined;
  return isPlannedIncident({kind}) && isServiceDown ? staleReadingMs : serviceStartMs;
}
