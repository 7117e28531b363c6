// The controllers of one service with what was read there, so that every rule about the service starts from the same list.

import {controllersOf} from '../config/order.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {Instant, Reading} from '../core/reading.ts';
import type {HostName, ManagedService} from '../core/service.ts';
import {type PerHostFacts, readingOf, type Snapshot} from '../core/snapshot.ts';

/** What every fact of the cluster is decided from. */
export type Observed = {readonly snapshot: Snapshot; readonly config: ClusterConfig};

export type ServiceHost<S extends ManagedService> = {
  readonly host: HostName;
  readonly address: string;
  readonly reading: Reading<PerHostFacts[S]>;
  /** Only what was seen now; a lost reading has none. */
  readonly facts: PerHostFacts[S] | null;
  readonly at: Instant | null;
};

/** In column order. */
export function serviceHosts<S extends ManagedService>(
  service: S,
  {snapshot, config}: Observed,
): readonly ServiceHost<S>[] {
  return controllersOf(config, service).map((controller) => {
    const reading = readingOf(snapshot, service, controller.hostname);
    const seen = reading.kind === 'seen' ? reading : null;
    return {
      host: controller.hostname,
      address: controller.ip_address,
      reading,
      facts: seen?.value ?? null,
      at: seen?.at ?? null,
    };
  });
}
