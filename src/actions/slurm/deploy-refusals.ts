// The conditions under which phase 4 refuses to change Slurm, such as another cluster's state or conflicting munge
// keys.

import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import {leasePaths} from '../../base/core/slurm-lease.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {isUnusableInSlurm} from '../../base/core/unusable-values.ts';
import {
  accountingHosts,
  controllersWith,
  hasSlurmLease,
  slurmClusterName,
  slurmNodes,
} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {isSharedOnController, mountPointOf} from '../../engine/config/storage.ts';
import {surveyOf} from '../platform.ts';
import {accountRefusals} from './deploy-accounts.ts';
import {mungeSituation} from './deploy-munge.ts';
import {pamAdoptRefusals} from './deploy-pam-adopt.ts';
import {siteRefusals} from './deploy-site.ts';
import {slurmPaths} from './paths.ts';
import {trackingRefusals} from './process-tracking.ts';

/** Every reason to refuse, on every controller. */
export function slurmRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const munge = mungeSituation(snapshot, config);
  return [
    ...controllersWith(config, 'slurm').flatMap(({hostname}) => controllerRefusals(snapshot, config, hostname)),
    ...(munge.kind === 'contradiction' ? munge.findings : []),
    ...withoutNodes(config),
    ...withoutSharedState(config),
    ...stateIsMountPoint(config),
    ...trackingRefusals(snapshot, config),
    ...pamAdoptRefusals(snapshot, config),
    ...passwordRefusals(config),
    ...accountRefusals(snapshot, config),
    ...siteRefusals(snapshot, config),
  ];
}

function controllerRefusals(snapshot: Snapshot, config: ClusterConfig, host: string): readonly Finding[] {
  const base = {level: 'critical', where: host, service: 'slurm'} as const;
  const findings: Finding[] = [];
  const conf = readingValue(readingOf(snapshot, 'slurm', host))?.conf;
  const savedAt = conf?.stateSaveLocation ?? null;
  const isLeased = savedAt === leasePaths.liveState;
  const name = surveyOf(snapshot, host)?.slurmClusterName ?? (isLeased ? conf?.clusterName : null) ?? null;
  const wanted = slurmClusterName(config);
  if (name !== null && name.toLowerCase() !== wanted) {
    // slurmctld itself refuses another cluster's state ("WILL CAUSE CORRUPTION",
    // docs/development/services.md#slurm-control).
    findings.push({...base, code: 'SlurmOtherCluster', params: {found: name, wanted}});
  }
  const {state, prefix} = slurmPaths(config);
  if (savedAt !== null && savedAt !== state && !isLeased) {
    // The queue is stored there. A controller that started with an empty directory would lose all jobs (L06).
    findings.push({...base, code: 'SlurmStateElsewhere', params: {found: savedAt, wanted: state}});
  }
  if (prefix !== null && (surveyOf(snapshot, host)?.slurmPrefixVersion ?? null) === null) {
    findings.push({...base, code: 'SlurmPrefixEmpty', params: {prefix}});
  }
  return findings;
}

/** slurmctld exits immediately if its configuration has no node (observed in the lab with 22.05). */
function withoutNodes(config: ClusterConfig): readonly Finding[] {
  if (slurmNodes(config).length > 0 || controllersWith(config, 'slurm').length === 0) return [];
  return [{code: 'SlurmWithoutNodes', level: 'critical', where: 'cluster', service: 'slurm', params: {}}];
}

/**
 * The state must be on the shared mount. A controller without it could only keep a private state that diverges (L06).
 */
function withoutSharedState(config: ClusterConfig): readonly Finding[] {
  const {state} = slurmPaths(config);
  const controllers = controllersWith(config, 'slurm');
  const mayBeLocal = controllers.length === 1 || hasSlurmLease(config);
  if (mayBeLocal && mountPointOf(config, state) === undefined) return [];
  return controllers
    .filter(({hostname}) => !isSharedOnController(config, state, hostname))
    .map(({hostname}) => ({
      code: 'SlurmWithoutGluster',
      level: 'critical',
      where: hostname,
      service: 'slurm',
      params: {mount: mountPointOf(config, state) ?? state},
    }));
}

/** The import into the state stores renames the directory. */
function stateIsMountPoint(config: ClusterConfig): readonly Finding[] {
  const {state: path} = slurmPaths(config);
  if (!hasSlurmLease(config) || mountPointOf(config, path) !== path) return [];
  return [{code: 'SlurmStateIsMountPoint', level: 'critical', where: 'cluster', service: 'slurm', params: {path}}];
}

/** Only slurmdbd reads this password, so it does not matter without accounting. */
function passwordRefusals(config: ClusterConfig): readonly Finding[] {
  if (accountingHosts(config).length === 0) return [];
  if (!isUnusableInSlurm(config.slurm.db_password?.reveal() ?? '')) return [];
  return [{code: 'SlurmPasswordUnquotable', level: 'critical', where: 'cluster', service: 'slurm', params: {}}];
}
