// Restricts ssh on the compute nodes to users who have a job there, with pam_slurm_adopt.

import {isController, isLoginNode} from '../../config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {idempotentProgram} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {packageStep} from '../package-step.ts';
import {type HostStep, noStages, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {distributionOn, plannedComputeNodes} from '../platform.ts';
import {processTracking} from './conf.ts';

/** This runs last in phase 4, because the module rejects every user until slurmd has the new settings. */
export function pamAdopt(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const {pam_adopt, prefix} = config.slurm;
  if (pam_adopt === undefined) return noStages;
  // Users log in to the controllers without a job, even to those that also compute.
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
  const steps = nodes.flatMap((node) => {
    const on = node.hostname;
    if (!pam_adopt || isLoginNode(node)) return [removePamAdoptStep(on)];
    const packages = distributionOn(snapshot, on)?.packages.slurmPam ?? [];
    return [...(prefix === undefined ? [packageStep(unassignedStage, on, packages)] : []), addStep(node, config)];
  });
  return stageFragment('slurm-pam', t('Slurm: ssh access to the compute nodes'), steps);
}

function addStep({hostname: on, ssh}: ComputeNodeConfig, {slurm}: ClusterConfig): HostStep {
  const users = [...new Set(['root', ssh.user])].join(':');
  const operation = idempotentProgram('slurm/pam-adopt', 'apply', 'on', users, ...(slurm.pam_adopt_exempt ?? ['sudo']));
  return {on, title: t('add pam_slurm_adopt to /etc/pam.d/sshd'), operation};
}

export function removePamAdoptStep(on: HostName): HostStep {
  const operation = idempotentProgram('slurm/pam-adopt', 'apply', 'off');
  return {on, title: t('remove pam_slurm_adopt from /etc/pam.d/sshd'), operation};
}

export function pamAdoptRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const lacksCgroups = config.slurm.pam_adopt === true && processTracking(snapshot, config) !== 'cgroup';
  return lacksCgroups ? [criticalFinding('SlurmPamNeedsCgroups', {})] : [];
}
