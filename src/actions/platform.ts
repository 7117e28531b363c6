// What planning needs to know about each host's platform, and which hosts a plan can include.

import {type Capability, hasCapability} from '../base/core/capabilities.ts';
import {type Distribution, distributionForHost} from '../base/core/distribution.ts';
import type {SurveyFacts} from '../base/core/facts/survey.ts';
import {memoizeByObject} from '../base/core/memoize.ts';
import {readingValue} from '../base/core/reading.ts';
import type {HostName} from '../base/core/service.ts';
import {readingOf, type Snapshot} from '../base/core/snapshot.ts';
import {isController, isSlurmNode} from '../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig, SlurmNodeConfig} from '../engine/config/schema.ts';

/** The survey of a host, or undefined if it could not be probed. */
export function surveyOf(snapshot: Snapshot, host: HostName): SurveyFacts | undefined {
  return readingValue(readingOf(snapshot, 'survey', host));
}

/** The distribution of a host, or undefined if the host could not be probed or runs an unsupported one. */
export function distributionOn(snapshot: Snapshot, host: HostName): Distribution | undefined {
  const survey = surveyOf(snapshot, host);
  return survey === undefined ? undefined : cachedDistribution(survey).row;
}

const cachedDistribution = memoizeByObject((survey: SurveyFacts) => ({row: distributionForHost(survey)}));

/**
 * Whether all of these hosts have, or will install, a version with that capability. Hosts with an unknown distribution
 * are ignored.
 */
export function allHostsSupport(snapshot: Snapshot, hosts: readonly HostName[], capability: Capability): boolean {
  return hosts.every((host) => {
    const versions = distributionOn(snapshot, host)?.versions;
    return versions === undefined || hasCapability(versions, capability);
  });
}

/**
 * The compute and login nodes that a plan can include now. A large cluster always has a node that is down, which must
 * not block the deployment. `platformNotes` reports the skipped nodes.
 */
export function plannedComputeNodes(snapshot: Snapshot, config: ClusterConfig): readonly ComputeNodeConfig[] {
  return config.nodes.compute_nodes.filter((node) => distributionOn(snapshot, node.hostname) !== undefined);
}

/** The planned nodes that run jobs. */
export function plannedSlurmNodes(snapshot: Snapshot, config: ClusterConfig): readonly SlurmNodeConfig[] {
  return plannedComputeNodes(snapshot, config).filter(isSlurmNode);
}

/** The controllers, followed by the compute nodes that a plan can include now. Each host appears once. */
export function plannedHosts(
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly (ControllerConfig | ComputeNodeConfig)[] {
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
  return [...config.nodes.controllers, ...nodes];
}
