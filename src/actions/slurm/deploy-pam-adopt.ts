// Restricts ssh on the compute nodes to users who have a job there, with pam_slurm_adopt.

import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isController, isLoginNode} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {packageStep} from '../package-step.ts';
import {type HostStep, noStages, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {distributionOn, plannedComputeNodes} from '../platform.ts';
import {adoptsSessions, lacksContainFlag} from './pam-adopt-choice.ts';
import {processTracking} from './process-tracking.ts';

/** This runs last in phase 4, because the module rejects every user until slurmd has the new settings. */
export function pamAdopt(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const {prefix} = config.slurm;
  const isWanted = adoptsSessions(snapshot, config);
  if (isWanted === undefined) return noStages;
  // Users log in to the controllers without a job, even to those that also compute.
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
  const steps = nodes.flatMap((node) => {
    const on = node.hostname;
    if (!isWanted || isLoginNode(node)) return [removePamAdoptStep(on)];
    const packages = distributionOn(snapshot, on)?.packages.slurmPam ?? [];
    return [...(prefix === undefined ? [packageStep(unassignedStage, on, packages)] : []), addStep(node, config)];
  });
  return stageFragment('slurm-pam', t('Slurm: ssh access to the compute nodes'), steps);
}

function addStep({hostname: on, ssh}: ComputeNodeConfig, {slurm}: ClusterConfig): HostStep {
  const users = [...new Set(['root', ssh.user])].join(':');
  const groups = slurm.pam_adopt_exempt;
  const exempt = groups === undefined ? ['sudoers', 'sudo'] : ['no-sudoers', ...groups];
  const operation = idempotentProgram('slurm/pam-adopt', 'apply', 'on', users, ...exempt);
  return {on, title: t('add pam_slurm_adopt to /etc/pam.d/sshd'), operation};
}

export function removePamAdoptStep(on: HostName): HostStep {
  const operation = idempotentProgram('slurm/pam-adopt', 'apply', 'off');
  return {on, title: t('remove pam_slurm_adopt from /etc/pam.d/sshd'), operation};
}

export function pamAdoptRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  if (!adoptsSessions(snapshot, config)) return [];
  return [
    ...(processTracking(snapshot, config) === 'cgroup' ? [] : [criticalFinding('SlurmPamNeedsCgroups', {})]),
    ...(lacksContainFlag(snapshot, config) ? [criticalFinding('SlurmPamNeedsContain', {})] : []),
  ];
}
