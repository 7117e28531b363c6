// A Redis cluster as each of its nodes reports it, the one report that is judged, and the fault tolerance.

import type {RedisClusterNodeFacts, RedisInstanceFacts} from '../../base/core/facts/redis.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import {hostAt, numberIn, type RedisHost, redisHosts} from './redis.ts';
import type {Observed} from './service-hosts.ts';

export type ClusterNode = RedisClusterNodeFacts & {
  /** The controller that runs the node, or null if its address belongs to no controller. */
  readonly host: HostName | null;
  /** The node is not flagged as failed or possibly failed, and its address is known. */
  readonly alive: boolean;
};

export type ClusterNodeReport = {
  readonly from: RedisHost;
  readonly port: number;
  readonly ok: boolean;
  readonly info: Readonly<Record<string, string>>;
  readonly nodes: readonly ClusterNode[];
};

export type ClusterView = {
  readonly hosts: readonly RedisHost[];
  readonly reports: readonly ClusterNodeReport[];
  /** The report with the latest epoch, preferring nodes with cluster_state ok. Null if no node responded. */
  readonly reference: ClusterNodeReport | null;
  /** As the reference lists them. */
  readonly nodes: readonly ClusterNode[];
  readonly masters: readonly ClusterNode[];
  readonly replicas: readonly ClusterNode[];
};

export function clusterView(hosts: readonly RedisHost[]): ClusterView {
  const reports = hosts.flatMap((host) =>
    (host.facts?.instances ?? []).flatMap((instance) => opinionOf(hosts, host, instance)),
  );
  const reference = [...reports].sort((a, b) => Number(b.ok) - Number(a.ok) || epochOf(b) - epochOf(a))[0] ?? null;
  const nodes = reference?.nodes ?? [];
  const replicas = nodes.filter(({flags}) => flags.includes('slave'));
  return {hosts, reports: reports, reference, nodes, masters: mastersOf(nodes), replicas};
}

/** Returns undefined if no node that was read reports cluster_state ok, because the slot owners are then uncertain. */
export function servingNodes(observed: Observed): readonly ClusterNode[] | undefined {
  const {reference} = clusterView(redisHosts(observed));
  return reference?.ok ? reference.nodes : undefined;
}

function opinionOf(
  hosts: readonly RedisHost[],
  from: RedisHost,
  instance: RedisInstanceFacts,
): readonly ClusterNodeReport[] {
  const {clusterInfo: info, clusterNodes, port} = instance;
  if (info === null || clusterNodes === null) return [];
  const nodes = clusterNodes.map((node): ClusterNode => {
    // A node does not always know its own address before it has met another.
    const ip = node.flags.includes('myself') ? from.address : node.ip;
    return {...node, ip, host: hostAt(hosts, ip)?.host ?? null, alive: isAlive(node)};
  });
  return [{from, port, ok: info['cluster_state'] === 'ok', info, nodes}];
}

function isAlive(node: RedisClusterNodeFacts): boolean {
  const isFlagged = node.flags.some(
    (flag) => flag === 'fail' || flag === 'fail?' || flag === 'noaddr' || flag === 'handshake',
  );
  return !isFlagged && (node.flags.includes('myself') || node.linkState === 'connected');
}

function epochOf(opinion: ClusterNodeReport): number {
  return numberIn(opinion.info, 'cluster_current_epoch') ?? 0;
}

/** The masters that have slots, including failed ones. Redis counts majorities over these. */
export function mastersOf<Node extends ClusterNode>(nodes: readonly Node[]): readonly Node[] {
  return nodes.filter(({flags, slots}) => flags.includes('master') && slots > 0);
}

export function replicasOf<Node extends ClusterNode>(nodes: readonly Node[], master: ClusterNode): readonly Node[] {
  return nodes.filter(({masterId, flags}) => masterId === master.id && flags.includes('slave'));
}

/** The slot owners as one node reports them, in a form that can be compared as text. */
export function slotTable(opinion: ClusterNodeReport): string {
  return opinion.nodes
    .filter((node) => node.slots > 0)
    .map((node) => `${node.slotRanges} ${node.id}`)
    .sort()
    .join('\n');
}

export type Loss = {
  readonly total: number;
  /** The remaining masters. With fewer than `majority`, no replica can be promoted. */
  readonly left: number;
  readonly majority: number;
  /** The failed masters without a running replica. Their keys would be unavailable. */
  readonly alone: readonly ClusterNode[];
};

/**
 * What remains if these locations fail in addition to those that are already down
 * (docs/development/services.md#redis-cluster).
 */
export function lossOf(nodes: readonly ClusterNode[], failed: readonly string[]): Loss {
  const isUp = (node: ClusterNode): boolean => node.alive && !failed.includes(locationOf(node));
  const masters = mastersOf(nodes);
  return {
    total: masters.length,
    left: masters.filter(isUp).length,
    majority: majorityOf(masters.length),
    alone: masters.filter((master) => !isUp(master) && !replicasOf(nodes, master).some(isUp)),
  };
}

/** How many locations can fail simultaneously in the worst case. */
export function lossesTolerated(nodes: readonly ClusterNode[]): number {
  const survives = (failed: readonly string[]): boolean => {
    const {left, majority, alone} = lossOf(nodes, failed);
    return left >= majority && alone.length === 0;
  };
  const locations = [...new Set(nodes.filter((node) => node.alive).map(locationOf))];
  let tolerated = 0;
  while (tolerated + 1 < locations.length && subsets(locations, tolerated + 1).every(survives)) tolerated += 1;
  return tolerated;
}

/** The fault tolerance of a cluster that may be down. Null if no controller was read. */
export function redisClusterTolerance({reference, hosts}: ClusterView): number | null {
  if (reference === null) return hosts.some((host) => host.facts !== null) ? 0 : null;
  return reference.ok ? lossesTolerated(reference.nodes) : 0;
}

/** The failure domain of a node: its controller, or its address if it is not on a controller. */
export function locationOf(node: ClusterNode): string {
  return node.host ?? node.ip;
}

/** All subsets of that size. There is about one location per controller, so the result stays small. */
function subsets(locations: readonly string[], size: number): readonly (readonly string[])[] {
  if (size === 0) return [[]];
  return locations.flatMap((location, index) =>
    subsets(locations.slice(index + 1), size - 1).map((rest) => [location, ...rest] as const),
  );
}
