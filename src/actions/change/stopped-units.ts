// Tells from the probes which of the cluster's services are stopped on a controller.

import type {Plan} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';

export function isStopped(snapshot: Snapshot, host: HostName, name: string): boolean {
  const units = readingValue(readingOf(snapshot, 'host', host))?.units ?? [];
  return units.some(({unit, active}) => unit === name && (active === 'inactive' || active === 'failed'));
}

export function startsStoppedUnit({steps}: Plan, snapshot: Snapshot): boolean {
  return steps.some(
    ({on, operation}) =>
      operation.kind === 'unit' && operation.state === 'started' && isStopped(snapshot, on, operation.unit),
  );
}
