// Slurm's share of `stop`: stops slurmctld, then slurmd on controllers that run jobs, then slurmdbd.

import type {Stage} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, isComputeNode} from '../../engine/config/hosts.ts';
import type {ActionContext} from '../action.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import type {StopInput, StopPart} from '../stop-part.ts';
import {stopUnitSteps} from '../unit-steps.ts';
import {slurmControl} from './control.ts';
import {retryUnit} from './paths.ts';

const controllersStage: Stage = {id: 'stop-slurmctld', title: t('stop the Slurm controllers'), mode: 'rolling'};
const nodesStage: Stage = {id: 'stop-slurmd', title: t('stop slurmd on controllers that run jobs'), mode: 'rolling'};
const accountingStage: Stage = {id: 'stop-slurmdbd', title: t('stop accounting'), mode: 'rolling'};

export function stopSlurm({snapshot, config}: ActionContext<StopInput>): StopPart {
  const {isLeased, inControl} = slurmControl(snapshot, config);
  // Under the lease the active one stops last, or a standby would take over for a moment.
  const stopsLast = (host: HostName): number => Number(isLeased && host === inControl);
  const hosts = controllersWith(config, 'slurm')
    .map(({hostname}) => hostname)
    .toReversed()
    .toSorted((a, b) => stopsLast(a) - stopsLast(b));
  const computeControllers = config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => isComputeNode(config, host));
  return {
    stages: [controllersStage, nodesStage, accountingStage],
    steps: [
      ...(isLeased ? [] : stopUnitSteps({stage: controllersStage, unit: retryUnit, hosts})),
      ...stopUnitSteps({stage: controllersStage, unit: 'slurmctld.service', hosts}),
      // Running jobs continue. Only slurmd stops, so that the volume can be unmounted if no job uses it.
      ...stopUnitSteps({stage: nodesStage, unit: 'slurmd.service', hosts: computeControllers}),
      ...stopUnitSteps({stage: accountingStage, unit: 'slurmdbd.service', hosts}),
    ],
    blockers: [],
    decidedBy: {},
  };
}

/** A stage that stops only the slurmctld daemons, for a plan that replaces or moves their state. */
export function stopSlurmControllers(stageId: string, context: ActionContext<unknown>): PlanFragment {
  const steps = stopSlurm({...context, input: {}}).steps.filter(({stage}) => stage === controllersStage.id);
  return stageFragment(stageId, controllersStage.title, steps, {mode: 'rolling'});
}
