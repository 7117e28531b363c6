// Decides whether ssh sessions on the compute nodes are adopted into jobs.

import {readingValue} from '../../base/core/reading.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';
import {choosesOwnTracking, deployedSlurmChoices, processTracking} from './process-tracking.ts';
import {siteSlurmValue} from './site-text.ts';

/**
 * Without `slurm.pam_adopt`, a new cluster gets the module if it can work there, and keeps it because its slurm.conf
 * says so. Returns undefined if PAM is to be left as it is.
 */
export function adoptsSessions(snapshot: Snapshot, config: ClusterConfig): boolean | undefined {
  if (config.slurm.pam_adopt !== undefined) return config.slurm.pam_adopt;
  const deployed = deployedSlurmChoices(snapshot, config);
  if (deployed.length > 0) return deployed.some((each) => each.adoptsSessions) || undefined;
  return (hasNoSlurm(snapshot, config) && suitsModule(snapshot, config)) || undefined;
}

/** An ssh session is adopted into the step that Contain adds to every job. X11 implies that flag. */
export function lacksContainFlag(snapshot: Snapshot, config: ClusterConfig): boolean {
  const flags = siteSlurmValue(snapshot, config, 'PrologFlags');
  return flags !== undefined && !/\b(contain|x11)\b/i.test(flags);
}

/** A controller that could not be read may have Slurm. */
function hasNoSlurm(snapshot: Snapshot, config: ClusterConfig): boolean {
  return config.nodes.controllers.every(
    ({hostname}) =>
      surveyOf(snapshot, hostname)?.deployedSlurm === null &&
      (readingValue(readingOf(snapshot, 'slurm', hostname))?.conf ?? null) === null,
  );
}

/** The module needs the cgroup plugins, and no package provides it for a site's own build of Slurm. */
function suitsModule(snapshot: Snapshot, config: ClusterConfig): boolean {
  return (
    config.slurm.prefix === undefined &&
    processTracking(snapshot, config) === 'cgroup' &&
    !choosesOwnTracking(snapshot, config) &&
    siteSlurmValue(snapshot, config, 'TaskPlugin') === undefined &&
    !lacksContainFlag(snapshot, config)
  );
}
