// Judges Slurm on two controllers without a witness, where only `takeover-slurm` moves slurmctld.

import type {Finding} from '../../base/core/finding.ts';
import {manualFailover} from '../../base/core/slurm-manual-failover.ts';
import {manualRoleOf, mayBeAlive, type SlurmView} from '../../engine/cluster/slurm.ts';
import type {JudgeInput} from '../judge-types.ts';

const onCluster = {service: 'slurm', where: 'cluster'} as const;

function roleEvidence({hosts}: SlurmView): NonNullable<Finding['evidence']> {
  const raw = hosts.map((host) => `${host.host}: ${manualRoleOf(host) ?? '?'}`).join('\n');
  return {command: `cat ${manualFailover.roleFile}`, raw};
}

export function judgeManualFailover(view: SlurmView): readonly Finding[] {
  if (!view.isManual) return [];
  return [{...onCluster, code: 'SlurmManualFailover', level: 'info', params: {}, evidence: roleEvidence(view)}];
}

/** Judges such a cluster while no heartbeat names an active controller. */
export function judgeNobodyActive(input: JudgeInput, view: SlurmView): Finding {
  const base = {...onCluster, evidence: roleEvidence(view)};
  const standby = view.hosts.find((host) => manualRoleOf(host) === 'standby');
  const named = view.hosts.find((host) => host !== standby);
  const isStarting = view.hosts.some((host) => manualRoleOf(host) === 'active');
  if (standby !== undefined && named !== undefined && !isStarting) {
    const params = {controller: named.host, standby: standby.host};
    return {...base, code: 'SlurmTakeoverNeeded', level: 'critical', params, remedy: 'takeover-slurm'};
  }
  const mayBeActive = view.heartbeat === null && (isStarting || view.hosts.some((host) => mayBeAlive(input, host)));
  return mayBeActive
    ? {...base, code: 'SlurmControlUnknown', level: 'unknown', params: {}}
    : {...base, code: 'SlurmNobodyInControl', level: 'critical', params: {}};
}
