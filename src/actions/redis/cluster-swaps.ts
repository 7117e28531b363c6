// Chooses the replicas to promote in a Redis cluster, to spread the masters or to move them to or from a controller.

import type {HostName} from '../../base/core/service.ts';
import {type ClusterNode, mastersOf, replicasOf} from '../../engine/cluster/redis-cluster.ts';

/** A cluster node that runs on one of our controllers. Steps can run only there. */
export type ControllerNode = ClusterNode & {readonly host: HostName};

/** A replica and the master whose place it will take. */
export type Swap = {readonly master: ControllerNode; readonly replica: ControllerNode};

export function onControllers(nodes: readonly ClusterNode[] = []): readonly ControllerNode[] {
  return nodes.filter((node): node is ControllerNode => node.host !== null);
}

/** Moves each master on this host to its replica on the controller that has the fewest masters at that point. */
export function swapsAwayFrom(nodes: readonly ControllerNode[], host: HostName): readonly Swap[] {
  const counts = mastersPerHost(nodes);
  return mastersOf(nodes)
    .filter((each) => each.host === host)
    .flatMap((master) => {
      const [replica] = replicasOf(nodes, master)
        .filter((each) => each.host !== host && each.alive)
        .toSorted((a, b) => (counts.get(a.host) ?? 0) - (counts.get(b.host) ?? 0));
      if (replica === undefined) return [];
      counts.set(replica.host, (counts.get(replica.host) ?? 0) + 1);
      return [{master, replica}];
    });
}

/**
 * Moves masters from controllers that have several to controllers that have none. Losing a controller with several
 * masters could cost the majority (docs/development/services.md#redis-cluster). `usable` selects the replicas that may
 * be promoted.
 */
export function swapsToSpread(
  nodes: readonly ControllerNode[],
  usable: (replica: ControllerNode) => boolean = () => true,
): readonly Swap[] {
  const counts = mastersPerHost(nodes);
  const swaps: Swap[] = [];
  for (const master of mastersOf(nodes)) {
    if ((counts.get(master.host) ?? 0) < 2) continue;
    const replica = replicasOf(nodes, master).find((each) => (counts.get(each.host) ?? 0) === 0 && usable(each));
    if (replica === undefined) continue;
    counts.set(master.host, (counts.get(master.host) ?? 0) - 1);
    counts.set(replica.host, 1);
    swaps.push({master, replica});
  }
  return swaps;
}

/** Moves every master that has a replica on this host to that replica. */
export function swapsToward(nodes: readonly ControllerNode[], to: HostName): readonly Swap[] {
  return mastersOf(nodes).flatMap((master) => {
    const replica = replicasOf(nodes, master).find(({host}) => host === to);
    return master.host === to || replica === undefined ? [] : [{master, replica}];
  });
}

/** Controllers that hold more than one master. */
export function crowdedHosts(nodes: readonly ControllerNode[]): readonly HostName[] {
  return [...mastersPerHost(nodes)].filter(([, count]) => count > 1).map(([host]) => host);
}

/** The cluster as it would be after these promotions. */
export function afterSwaps(nodes: readonly ClusterNode[], swaps: readonly Swap[]): readonly ClusterNode[] {
  return nodes.map((node): ClusterNode => {
    const promotion = swaps.find(({replica}) => replica.id === node.id);
    if (promotion !== undefined) {
      const {slots, slotRanges} = promotion.master;
      return {...node, flags: replaceFlag(node.flags, 'slave', 'master'), masterId: null, slots, slotRanges};
    }
    const demotion = swaps.find(({master}) => master.id === node.id || master.id === node.masterId);
    if (demotion === undefined) return node;
    const flags = replaceFlag(node.flags, 'master', 'slave');
    return {...node, flags, masterId: demotion.replica.id, slots: 0, slotRanges: ''};
  });
}

function replaceFlag(flags: readonly string[], from: string, to: string): readonly string[] {
  return flags.map((flag) => (flag === from ? to : flag));
}

function mastersPerHost(nodes: readonly ControllerNode[]): Map<HostName, number> {
  const counts = new Map<HostName, number>();
  for (const {host} of mastersOf(nodes)) counts.set(host, (counts.get(host) ?? 0) + 1);
  return counts;
}
