// Whether a controller still runs a service that keeps data, and so must be stopped in order.

import {readingValue} from '../base/core/reading.ts';
import {type HostName, isRunning} from '../base/core/service.ts';
import {readingOf, type Snapshot} from '../base/core/snapshot.ts';

export function runsAnyService(snapshot: Snapshot, host: HostName): boolean {
  return [
    readingValue(readingOf(snapshot, 'glusterfs', host))?.unit,
    readingValue(readingOf(snapshot, 'mariadb', host))?.unit,
    readingValue(readingOf(snapshot, 'slurm', host))?.slurmctld,
    ...(readingValue(readingOf(snapshot, 'redis', host))?.instances ?? []).map(({unit}) => unit),
  ].some(isRunning);
}
