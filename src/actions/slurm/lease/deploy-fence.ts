// Deploys the nftables rules with which a compute node rejects a replaced slurmctld, and the unit that keeps them loaded.

import type {Step} from '../../../base/core/plan.ts';
import type {HostName} from '../../../base/core/service.ts';
import {leasePaths, leasePorts} from '../../../base/core/slurm-lease.ts';
import {t} from '../../../base/text/phrases.ts';
import {controllersWith, hasSlurmLease} from '../../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {writeStep} from '../../file-steps.ts';
import {render} from '../../render.ts';
import {startOrRestartSteps} from '../../unit-steps.ts';
import {systemdDirectory} from '../../web/paths.ts';

export const fence = {rules: leasePaths.fenceRules, unit: 'hpcha-fence.service'} as const;

const loginMark = 'hpcha-fence';

function fenceFiles(stage: string, on: HostName, config: ClusterConfig, isLoginNode: boolean): readonly Step[] {
  const controllers = controllersWith(config, 'slurm').map(({ip_address}) => ip_address);
  // A controller's state store skips the failed controllers instead, and its probes must see every slurmctld.
  const skipsControllers = !config.nodes.controllers.some(({hostname}) => hostname === on);
  const rules = render('slurm/fence.nft', {controllers, port: leasePorts.fence, skipsControllers});
  const unit = render('slurm/fence.service', {...fence, isLoginNode});
  const marks = [isLoginNode ? loginMark : 'slurmd'];
  return [
    writeStep(stage, on, fence.rules, rules, marks),
    writeStep(stage, on, `${systemdDirectory}/${fence.unit}`, unit, marks),
  ];
}

/** Each start of slurmd loads the rules and starts the unit. */
export function fenceSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  return fenceFiles(stage, on, config, false);
}

/** A login node has nothing to fence, but its Slurm commands skip controllers by the same rules. */
export function loginFenceSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  if (!hasSlurmLease(config)) return [];
  const {unit} = fence;
  return [
    ...fenceFiles(stage, on, config, true),
    ...startOrRestartSteps(
      stage,
      on,
      {unit, mark: loginMark},
      {
        start: {title: t('load the nftables rules')},
        restart: {title: t('reload the nftables rules if they changed')},
      },
    ),
  ];
}
