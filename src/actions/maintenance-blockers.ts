// Keeps `setup` from running into the units that `maintenance on` has masked.

import type {Finding} from '../base/core/finding.ts';
import type {Plan, Step} from '../base/core/plan.ts';
import {readingValue} from '../base/core/reading.ts';
import {readingOf, type Snapshot} from '../base/core/snapshot.ts';
import {isInMaintenance} from '../engine/cluster/keepalived.ts';
import {criticalFinding} from './common-findings.ts';

/** A plan that needs none of the masked units, such as the portal's phase, can run during maintenance. */
export function maintenanceBlockers({steps}: Plan, snapshot: Snapshot): readonly Finding[] {
  const blocked = steps.filter((step) => isInMaintenance(snapshot, step.on) && startsMaskedUnit(step, snapshot));
  return [...new Set(blocked.map(({on}) => on))].map((host) => ({
    ...criticalFinding('ControllerInMaintenance', {}, host),
    remedy: `maintenance off ${host}`,
  }));
}

function startsMaskedUnit({on, operation}: Step, snapshot: Snapshot): boolean {
  if (operation.kind !== 'unit' || operation.state !== 'started') return false;
  const units = readingValue(readingOf(snapshot, 'host', on))?.units ?? [];
  return units.some(({unit, enabled}) => unit === operation.unit && enabled === 'masked-runtime');
}
