// Keeps the hosts that miss a revision out of service, and returns those that a plan brings up to date.

import {heldReasonPrefix, releasedFile} from '../../base/core/catch-up.ts';
import {healthReasonPrefix} from '../../base/core/node-health.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {Backlog} from '../../base/core/revisions.ts';
import {type HostName, serviceTable} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {isInMaintenance} from '../../engine/cluster/keepalived.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {controllerNamed, controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import {idempotentProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {hostnames} from '../hostnames.ts';
import {noStages, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {filesWrittenBy} from '../reference-copies.ts';
import {slurmPaths} from '../slurm/paths.ts';

export function heldHosts({entries}: Backlog): readonly HostName[] {
  return entries.flatMap(({reason, hosts}) => (reason === 'held' ? hosts : []));
}

function slurmNodesAmong(hosts: readonly HostName[], {config}: Observed): readonly HostName[] {
  const wanted = new Set(controllersWith(config, 'slurm').length === 0 ? [] : hosts);
  return hostnames(slurmNodes(config)).filter((host) => wanted.has(host));
}

function changeNodes(change: 'hold' | 'release', nodes: string, {config}: Observed) {
  const {bin} = slurmPaths(config);
  return idempotentProgram('revisions/hold-nodes', 'apply', change, bin, nodes, heldReasonPrefix, healthReasonPrefix);
}

/** Slurm keeps the drain while the node is away, so the node needs no logic of its own. */
export function holdNodes(id: string, hosts: readonly HostName[], observed: Observed): PlanFragment {
  const {snapshot, config} = observed;
  const nodes = compressHostlist(slurmNodesAmong(hosts, observed));
  const on = hostnames(controllersWith(config, 'slurm')).find(
    (host) => surveyOf(snapshot, host) !== undefined && !isInMaintenance(snapshot, host),
  );
  if (nodes === '' || on === undefined) return noStages;
  const title = t('drain {nodes} until they have caught up', {nodes});
  return stageFragment(id, title, [{on, title, operation: changeNodes('hold', nodes, observed)}]);
}

/** Each node resumes itself, so that one whose steps have failed stays drained. */
export function releaseNodes(hosts: readonly HostName[], observed: Observed): PlanFragment {
  const title = t('resume the nodes that have caught up');
  const steps = slurmNodesAmong(hosts, observed).map((on) => ({
    on,
    title,
    operation: changeNodes('release', on, observed),
  }));
  return stageFragment('revision-resume', title, steps);
}

/**
 * The steps that start slurmctld and keepalived wait until they can serve. So a controller is released before them, once
 * it has the users, the hosts and Slurm's files.
 */
export function withControllersReleased(
  plan: Plan,
  hosts: readonly HostName[],
  revision: number,
  {config}: Observed,
): Plan {
  const title = t('let the controllers that have caught up serve again');
  const release = stageFragment(
    'revision-release',
    title,
    hosts
      .filter((host) => controllerNamed(config, host) !== undefined)
      .map((on) => writeStep(unassignedStage, on, releasedFile, [`${revision}\n`])),
  );
  if (release.steps.length === 0) return plan;
  const slurmFiles = `${slurmPaths(config).etc}/`;
  const writing = new Set(
    plan.steps.flatMap((step) =>
      filesWrittenBy(step).some(({path}) => path.startsWith(slurmFiles)) ? [step.stage] : [],
    ),
  );
  const last = plan.stages.findLastIndex(
    ({id, phase}) => writing.has(id) || (phase ?? Infinity) < serviceTable.slurm.phase,
  );
  return {
    ...plan,
    stages: plan.stages.toSpliced(last + 1, 0, ...release.stages),
    steps: [...plan.steps, ...release.steps],
  };
}
