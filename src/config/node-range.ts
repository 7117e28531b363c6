// One entry of `nodes.compute_nodes` can describe a range of nodes, whose addresses are consecutive.

import {addressAfter} from '../core/ipv4.ts';
import {expandHostlist} from '../core/slurm-hostlist.ts';

type Addresses = {readonly ip_address: string; readonly aliases?: string[] | undefined};

/** The addresses of the node that comes `position` places after the first one of a range. */
export function addressesInRange({ip_address, aliases}: Addresses, position: number): Addresses {
  return {
    ip_address: addressAfter(ip_address, position),
    ...(aliases && {aliases: aliases.map((alias) => addressAfter(alias, position))}),
  };
}

export function expandNodeRange<T extends Addresses & {readonly hostname: string}>(entry: T): readonly T[] {
  return expandHostlist(entry.hostname).map((hostname, position) => ({
    ...entry,
    hostname,
    ...addressesInRange(entry, position),
  }));
}
