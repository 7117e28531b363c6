// One entry of `nodes.compute_nodes` can describe a range of nodes, whose addresses are consecutive.

import {addressAfter} from '../../base/core/ipv4.ts';
import {isDeepEqual} from '../../base/core/plan-equality.ts';
import {compressHostlist, expandHostlist} from '../../base/core/slurm-hostlist.ts';

type Addresses = {
  readonly ip_address: string;
  readonly storage_address?: string | undefined;
  readonly aliases?: string[] | undefined;
};

/** The addresses of the node that comes `position` places after the first one of a range. */
export function addressesInRange({ip_address, storage_address, aliases}: Addresses, position: number): Addresses {
  return {
    ip_address: addressAfter(ip_address, position),
    ...(storage_address && {storage_address: addressAfter(storage_address, position)}),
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

/** The reverse of `expandNodeRange`. Neighbours form a range if they differ only by consecutive names and addresses. */
export function foldNodeRanges<T extends Addresses & {readonly hostname: string}>(nodes: readonly T[]): readonly T[] {
  const runs: {readonly first: T; readonly names: string[]}[] = [];
  for (const node of nodes) {
    const run = runs.at(-1);
    const follows =
      run !== undefined &&
      isRange([...run.names.slice(-1), node.hostname]) &&
      isDeepEqual(node, {...run.first, hostname: node.hostname, ...addressesInRange(run.first, run.names.length)});
    if (follows) run.names.push(node.hostname);
    else runs.push({first: node, names: [node.hostname]});
  }
  return runs.flatMap(({first, names}) =>
    isRange(names)
      ? [{...first, hostname: compressHostlist(names)}]
      : names.map((hostname, position) => ({...first, hostname, ...addressesInRange(first, position)})),
  );
}

/** A range lists its names in ascending order, and the addresses follow that order. */
function isRange(names: readonly string[]): boolean {
  const range = compressHostlist(names);
  return !range.includes(',') && isDeepEqual(expandHostlist(range), names);
}
