// Judges a Redis Cluster as a whole: state, slots, failing nodes, disagreements and the placement of masters
// (docs/development/services.md#redis-thresholds).

import {asFinding, type CodeWith, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import {isRunning, majorityOf} from '../../base/core/service.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {linesOf, numberIn, redisHosts} from '../../engine/cluster/redis.ts';
import {
  type ClusterNode,
  type ClusterNodeReport,
  type ClusterView,
  clusterView,
  locationOf,
  lossOf,
  slotTable,
} from '../../engine/cluster/redis-cluster.ts';
import {conditionDurationMs} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';

const allSlots = 16384;

export function judgeCluster(input: JudgeInput, view: ClusterView): readonly Finding[] {
  if (view.reference === null) return judgeNoResponse(input, view);
  return [
    ...judgeState(view),
    ...judgeSlots(view, view.reference),
    ...judgeAgreement(input, view),
    ...judgeNodes(view, view.reference),
    ...judgePlacement(view),
  ];
}

/** No node responds. The cluster counts as down only if every controller was read or is confirmed to be down. */
function judgeNoResponse(input: JudgeInput, view: ClusterView): readonly Finding[] {
  const seen = view.hosts.some((host) => host.reading.kind === 'seen');
  const unresponsive = view.hosts.some(
    (host) =>
      (host.reading.kind === 'lost' && presenceFromPeers(input, host.host).presence !== 'lost') ||
      host.facts?.instances.some((instance) => instance.unit === null || isRunning(instance.unit)),
  );
  if (!seen || unresponsive) return [];
  const evidence = {command: 'systemctl show redis-server', raw: 'no instance runs'};
  return [{code: 'RedisClusterDown', level: 'critical', where: 'cluster', service: 'redis', params: {}, evidence}];
}

function judgeState(view: ClusterView): readonly Finding[] {
  const failing = view.reports.filter((opinion) => !opinion.ok);
  if (failing.length === 0) return [];
  const raw = view.reports
    .map((each) => `${each.from.host}:${each.port} cluster_state:${each.info['cluster_state'] ?? '?'}`)
    .join('\n');
  const evidence = {command: 'CLUSTER INFO', raw};
  if (failing.length === view.reports.length) {
    return [{code: 'RedisClusterDown', level: 'critical', where: 'cluster', service: 'redis', params: {}, evidence}];
  }
  return failing.map((opinion) => ({
    code: 'RedisClusterStateFail',
    level: 'critical',
    where: opinion.from.host,
    service: 'redis',
    params: {port: opinion.port},
    evidence,
  }));
}

function judgeSlots(view: ClusterView, reference: ClusterNodeReport): readonly Finding[] {
  const keys = [
    'cluster_slots_assigned',
    'cluster_slots_ok',
    'cluster_slots_pfail',
    'cluster_slots_fail',
    'cluster_size',
  ];
  const evidence = {command: 'CLUSTER INFO', raw: linesOf(reference.info, keys)};
  const highest = (key: string): number => Math.max(0, ...view.reports.map((each) => numberIn(each.info, key) ?? 0));
  const assigned = numberIn(reference.info, 'cluster_slots_assigned');
  const found: Finding[] = [];
  const report = <Code extends FindingCode>(code: Code, level: Finding['level'], params: FindingParams<Code>): void => {
    found.push(asFinding({code, level, where: 'cluster', service: 'redis', params, evidence}));
  };
  if (assigned !== allSlots) report('RedisClusterSlotsMissing', 'critical', {assigned: assigned ?? '?'});
  if (highest('cluster_slots_fail') > 0)
    report('RedisClusterSlotsFailing', 'critical', {slots: highest('cluster_slots_fail')});
  else if (highest('cluster_slots_pfail') > 0) {
    report('RedisClusterSlotsSuspected', 'warning', {slots: highest('cluster_slots_pfail')});
  }
  const size = numberIn(reference.info, 'cluster_size');
  if (size !== null && size < 3) report('RedisClusterTooSmall', 'warning', {masters: size});
  return found;
}

/** Nodes learn of a new slot owner by gossip, so a disagreement is critical only if it lasts for two samples. */
function judgeAgreement(input: JudgeInput, view: ClusterView): readonly Finding[] {
  if (!disagrees(view)) return [];
  const disagreementMs = conditionDurationMs(input, (earlier) =>
    disagrees(clusterView(redisHosts({...input, snapshot: earlier}))),
  );
  const raw = view.reports.map((each) => `${each.from.host}:${each.port}\n${slotTable(each)}`).join('\n');
  const level = disagreementMs === null ? 'warning' : 'critical';
  return [
    {
      code: 'RedisClusterDisagreement',
      level,
      where: 'cluster',
      service: 'redis',
      params: {},
      evidence: {command: 'CLUSTER NODES', raw},
    },
  ];
}

function disagrees(view: ClusterView): boolean {
  return new Set(view.reports.map(slotTable)).size > 1;
}

/**
 * Failure flags and stale entries are local to each node, so every node's view counts, starting with the reference. A
 * partitioned node suspects all others and has its own finding, so views with a different cluster state are skipped.
 */
function judgeNodes(view: ClusterView, reference: ClusterNodeReport): readonly Finding[] {
  const worst = new Map<string, Finding>();
  const comparableViews = view.reports.filter((each) => each !== reference && each.ok === reference.ok);
  for (const opinion of [reference, ...comparableViews]) {
    for (const node of opinion.nodes) {
      const code = codeOfNode(node);
      if (code === null || isExplained(view, node)) continue;
      // During a handshake each node assigns its own temporary id to the peer, so leftovers are keyed by address.
      const key = code === 'RedisClusterLeftover' ? `${code} ${node.ip}:${node.port}` : node.id;
      const known = worst.get(key);
      if (known === undefined || (known.code !== code && code === 'RedisClusterNodeFailed')) {
        worst.set(key, nodeFinding(opinion, node, code));
      }
    }
  }
  return [...worst.values()];
}

type NodeCode = CodeWith<'node' | 'flags'>;

function nodeFinding(opinion: ClusterNodeReport, node: ClusterNode, code: NodeCode): Finding {
  return asFinding({
    code,
    level: 'warning',
    where: node.host ?? 'cluster',
    service: 'redis',
    params: {node: `${node.ip}:${node.port}`, flags: node.flags.join(',')},
    evidence: {command: `CLUSTER NODES on ${opinion.from.host}`, raw: nodeLine(node)},
  });
}

/** Whether a more specific finding exists, because the instance did not respond or its controller is unreachable. */
function isExplained(view: ClusterView, node: ClusterNode): boolean {
  const host = view.hosts.find((each) => each.host === node.host);
  if (host === undefined) return false;
  return (
    host.reading.kind === 'lost' ||
    (host.facts?.instances.some((instance) => instance.port === node.port && instance.info === null) ?? false)
  );
}

function codeOfNode(node: ClusterNode): NodeCode | null {
  if (node.flags.includes('handshake') || node.flags.includes('noaddr')) return 'RedisClusterLeftover';
  if (node.flags.includes('fail')) return 'RedisClusterNodeFailed';
  if (node.flags.includes('fail?')) return 'RedisClusterNodeSuspected';
  return null;
}

function nodeLine(node: ClusterNode): string {
  return `${node.id} ${node.ip}:${node.port} ${node.flags.join(',')} ${node.masterId ?? '-'} ${node.linkState} ${node.slotRanges}`;
}

function judgePlacement(view: ClusterView): readonly Finding[] {
  const raw = [...view.masters, ...view.replicas].map(nodeLine).join('\n');
  const evidence = {command: 'CLUSTER NODES', raw};
  const alone = view.masters
    .filter((master) => master.alive && lossOf(view.nodes, [locationOf(master)]).alone.includes(master))
    .map((master): Finding => {
      const params = {node: `${master.ip}:${master.port}`};
      const where = master.host ?? 'cluster';
      return {code: 'RedisMasterWithoutReplica', level: 'warning', where, service: 'redis', params, evidence};
    });
  const colocated = colocatedHosts(view).map(([host, count]): Finding => {
    const params = {count, masters: view.masters.length};
    return {code: 'RedisClusterColocatedMasters', level: 'warning', where: host, service: 'redis', params, evidence};
  });
  return [...alone, ...colocated];
}

/**
 * Finds controllers whose failure would remove the majority of masters, which prevents any failover
 * (docs/development/services.md#redis-cluster).
 */
function colocatedHosts(view: ClusterView): readonly (readonly [string, number])[] {
  const counts = new Map<string, number>();
  for (const master of view.masters) {
    if (master.alive && master.host !== null) counts.set(master.host, (counts.get(master.host) ?? 0) + 1);
  }
  const majority = majorityOf(view.masters.length);
  return [...counts].filter(([, count]) => count > 1 && view.masters.length - count < majority);
}
