// Slurm's share of `stop`: stops slurmctld, then slurmd on controllers that run jobs, then slurmdbd.

import {controllersOf, isComputeNode} from '../../config/order.ts';
import type {Stage} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {slurmControl} from './control.ts';

const controllers: Stage = {id: 'stop-slurmctld', title: t('stop the Slurm controllers'), mode: 'rolling'};
const nodes: Stage = {id: 'stop-slurmd', title: t('stop slurmd on controllers that run jobs'), mode: 'rolling'};
const accounting: Stage = {id: 'stop-slurmdbd', title: t('stop accounting'), mode: 'rolling'};

export function stopSlurm({snapshot, config}: ActionContext<StopInput>): StopPart {
  const {isLeased, inControl} = slurmControl(snapshot, config);
  // Under the lease the active one stops last, or a standby would take over for a moment.
  const stopsLast = (host: HostName): number => Number(isLeased && host === inControl);
  const hosts = controllersOf(config, 'slurm')
    .map(({hostname}) => hostname)
    .toReversed()
    .toSorted((a, b) => stopsLast(a) - stopsLast(b));
  const computing = config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => isComputeNode(config, host));
  return {
    stages: [controllers, nodes, accounting],
    steps: [
      ...(isLeased ? [] : unitStops({stage: controllers, unit: 'hpcha-slurmctld-retry.service', hosts})),
      ...unitStops({stage: controllers, unit: 'slurmctld.service', hosts}),
      // Their jobs go on: only the daemon ends, so that the volume can be unmounted where none of them uses it.
      ...unitStops({stage: nodes, unit: 'slurmd.service', hosts: computing}),
      ...unitStops({stage: accounting, unit: 'slurmdbd.service', hosts}),
    ],
    blockers: [],
    decidedBy: {},
  };
}
