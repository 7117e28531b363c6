// Lists of host names for planning.

import type {HostName, ManagedService} from '../base/core/service.ts';
import {controllersWith} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

export function hostnames(machines: readonly {readonly hostname: HostName}[]): readonly HostName[] {
  return machines.map(({hostname}) => hostname);
}

/** The controllers that run the service, except `host`. */
export function otherControllers(config: ClusterConfig, service: ManagedService, host: HostName): readonly HostName[] {
  return controllersWith(config, service)
    .map(({hostname}) => hostname)
    .filter((each) => each !== host);
}
