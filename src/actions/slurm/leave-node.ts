// Drains and resumes a controller that is also a compute node. Its jobs finish before any of its services stops, and
// new jobs start only after all of them run again.

import {programText} from '../../assets.ts';
import {withConstants} from '../../base/core/argv.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {isComputeNode} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check, step} from '../step.ts';
import {stopAndMaskUnitStep, unmaskAndStartUnitStep} from '../unit-steps.ts';
import {changeForReason, nodeOperation} from './nodes.ts';
import {slurmPaths} from './paths.ts';

export const leaveNodeStage: Stage = {
  id: 'leave-node',
  title: t('drain the node and wait for its jobs'),
  mode: 'rolling',
};

export const maintenanceReason = 'maintenance of the controller';

/** If jobs run longer than this, the operator must drain the node beforehand. */
const jobWaitSeconds = 600;

const awaitNoJobsScript = withConstants(programText('slurm/await-no-jobs.sh'), {jobWaitSeconds});

/** Empty unless the controller is also a compute node. Its jobs would otherwise lose the volume and slurmd. */
export function leaveNode(on: HostName, config: ClusterConfig): readonly Step[] {
  return isComputeNode(config, on)
    ? [...drainSteps(on, on, maintenanceReason, config), stopAndMaskUnitStep(leaveNodeStage.id, on, 'slurmd.service')]
    : [];
}

/** The commands run on the controller `on`. */
export function drainSteps(on: HostName, nodes: string, reason: string, config: ClusterConfig): readonly Step[] {
  const stage = leaveNodeStage.id;
  const states = '--states=running,suspended,completing';
  const jobs = [`${slurmPaths(config).bin}squeue`, '--noheader', `--nodelist=${nodes}`, states, '--format=%i'] as const;
  return [
    step({
      ...{stage, on, title: t('drain the node')},
      operation: nodeOperation(config, nodes, 'drain', reason),
      undo: changeForReason(config, nodes, 'resume', reason),
    }),
    step({
      ...{stage, on, title: t('wait for running jobs to finish')},
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', awaitNoJobsScript, 'hpcha-jobs', ...jobs],
        unless: {argv: jobs, expect: {kind: 'stdout-is', text: ''}},
      },
      timeoutMs: (jobWaitSeconds + 60) * 1000,
    }),
  ];
}

export function returnNode(on: HostName, config: ClusterConfig): readonly Step[] {
  if (!isComputeNode(config, on)) return [];
  const {bin} = slurmPaths(config);
  return [
    unmaskAndStartUnitStep('return-slurm', on, 'slurmd.service', []),
    step({
      ...{stage: 'return-slurm', on, title: t('resume the node')},
      operation: changeForReason(config, on, 'resume', maintenanceReason),
      before: [check('slurm-in-control', {bin})],
    }),
  ];
}
