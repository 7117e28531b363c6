// Deploys the nftables rules with which a compute node rejects a replaced slurmctld, and the unit that keeps them loaded.

import type {Step} from '../../../base/core/plan.ts';
import type {HostName} from '../../../base/core/service.ts';
import {leasePaths, leasePorts} from '../../../base/core/slurm-lease.ts';
import {controllersWith} from '../../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {writeStep} from '../../file-steps.ts';
import {render} from '../../render.ts';
import {systemdDirectory} from '../../web/paths.ts';

export const fence = {rules: leasePaths.fenceRules, unit: 'hpcha-fence.service'} as const;

/** Each start of slurmd loads the rules and starts the unit. */
export function fenceSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const controllers = controllersWith(config, 'slurm').map(({ip_address}) => ip_address);
  return [
    writeStep(stage, on, fence.rules, render('slurm/fence.nft', {controllers, port: leasePorts.fence}), ['slurmd']),
    writeStep(stage, on, `${systemdDirectory}/${fence.unit}`, render('slurm/fence.service', fence), ['slurmd']),
  ];
}
