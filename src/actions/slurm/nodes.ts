// The `slurm-node` action: drains, resumes or reboots compute nodes.

import type {Finding} from '../../base/core/finding.ts';
import type {Operation} from '../../base/core/operation.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {compressHostlist, expandHostlist, hostlistLength} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmView} from '../../engine/cluster/slurm.ts';
import {slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {exitsZero, idempotentProgram, shellProgram} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {inputError} from '../input-validation.ts';
import {alwaysRun, planSlurmCommand} from './command-plan.ts';
import {slurmPaths} from './paths.ts';

/** `nodes` is in Slurm's notation: node001, or a list such as node[001-064]. */
export type NodeInput = {readonly nodes: string; readonly mode: 'drain' | 'resume' | 'reboot'; readonly why: string};

export function planNodes(context: ActionContext<NodeInput>): PlanResult {
  const {nodes, mode, why} = context.input;
  if (mode === 'reboot') return planReboot(context);
  checkNodeNames(context);
  const drain = mode === 'drain';
  return planSlurmCommand(context, {
    action: 'slurm-node',
    title: drain ? t('drain {nodes}: {why}', {nodes, why}) : t('resume {nodes}', {nodes}),
    danger: 'safe',
    target: nodes,
    operation: nodeOperation(context.config, nodes, mode, why),
    undo: drain
      ? nodeOperation(context.config, nodes, 'resume', '')
      : nodeOperation(context.config, nodes, 'drain', 'resume undone'),
    mayLose: drain ? t('Nothing. Running jobs finish normally, and no new jobs start on these nodes.') : t('Nothing.'),
  });
}

/**
 * Throws a usage error for a list that Slurm would reject. The names can be compared only if the configuration has all
 * of them. Slurm may know further nodes and node sets from the site's own files.
 */
function checkNodeNames({config, snapshot, input: {nodes}}: ActionContext<NodeInput>): void {
  if (/^all$/i.test(nodes)) return;
  const {include = [], lines = []} = config.slurm;
  const listed = hostnames(slurmNodes(config));
  const total = readingValue(snapshot.shared.slurmCluster)?.nodesTotal ?? 0;
  const hasOwnNames = include.length > 0 || lines.some((line) => /^\s*(NodeName|NodeSet|Include)\b/i.test(line));
  if (listed.length > 0 && total <= listed.length && !hasOwnNames) {
    const known = new Set(listed);
    const names = expandHostlist(nodes);
    const unknown = names.length === 0 ? nodes : names.find((name) => !known.has(name));
    if (unknown !== undefined)
      throw inputError(
        'slurm-node',
        t('unknown compute node {name}', {name: `"${unknown}"`}),
        t('one of: {names}', {names: compressHostlist(listed)}),
      );
  } else if (total > 0 && hostlistLength(nodes) > total)
    throw inputError(
      'slurm-node',
      t('{nodes} names more nodes than the {count} that Slurm has', {nodes, count: total}),
    );
}

/** Drains or resumes nodes. It does nothing if all of them are already in that state. */
export function nodeOperation(config: ClusterConfig, nodes: string, mode: NodeInput['mode'], why: string): Operation {
  const {bin} = slurmPaths(config);
  const drain = mode === 'drain';
  const state = `State=${drain ? 'DRAIN' : 'RESUME'}`;
  return {
    kind: 'exec',
    argv: [`${bin}scontrol`, 'update', `NodeName=${nodes}`, state, ...(drain ? [`Reason=${why}`] : [])],
    unless: exitsZero(shellProgram('slurm/nodes-are', `${bin}scontrol`, nodes, mode)),
  };
}

/** A node that was already drained or down keeps its own reason, and is therefore not resumed. */
export function changeForReason(
  config: ClusterConfig,
  nodes: string,
  change: 'drain' | 'resume',
  reason: string,
): Operation {
  return idempotentProgram('slurm/drain-for-reason', 'apply', change, slurmPaths(config).bin, nodes, reason);
}

/** Each node reboots when its jobs have finished. Only the nodes that were in service are resumed afterwards. */
function planReboot(context: ActionContext<NodeInput>): PlanResult {
  const {
    config,
    snapshot,
    input: {nodes, why},
  } = context;
  const named = /^all$/i.test(nodes) ? slurmNodes(config).map(({hostname}) => hostname) : expandHostlist(nodes);
  const base = {level: 'critical', service: 'slurm', params: {}} as const;
  const findings: readonly Finding[] = [
    ...config.nodes.controllers
      .filter(({hostname}) => named.includes(hostname))
      .map(({hostname}) => ({...base, code: 'SlurmRebootOfController', where: hostname}) as const),
    ...(slurmView({snapshot, config}).hosts.some(({facts}) => facts?.conf?.reboots)
      ? []
      : [{...base, code: 'SlurmNoRebootProgram', where: 'cluster'} as const]),
  ];
  if (findings.length > 0) return {kind: 'refusal', findings};
  checkNodeNames(context);
  return planSlurmCommand(context, {
    action: 'slurm-node',
    title: t('reboot {nodes} after running jobs finish', {nodes}),
    danger: 'disruptive',
    target: nodes,
    ...alwaysRun(shellProgram('slurm/reboot-nodes', `${slurmPaths(config).bin}scontrol`, nodes, why), config),
    mayLose: t(
      'Nothing. Running jobs finish normally. Nodes that are already drained or down stay so after the reboot.',
    ),
  });
}
