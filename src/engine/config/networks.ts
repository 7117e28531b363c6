// Which address of a host carries which traffic, and the VIPs (docs/planning/several-networks.md).

import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import type {ClusterConfig} from './schema.ts';

/** The key of a host's address in each network. */
export const addressKeys = {management: 'ip_address', storage: 'storage_address', public: 'public_address'} as const;
export type NetworkRole = keyof typeof addressKeys;
export const networkRoles: readonly NetworkRole[] = ['management', 'storage', 'public'];

export type HostAddresses = {
  readonly ip_address: string;
  readonly storage_address?: string | undefined;
  readonly public_address?: string | undefined;
};
type Host = HostAddresses & {readonly hostname: HostName};

export type RoleAddress = {readonly network: NetworkRole; readonly address: string};

/** The management address comes first. */
export function addressesByRole(host: HostAddresses): readonly RoleAddress[] {
  return networkRoles.flatMap((network) => {
    const address = host[addressKeys[network]];
    return address === undefined ? [] : {network, address};
  });
}

/** The address that Galera, Redis and GlusterFS use. */
export function replicationAddress({storage_address, ip_address}: HostAddresses): string {
  return storage_address ?? ip_address;
}

/** The name under which GlusterFS knows a controller. /etc/hosts maps it to the replication address. */
export function glusterName({hostname, storage_address}: Host): HostName {
  return storage_address === undefined ? hostname : `${shortName(hostname)}-storage`;
}

export function hasSeveralNetworks({nodes}: ClusterConfig): boolean {
  return nodes.controllers.some((controller) => addressesByRole(controller).length > 1);
}

/** `network.vip` comes first. */
export function allVips({network}: ClusterConfig): readonly string[] {
  return [network.vip, ...(network.additional_vips ?? []).map(({address}) => address)];
}
