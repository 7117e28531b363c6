// Chooses the replicas to promote in a Redis cluster, to spread the masters or to move them to or from a controller.

import {type ClusterNode, mastersOf, replicasOf} from '../../cluster/redis-cluster.ts';
import type {HostName} from '../../core/service.ts';

/** A node on one of our controllers: only there can a step run. */
export type Located = ClusterNode & {readonly host: HostName};

/** A replica that is to take the place of its master. */
export type Swap = {readonly master: Located; readonly replica: Located};

export function onControllers(nodes: readonly ClusterNode[] = []): readonly Located[] {
  return nodes.filter((node): node is Located => node.host !== null);
}

/** Its masters onto their replicas elsewhere, each to the controller with the fewest masters by then. */
export function awayFrom(located: readonly Located[], host: HostName): readonly Swap[] {
  const counts = countsOf(located);
  return mastersOf(located)
    .filter((each) => each.host === host)
    .flatMap((master) => {
      const [replica] = replicasOf(located, master)
        .filter((each) => each.host !== host && each.alive)
        .toSorted((a, b) => (counts.get(a.host) ?? 0) - (counts.get(b.host) ?? 0));
      if (replica === undefined) return [];
      counts.set(replica.host, (counts.get(replica.host) ?? 0) + 1);
      return [{master, replica}];
    });
}

/**
 * Promotions after which no controller that shares masters could give one to a controller without: losing one of them would
 * take the majority (docs/services.md#redis-cluster). `usable`: which replicas may be promoted.
 */
export function apart(
  located: readonly Located[],
  usable: (replica: Located) => boolean = () => true,
): readonly Swap[] {
  const counts = countsOf(located);
  const swaps: Swap[] = [];
  for (const master of mastersOf(located)) {
    if ((counts.get(master.host) ?? 0) < 2) continue;
    const replica = replicasOf(located, master).find((each) => (counts.get(each.host) ?? 0) === 0 && usable(each));
    if (replica === undefined) continue;
    counts.set(master.host, (counts.get(master.host) ?? 0) - 1);
    counts.set(replica.host, 1);
    swaps.push({master, replica});
  }
  return swaps;
}

/** Every master whose replica is there moves there. */
export function toward(located: readonly Located[], to: HostName): readonly Swap[] {
  return mastersOf(located).flatMap((master) => {
    const replica = replicasOf(located, master).find(({host}) => host === to);
    return master.host === to || replica === undefined ? [] : [{master, replica}];
  });
}

/** Controllers that hold more than one master. */
export function crowdedHosts(located: readonly Located[]): readonly HostName[] {
  return [...countsOf(located)].filter(([, count]) => count > 1).map(([host]) => host);
}

/** The same cluster after those promotions. */
export function afterSwaps(nodes: readonly ClusterNode[], swaps: readonly Swap[]): readonly ClusterNode[] {
  return nodes.map((node): ClusterNode => {
    const up = swaps.find(({replica}) => replica.id === node.id);
    if (up !== undefined) {
      const {slots, slotRanges} = up.master;
      return {...node, flags: replaced(node.flags, 'slave', 'master'), masterId: null, slots, slotRanges};
    }
    const down = swaps.find(({master}) => master.id === node.id || master.id === node.masterId);
    if (down === undefined) return node;
    const flags = replaced(node.flags, 'master', 'slave');
    return {...node, flags, masterId: down.replica.id, slots: 0, slotRanges: ''};
  });
}

function replaced(flags: readonly string[], from: string, to: string): readonly string[] {
  return flags.map((flag) => (flag === from ? to : flag));
}

function countsOf(located: readonly Located[]): Map<HostName, number> {
  const counts = new Map<HostName, number>();
  for (const {host} of mastersOf(located)) counts.set(host, (counts.get(host) ?? 0) + 1);
  return counts;
}
