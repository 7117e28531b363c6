// A command runs only the probes that its action needs, while the snapshots of tests have every reading.

import {plannerOf} from '../../../src/actions/registry.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';

/** These readings only add votes on whether a host is down. */
const optional: Readonly<Record<string, readonly string[]>> = {'bootstrap-galera': ['glusterfs', 'redis', 'slurm']};

/** The snapshot, with readings that throw if the action uses them without needing their probe. */
export function withNeededReadings(action: string, snapshot: Snapshot): Snapshot {
  const allowed: readonly string[] = [...plannerOf(action).needs, ...(optional[action] ?? [])];
  const forbidden = (probe: string): object => {
    const get = (): never => {
      throw new Error(`${action} reads the probe ${probe}, which is not in its needs`);
    };
    return new Proxy({}, {get});
  };
  const guard = <Readings extends object>(readings: Readings): Readings => {
    const unneeded = Object.keys(readings).filter((probe) => !allowed.includes(probe));
    return {...readings, ...Object.fromEntries(unneeded.map((probe) => [probe, forbidden(probe)]))};
  };
  return {...snapshot, hosts: guard(snapshot.hosts), shared: guard(snapshot.shared)};
}
