// Judges the compute nodes and partitions from slurmctld's summary (docs/development/services.md#slurm-control).

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {Finding, FindingStatement} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import {healthReasonPrefix} from '../../base/core/node-health.ts';
import {countNodes, isDrained} from './obstacles.ts';

export function judgeNodes(cluster: SlurmClusterFacts): readonly Finding[] {
  return [...judgeDown(cluster), ...judgeDrained(cluster), ...judgeInvalid(cluster), ...judgePartitions(cluster)];
}

/** Losing more than this share of the nodes is critical. */
const criticalShare = 0.2;

/** Every node can have its own reason. All of them count, but only this many are listed. */
const maxListedReasons = 50;

type Group = SlurmClusterFacts['badNodes'][number];

function finding(
  cluster: SlurmClusterFacts,
  given: FindingStatement & Pick<Finding, 'level'> & {readonly groups: readonly Group[]},
): Finding {
  const raw = given.groups
    .slice(0, maxListedReasons)
    .map((group) => `${group.state}|${group.count}|${group.node}|${group.reason}`)
    .join('\n');
  return asFinding({
    code: given.code,
    level: given.level,
    where: 'cluster',
    service: 'slurm',
    params: given.params,
    evidence: {command: `sinfo on ${cluster.askedOf}`, raw},
  });
}

/** More than 5 % of nodes down is a warning, and more than 20 % is critical. Fewer are normal in a large cluster. */
function judgeDown(cluster: SlurmClusterFacts): readonly Finding[] {
  const {nodesDown, nodesTotal} = cluster;
  if (nodesDown === 0 || nodesTotal === 0) return [];
  const percent = (nodesDown / nodesTotal) * 100;
  const level = percent > 100 * criticalShare ? 'critical' : percent > 5 ? 'warning' : 'info';
  const groups = cluster.badNodes.filter((group) => group.state.startsWith('down') || group.state.includes('*'));
  const params = {down: nodesDown, total: nodesTotal, percent: Math.round(percent), nodes: nodeNames(groups)};
  return [finding(cluster, {code: 'SlurmNodesDown', level, params, groups})];
}

function nodeNames(groups: readonly Group[]): string {
  const text = groups.map((group) => group.node).join(',');
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}

/** A node that an operator drained is intended. A node that Slurm drained, for any reason, is a fault. */
function judgeDrained(cluster: SlurmClusterFacts): readonly Finding[] {
  const drained = cluster.badNodes.filter(isDrained);
  const failed = drained.filter((group) => /kill task failed/i.test(group.reason));
  const bySlurm = (cluster.drainedBySlurm ?? []).filter((group) => !failed.some(({reason}) => reason === group.reason));
  const unhealthy = drained.filter(({reason}) => reason.startsWith(healthReasonPrefix));
  const faultReasons = new Set([...failed, ...bySlurm, ...unhealthy].map(({reason}) => reason));
  const others = drained.filter(({reason}) => !faultReasons.has(reason));
  const report = (
    code: 'SlurmKillTaskFailed' | 'SlurmNodesDrained' | 'SlurmDrainOriginUnknown',
    level: Finding['level'],
    groups: readonly Group[],
  ): readonly Finding[] =>
    groups.length === 0
      ? []
      : [finding(cluster, {code, level, params: {count: countNodes(groups), nodes: nodeNames(groups)}, groups})];
  const reportByReason = (
    code: 'SlurmNodesDrainedBySlurm' | 'SlurmNodesUnhealthy',
    all: readonly Group[],
  ): readonly Finding[] =>
    [...Map.groupBy(all, ({reason}) => reason.replace(healthReasonPrefix, ''))]
      .toSorted(([, a], [, b]) => countNodes(b) - countNodes(a))
      .slice(0, maxListedReasons)
      .map(([reason, groups]) => {
        const params = {count: countNodes(groups), total: cluster.nodesTotal, nodes: nodeNames(groups), reason};
        const level = countNodes(all) > criticalShare * cluster.nodesTotal ? 'critical' : 'warning';
        return finding(cluster, {code, level, params, groups});
      });
  const unread = (cluster.unreadLines ?? [])
    .slice(0, 1)
    .map((line) => finding(cluster, {code: 'SlurmLineNotUnderstood', level: 'warning', params: {line}, groups: []}));
  return [
    ...unread,
    ...report('SlurmKillTaskFailed', 'warning', failed),
    ...reportByReason('SlurmNodesDrainedBySlurm', bySlurm),
    ...reportByReason('SlurmNodesUnhealthy', unhealthy),
    ...report('SlurmNodesDrained', 'info', others),
    ...report('SlurmDrainOriginUnknown', 'unknown', cluster.isDrainOriginUnknown ? others : []),
  ];
}

/** An invalid node registered with fewer resources than slurm.conf declares. */
function judgeInvalid(cluster: SlurmClusterFacts): readonly Finding[] {
  const groups = cluster.badNodes.filter((group) => group.state.startsWith('inval'));
  if (groups.length === 0) return [];
  return [finding(cluster, {code: 'SlurmNodesInvalid', level: 'warning', params: {nodes: nodeNames(groups)}, groups})];
}

function judgePartitions(cluster: SlurmClusterFacts): readonly Finding[] {
  return cluster.partitions
    .filter((partition) => partition.state !== 'UP')
    .map((partition) => ({
      code: 'SlurmPartitionNotUp',
      level: 'warning',
      where: 'cluster',
      service: 'slurm',
      params: {partition: partition.name, state: partition.state},
      evidence: {
        command: `scontrol show partition on ${cluster.askedOf}`,
        raw: `${partition.name} State=${partition.state}`,
      },
    }));
}
