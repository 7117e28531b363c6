// The host names and addresses under which browsers reach the portal.

import {controllersWith} from './hosts.ts';
import {allVips} from './networks.ts';
import type {ClusterConfig} from './schema.ts';

/** A host name can be a wildcard such as `*.apps.example.net`. The addresses are IPv4. */
export type PortalNames = {readonly hostNames: readonly string[]; readonly addresses: readonly string[]};

/** The domain comes first, because that is what users type. */
export function siteNames(config: ClusterConfig): readonly string[] {
  const hosts = controllersWith(config, 'web').map(({hostname}) => hostname);
  return [...new Set([...(config.web.domain === undefined ? [] : [config.web.domain]), ...hosts])];
}

export function siteAddresses(config: ClusterConfig): readonly string[] {
  const ofControllers = controllersWith(config, 'web').flatMap(({ip_address, public_address}) => [
    ip_address,
    public_address ?? ip_address,
  ]);
  return [...new Set([...namesForUsers(config).addresses, ...ofControllers])];
}

/** The names that keep working when a controller fails. */
export function namesForUsers(config: ClusterConfig): PortalNames {
  const {domain, apps, public_addresses = []} = config.web;
  return {
    hostNames: [...(domain === undefined ? [] : [domain]), ...(apps?.domain === undefined ? [] : [`*.${apps.domain}`])],
    addresses: [...allVips(config), ...public_addresses],
  };
}

/** What a certificate from the cluster's own CA is issued for, and what a new CA is constrained to. */
export function certificateNames(config: ClusterConfig): PortalNames {
  return {
    hostNames: [...new Set([...siteNames(config), ...namesForUsers(config).hostNames])],
    addresses: siteAddresses(config),
  };
}
