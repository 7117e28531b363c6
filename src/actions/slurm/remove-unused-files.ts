// Deletes the scripts and units that an earlier version, or a cluster of another shape, installed around slurmctld.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {manualFailover} from '../../base/core/slurm-manual-failover.ts';
import {t} from '../../base/text/phrases.ts';
import {hasManualSlurmFailover, hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {step} from '../step.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {failureScript} from './manual/deploy-manual.ts';
import {retryUnit} from './paths.ts';

/** It runs after slurmctld.service has started with its new drop-in, when nothing uses these files any more. */
export function removeUnusedFilesStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const patterns = [
    `${systemdDirectory}/hpcha-slurmctld-watch.service`,
    ...['slurmctld-gate', 'slurmctld-watch', 'slurm-ping-*.conf'].map((name) => `${scriptsDirectory}/${name}`),
    ...(hasManualSlurmFailover(config) ? [] : [manualFailover.program, failureScript]),
    ...(hasSlurmLease(config) ? [`${systemdDirectory}/${retryUnit}`] : []),
  ];
  return step({
    stage,
    on,
    title: t('delete the scripts that guarded the backup controllers'),
    operation: idempotentProgram('uninstall/delete', 'apply', ...patterns),
  });
}
