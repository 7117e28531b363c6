// The controllers of one service with their readings, so that every rule about the service uses the same list.

import type {Instant, Reading} from '../../base/core/reading.ts';
import type {HostName, ManagedService} from '../../base/core/service.ts';
import {type PerHostFacts, readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith} from '../config/hosts.ts';
import {replicationAddress} from '../config/networks.ts';
import type {ClusterConfig} from '../config/schema.ts';

/** The input of every conclusion about the cluster. */
export type Observed = {readonly snapshot: Snapshot; readonly config: ClusterConfig};

export type ServiceHost<S extends ManagedService> = {
  readonly host: HostName;
  readonly address: string;
  readonly reading: Reading<PerHostFacts[S]>;
  /** Null unless the current reading succeeded. */
  readonly facts: PerHostFacts[S] | null;
  readonly at: Instant | null;
};

/** In the order of the configuration. */
export function serviceHosts<S extends ManagedService>(
  service: S,
  {snapshot, config}: Observed,
): readonly ServiceHost<S>[] {
  return controllersWith(config, service).map((controller) => {
    const reading = readingOf(snapshot, service, controller.hostname);
    const seen = reading.kind === 'seen' ? reading : null;
    return {
      host: controller.hostname,
      address: service === 'redis' || service === 'mariadb' ? replicationAddress(controller) : controller.ip_address,
      reading,
      facts: seen?.value ?? null,
      at: seen?.at ?? null,
    };
  });
}
