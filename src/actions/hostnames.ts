// Lists of host names for planning.

import {controllersWith} from '../config/hosts.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {HostName, ManagedService} from '../core/service.ts';

export function hostnames(machines: readonly {readonly hostname: HostName}[]): readonly HostName[] {
  return machines.map(({hostname}) => hostname);
}

/** The controllers that run the service, except `host`. */
export function otherControllers(config: ClusterConfig, service: ManagedService, host: HostName): readonly HostName[] {
  return controllersWith(config, service)
    .map(({hostname}) => hostname)
    .filter((each) => each !== host);
}
