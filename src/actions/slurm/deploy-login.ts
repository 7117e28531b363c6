// The steps that take a login node out of Slurm, in case it used to be a compute node.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram, shellProgram, verifyCommand} from '../command-operations.ts';
import {step} from '../step.ts';
import {slurmControl} from './control.ts';
import {slurmPaths} from './paths.ts';

/**
 * slurmctld kills the jobs on a node that disappears from slurm.conf. This step runs on a controller, because a failure
 * on a node would not stop the run.
 */
export function noJobsOnLoginNodesSteps(
  stage: string,
  loginNodes: readonly HostName[],
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const on = slurmControl(snapshot, config).inControl;
  if (on === undefined || loginNodes.length === 0) return [];
  const operation = verifyCommand(shellProgram('slurm/no-running-jobs', slurmPaths(config).bin, ...loginNodes));
  return [step({stage, on, title: t('check that no job runs on the login nodes'), operation})];
}

export function disableSlurmdStep(stage: string, on: HostName): Step {
  const operation = idempotentProgram('members/retire', 'retire', 'slurmd.service');
  return step({stage, on, title: t('stop and disable slurmd'), operation});
}
