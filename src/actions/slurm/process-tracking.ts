// Decides whether Slurm confines jobs with cgroups. slurm.conf is the same on every host, so all nodes must be able to.

import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {hostnames} from '../hostnames.ts';
import {allHostsSupport, surveyOf} from '../platform.ts';
import {siteSlurmValue} from './site-text.ts';

export type Tracking = 'cgroup' | 'linuxproc';

/** With `auto`, nodes that are down are ignored. If no node was read, the controllers decide. */
export function processTracking(snapshot: Snapshot, config: ClusterConfig): Tracking {
  const wanted = config.slurm.process_tracking;
  if (wanted === 'linuxproc' || cannotUseCgroups(snapshot, config)) return 'linuxproc';
  if (wanted === 'cgroup') return wanted;
  const canConfine = jobHosts(snapshot, config).length > 0 && hostsWithoutCgroups(snapshot, config).length === 0;
  return canConfine && !mustAwaitIdleNodes(snapshot, config) ? 'cgroup' : 'linuxproc';
}

/** Whether a host has cgroup v2 and a Slurm that supports only v1. Its slurmd would not start with cgroup plugins. */
export function cannotUseCgroups(snapshot: Snapshot, config: ClusterConfig): boolean {
  const unified = jobHosts(snapshot, config).filter((host) => surveyOf(snapshot, host)?.cgroupControllersDelegated);
  return !allHostsSupport(snapshot, unified, 'unifiedCgroups');
}

/** The compute nodes that were read, or else the controllers. */
export function jobHosts(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const isSurveyed = (host: HostName): boolean => surveyOf(snapshot, host) !== undefined;
  const nodes = hostnames(slurmNodes(config)).filter(isSurveyed);
  return nodes.length > 0 ? nodes : hostnames(controllersWith(config, 'slurm')).filter(isSurveyed);
}

/**
 * What the deployed slurm.conf has chosen. A node that was down may have an old one, so the nodes count only if no
 * controller has the file. The list is empty on a cluster without Slurm.
 */
export function deployedSlurmChoices(
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly NonNullable<SurveyFacts['deployedSlurm']>[] {
  const on = (hosts: readonly HostName[]) => hosts.flatMap((host) => surveyOf(snapshot, host)?.deployedSlurm ?? []);
  const onControllers = on(hostnames(config.nodes.controllers));
  return onControllers.length > 0 ? onControllers : on(hostnames(config.nodes.compute_nodes));
}

export function choosesOwnTracking(snapshot: Snapshot, config: ClusterConfig): boolean {
  return siteSlurmValue(snapshot, config, 'ProctrackType') !== undefined;
}

/** Slurm detects the cgroup version on each node, so a cluster may have both. */
function hostsWithoutCgroups(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  // A site with its own ProctrackType gets no cgroup.conf, which cgroup v1 needs.
  const mayUseV1 = !choosesOwnTracking(snapshot, config);
  return jobHosts(snapshot, config).filter((host) => {
    const survey = surveyOf(snapshot, host);
    return survey?.cgroupControllersDelegated
      ? !allHostsSupport(snapshot, [host], 'unifiedCgroups')
      : !(mayUseV1 && survey?.cgroupV1Writable);
  });
}

/**
 * slurm.conf(5) allows another JobAcctGatherType only while no job step runs. The later steps of a running job would
 * also get a memory limit that the job did not have at its start.
 */
function mustAwaitIdleNodes(snapshot: Snapshot, config: ClusterConfig): boolean {
  if (choosesOwnTracking(snapshot, config)) return false;
  if (deployedSlurmChoices(snapshot, config).some(({usesCgroups}) => usesCgroups)) return false;
  return jobHosts(snapshot, config).some((host) => surveyOf(snapshot, host)?.deployedSlurm?.runsUnconfinedJobs);
}

/**
 * `auto` never gives up the confinement of all jobs for some nodes. It goes without only where no node can confine
 * jobs, or where the deployed cluster does not.
 */
export function trackingRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  if (config.slurm.process_tracking !== 'auto' || choosesOwnTracking(snapshot, config) || config.lab) return [];
  const unable = hostsWithoutCgroups(snapshot, config);
  const deployed = deployedSlurmChoices(snapshot, config);
  const hasAbleNodes = unable.length < jobHosts(snapshot, config).length;
  const wouldLose = deployed.length === 0 ? hasAbleNodes : deployed.some(({usesCgroups}) => usesCgroups);
  if (unable.length === 0 || !wouldLose) return [];
  const params = {nodes: compressHostlist(unable)};
  return [{code: 'SlurmConfinementImpossible', level: 'critical', where: 'cluster', service: 'slurm', params}];
}

/** Explains why `auto` does not confine jobs, or that it begins to do so on a cluster that has users. */
export function trackingNotes(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  if (config.slurm.process_tracking !== 'auto' || choosesOwnTracking(snapshot, config)) return [];
  const base = {level: 'warning', where: 'cluster', service: 'slurm'} as const;
  const unable = hostsWithoutCgroups(snapshot, config);
  // The hosts of a lab have the cgroups of the machine that runs it.
  if (unable.length > 0)
    return config.lab ? [] : [{...base, code: 'SlurmNodesWithoutCgroups', params: {nodes: compressHostlist(unable)}}];
  if (mustAwaitIdleNodes(snapshot, config)) return [{...base, code: 'SlurmConfinementPostponed', params: {}}];
  const deployed = deployedSlurmChoices(snapshot, config);
  const begins = deployed.length > 0 && !deployed.some(({usesCgroups}) => usesCgroups);
  return begins ? [{...base, code: 'SlurmConfinementBegins', params: {}}] : [];
}
