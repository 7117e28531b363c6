// Stops Slurm's controllers, backups before the primary; and takes a machine that runs jobs out of work and back in.

import {controllersOf, isComputeNode} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';
import {back, down, type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {slurmPlaces} from './paths.ts';
import {nodeOperation} from './slurm-work.ts';

const controllers: Stage = {id: 'stop-slurmctld', title: 'stop the Slurm controllers', mode: 'rolling'};
const nodes: Stage = {id: 'stop-slurmd', title: 'stop slurmd on controllers that run jobs', mode: 'rolling'};
const accounting: Stage = {id: 'stop-slurmdbd', title: 'stop accounting', mode: 'rolling'};

export function stopSlurm({config}: ActionContext<StopInput>): StopPart {
  const hosts = controllersOf(config, 'slurm')
    .map(({hostname}) => hostname)
    .reverse();
  const computing = config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => isComputeNode(config, host));
  return {
    stages: [controllers, nodes, accounting],
    steps: [
      ...unitStops({stage: controllers, unit: 'hpcha-slurmctld-retry.service', hosts}),
      ...unitStops({stage: controllers, unit: 'slurmctld.service', hosts}),
      // Their jobs go on: only the daemon ends, so that the volume can be unmounted where none of them uses it.
      ...unitStops({stage: nodes, unit: 'slurmd.service', hosts: computing}),
      ...unitStops({stage: accounting, unit: 'slurmdbd.service', hosts}),
    ],
    against: [],
    decidedBy: {},
  };
}

// A controller that runs jobs as well: they end before anything else is taken from it, and new ones begin when all of it is back.

export const leaveNodeStage: Stage = {id: 'leave-node', title: 'let its jobs end', mode: 'rolling'};

/** Seconds; who has longer jobs drains the node beforehand. */
const patience = 600;

/** The command that prints the ids of the jobs there. One that fails has not said that there are none. */
const untilNone = `end=$(($(date +%s) + ${patience}))
while :; do
  left=$("$@") || exit 1
  [ -n "$left" ] || exit 0
  [ "$(date +%s)" -lt "$end" ] || break
  sleep 5
done
echo "jobs still run there: "$left"; wait for them or cancel them, then run the same again" >&2
exit 1`;

/** Empty for a controller that is no compute node. Jobs would lose the volume and their daemon with the rest. */
export function leaveNode(on: HostName, config: ClusterConfig): readonly Step[] {
  return isComputeNode(config, on)
    ? [...drainSteps(on, on, 'maintenance of the controller', config), down(leaveNodeStage.id, on, 'slurmd.service')]
    : [];
}

/** Asked of the controller `on`. */
export function drainSteps(on: HostName, nodes: string, reason: string, config: ClusterConfig): readonly Step[] {
  const stage = leaveNodeStage.id;
  const states = '--states=running,suspended,completing';
  const jobs = [
    `${slurmPlaces(config).bin}squeue`,
    '--noheader',
    `--nodelist=${nodes}`,
    states,
    '--format=%i',
  ] as const;
  return [
    step({
      ...{stage, on, title: 'let it take no new jobs'},
      operation: nodeOperation(config, nodes, 'drain', reason),
      undo: nodeOperation(config, nodes, 'resume', ''),
    }),
    step({
      ...{stage, on, title: 'wait until its jobs have ended'},
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', untilNone, 'hpcha-jobs', ...jobs],
        unless: {argv: jobs, expect: {kind: 'stdout-is', text: ''}},
      },
      timeoutMs: (patience + 60) * 1000,
    }),
  ];
}

export function returnNode(on: HostName, config: ClusterConfig): readonly Step[] {
  if (!isComputeNode(config, on)) return [];
  const {bin} = slurmPlaces(config);
  return [
    back('return-slurm', on, 'slurmd.service', []),
    step({
      ...{stage: 'return-slurm', on, title: 'let it take jobs again'},
      operation: nodeOperation(config, on, 'resume', ''),
      before: [check('slurm-in-control', {bin})],
    }),
  ];
}
