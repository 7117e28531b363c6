// Judges before any phase whether the machines can be set up at all: reachable, a known system, nothing required lacking.

import {isController} from '../config/order.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../config/schema.ts';
import {type Capability, can} from '../core/capabilities.ts';
import {type Distribution, distributionOf} from '../core/distribution.ts';
import type {SurveyFacts} from '../core/facts/host.ts';
import {memoized} from '../core/many.ts';
import {seenValue} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';

export {siteText, unreadableFiles} from './site-files.ts'; // FORWARD

/** What was found on a host; undefined where it could not be looked at. */
export function surveyOf(snapshot: Snapshot, host: HostName): SurveyFacts | undefined {
  return seenValue(readingOf(snapshot, 'survey', host));
}

/** The distribution's row for a host; undefined where the host was not seen or runs something else. */
export function distributionOn(snapshot: Snapshot, host: HostName): Distribution | undefined {
  const survey = surveyOf(snapshot, host);
  return survey === undefined ? undefined : rowOf(survey).row;
}

const rowOf = memoized((survey: SurveyFacts) => ({row: distributionOf(survey)}));

/** Whether all of these machines that were seen have, or will get, a version that can do that. */
export function allCan(snapshot: Snapshot, hosts: readonly HostName[], capability: Capability): boolean {
  return hosts.every((host) => {
    const versions = distributionOn(snapshot, host)?.versions;
    return versions === undefined || can(versions, capability);
  });
}

/**
 * Compute nodes that can be worked on now. One that is down must not stop the controllers' deployment (a large cluster
 * always has one); `platformNotes` names those that were left out.
 */
export function plannedComputeNodes(snapshot: Snapshot, config: ClusterConfig): readonly ComputeNodeConfig[] {
  return config.nodes.compute_nodes.filter((node) => distributionOn(snapshot, node.hostname) !== undefined);
}

/** Every machine once: controllers and the compute nodes that can be worked on now, in the order of the columns. */
export function plannedHosts(
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly (ControllerConfig | ComputeNodeConfig)[] {
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
  return [...config.nodes.controllers, ...nodes];
}
