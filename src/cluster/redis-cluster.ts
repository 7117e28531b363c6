// A Redis cluster as its nodes describe it: every node's opinion, and the one opinion that the verdict is built on.

import type {RedisClusterNodeFacts, RedisInstanceFacts} from '../core/facts/services.ts';
import {type HostName, majorityOf} from '../core/service.ts';
import {hostAt, numberIn, type RedisHost, redisHosts} from './redis.ts';
import type {Observed} from './service-hosts.ts';

export type ClusterNode = RedisClusterNodeFacts & {
  /** Controller that it runs on; null where its address is none of ours. */
  readonly host: HostName | null;
  /** Nobody marks it as failed or possibly failed, and its address is known. */
  readonly alive: boolean;
};

export type ClusterOpinion = {
  readonly from: RedisHost;
  readonly port: number;
  readonly ok: boolean;
  readonly info: Readonly<Record<string, string>>;
  readonly nodes: readonly ClusterNode[];
};

export type ClusterView = {
  readonly hosts: readonly RedisHost[];
  readonly opinions: readonly ClusterOpinion[];
  /** The opinion of a node that finds the cluster working, with the latest epoch; null when nobody answered. */
  readonly reference: ClusterOpinion | null;
  /** As the reference lists them. */
  readonly nodes: readonly ClusterNode[];
  readonly masters: readonly ClusterNode[];
  readonly replicas: readonly ClusterNode[];
};

export function clusterView(hosts: readonly RedisHost[]): ClusterView {
  const opinions = hosts.flatMap((host) =>
    (host.facts?.instances ?? []).flatMap((instance) => opinionOf(hosts, host, instance)),
  );
  const reference = [...opinions].sort((a, b) => Number(b.ok) - Number(a.ok) || epochOf(b) - epochOf(a))[0] ?? null;
  const nodes = reference?.nodes ?? [];
  const replicas = nodes.filter(({flags}) => flags.includes('slave'));
  return {hosts, opinions, reference, nodes, masters: mastersOf(nodes), replicas};
}

/** undefined: no node that was seen finds the cluster whole, so nothing is known about who would serve. */
export function servingNodes(observed: Observed): readonly ClusterNode[] | undefined {
  const {reference} = clusterView(redisHosts(observed));
  return reference?.ok ? reference.nodes : undefined;
}

function opinionOf(
  hosts: readonly RedisHost[],
  from: RedisHost,
  instance: RedisInstanceFacts,
): readonly ClusterOpinion[] {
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
  const bad = node.flags.some(
    (flag) => flag === 'fail' || flag === 'fail?' || flag === 'noaddr' || flag === 'handshake',
  );
  return !bad && (node.flags.includes('myself') || node.linkState === 'connected');
}

function epochOf(opinion: ClusterOpinion): number {
  return numberIn(opinion.info, 'cluster_current_epoch') ?? 0;
}

/** Masters that own slots, dead ones too: majorities are counted over these (Redis cluster specification). */
export function mastersOf<Node extends ClusterNode>(nodes: readonly Node[]): readonly Node[] {
  return nodes.filter(({flags, slots}) => flags.includes('master') && slots > 0);
}

export function replicasOf<Node extends ClusterNode>(nodes: readonly Node[], master: ClusterNode): readonly Node[] {
  return nodes.filter(({masterId, flags}) => masterId === master.id && flags.includes('slave'));
}

/** Owners of slots as one node sees them, comparable as text. */
export function slotTable(opinion: ClusterOpinion): string {
  return opinion.nodes
    .filter((node) => node.slots > 0)
    .map((node) => `${node.slotRanges} ${node.id}`)
    .sort()
    .join('\n');
}

export type Loss = {
  readonly total: number;
  /** Masters that still live: fewer than `majority` promote nobody. */
  readonly left: number;
  readonly majority: number;
  /** Masters that are dead then, without a living replica: their keys are gone. */
  readonly alone: readonly ClusterNode[];
};

/** What is left when these locations go away abruptly, beside those that are dead already (docs/services.md#redis-cluster). */
export function lossOf(nodes: readonly ClusterNode[], dead: readonly string[]): Loss {
  const isUp = (node: ClusterNode): boolean => node.alive && !dead.includes(locationOf(node));
  const masters = mastersOf(nodes);
  return {
    total: masters.length,
    left: masters.filter(isUp).length,
    majority: majorityOf(masters.length),
    alone: masters.filter((master) => !isUp(master) && !replicasOf(nodes, master).some(isUp)),
  };
}

/** How many locations may die abruptly at once, whichever they are. */
export function lossesTolerated(nodes: readonly ClusterNode[]): number {
  const survives = (dead: readonly string[]): boolean => {
    const {left, majority, alone} = lossOf(nodes, dead);
    return left >= majority && alone.length === 0;
  };
  const locations = [...new Set(nodes.filter((node) => node.alive).map(locationOf))];
  let tolerated = 0;
  while (tolerated + 1 < locations.length && subsets(locations, tolerated + 1).every(survives)) tolerated += 1;
  return tolerated;
}

/** The same of a cluster that may not work; null: nobody was seen. */
export function redisClusterTolerance({reference, hosts}: ClusterView): number | null {
  if (reference === null) return hosts.some((host) => host.facts !== null) ? 0 : null;
  return reference.ok ? lossesTolerated(reference.nodes) : 0;
}

/** What dies together with that node: its controller, or its address where that is none of ours. */
export function locationOf(node: ClusterNode): string {
  return node.host ?? node.ip;
}

/** All subsets of that size; there are as many hosts as controllers, so this stays small. */
function subsets(locations: readonly string[], size: number): readonly (readonly string[])[] {
  if (size === 0) return [[]];
  return locations.flatMap((location, index) =>
    subsets(locations.slice(index + 1), size - 1).map((rest) => [location, ...rest] as const),
  );
}
