// A command runs only the probes that its action needs, while the snapshots of tests have every reading.

import {plannerOf} from '../../../src/actions/registry.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';

/** These readings only add votes on whether a host is down. */
const optional = {'bootstrap-galera': ['glusterfs', 'redis', 'slurm']};

/** The snapshot, with readings that throw if the action uses them without needing their probe. */
export function withNeededReadings(action: string, snapshot: Snapshot): Snapshot {
  const allowed = [...plannerOf(action).needs, ...(optional[action] ?? [])];
  const forbidden = (probe) =>
    new Proxy(
      {},
      {
        get() {
          throw new Error(`${action} reads the probe ${probe}, which is not in its needs`);
        },
      },
    );
  const guard = (readings) =>
    Object.fromEntries(
      Object.entries(readings).map(([probe, reading]) => [probe, allowed.includes(probe) ? reading : forbidden(probe)]),
    );
  return {...snapshot, hosts: guard(snapshot.hosts), shared: guard(snapshot.shared)};
}
