// Leaving Slurm: all controllers, or one for a while, with the jobs that it runs and its way back.

import {programText} from '../../assets.ts';
import {controllersOf, isComputeNode} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {withConstants} from '../../core/argv.ts';
import type {Finding} from '../../core/finding.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext, Drain, Make} from '../action.ts';
import type {Peer} from '../mariadb/leave.ts';
import {databasePeer} from '../mariadb/leave.ts';
import {check, checkOn, step} from '../step.ts';
import {back, down, others, type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {slurmControl} from './control.ts';
import {supervisorIsReady} from './lease/command.ts';
import {accountingHosts, slurmPaths} from './paths.ts';
import {nodeOperation} from './slurm-work.ts';
import {nextStandby} from './takeover-slurm.ts';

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

// A controller that runs jobs as well: they end before anything else is taken from it, and new ones begin when all of it is back.

export const leaveNodeStage: Stage = {
  id: 'leave-node',
  title: t('drain the node and wait for its jobs'),
  mode: 'rolling',
};

/** Seconds; who has longer jobs drains the node beforehand. */
const jobWaitSeconds = 600;

/** The command that prints the ids of the jobs there. One that fails has not said that there are none. */
const untilNone = withConstants(programText('slurm/await-no-jobs.sh'), {jobWaitSeconds});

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
  const jobs = [`${slurmPaths(config).bin}squeue`, '--noheader', `--nodelist=${nodes}`, states, '--format=%i'] as const;
  return [
    step({
      ...{stage, on, title: t('drain the node')},
      operation: nodeOperation(config, nodes, 'drain', reason),
      undo: nodeOperation(config, nodes, 'resume', ''),
    }),
    step({
      ...{stage, on, title: t('wait for running jobs to finish')},
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', untilNone, 'hpcha-jobs', ...jobs],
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
    back('return-slurm', on, 'slurmd.service', []),
    step({
      ...{stage: 'return-slurm', on, title: t('resume the node')},
      operation: nodeOperation(config, on, 'resume', ''),
      before: [check('slurm-in-control', {bin})],
    }),
  ];
}

function slurmEffects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make): readonly Finding[] {
  const control = slurmControl(snapshot, config);
  const others = control.order.filter(
    (each) => each !== host && isRunning(control.nodes.find((node) => node.host === each)?.facts?.slurmctld),
  );
  const spare = others.length === 1 ? [make('slurm', 'PartNoSpare', 'warning', {service: 'Slurm'})] : [];
  if (control.inControl !== host) return spare;
  const to = nextStandby(control, snapshot, [host]);
  return to === undefined
    ? [make('slurm', 'PartSlurm', 'critical')]
    : [make('slurm', 'PartMovesSlurm', 'info', {to}), ...spare];
}

function leaveSlurm(on: HostName, config: ClusterConfig): readonly Step[] {
  const {bin} = slurmPaths(config);
  const [other] = others(config, 'slurm', on);
  const held = other === undefined ? [] : [checkOn(other, 'slurm-in-control', {bin})];
  const dbd = accountingHosts(config).some(({hostname}) => hostname === on);
  return [
    down('leave-slurm', on, 'slurmctld.service', {before: held, after: held}),
    ...(dbd ? [down('leave-slurm', on, 'slurmdbd.service')] : []),
  ];
}

export function returnSlurm(on: HostName, config: ClusterConfig, peer: Peer, isLeased = false): readonly Step[] {
  const {bin} = slurmPaths(config);
  const dbd = accountingHosts(config).some(({hostname}) => hostname === on);
  // Without its database slurmdbd goes on trying and answers nobody yet.
  const runs = peer.kind === 'nobody' ? [] : [check('slurmdbd-runs', {bin})];
  const controller = back('return-slurm', on, 'slurmctld.service', [
    isLeased ? supervisorIsReady : check('slurmctld-answers', {bin, host: on}),
    check('slurm-in-control', {bin}),
  ]);
  const mounted = check('mounted', {path: config.storage.gluster.mount_point, fstype: 'fuse.glusterfs'});
  return [
    ...(dbd ? [back('return-accounting', on, 'slurmdbd.service', runs)] : []),
    {...controller, before: isLeased ? [] : [mounted]},
  ];
}

export const slurmDrain: Drain = {
  effects: slurmEffects,
  out: {stages: [{id: 'leave-slurm', title: t('stop Slurm on the controller'), mode: 'rolling'}], steps: leaveSlurm},
  back: {
    stages: [
      {id: 'return-accounting', title: t('start accounting on the controller'), mode: 'rolling', group: 'accounting'},
      {id: 'return-slurm', title: t('start Slurm on the controller'), mode: 'rolling', group: 'slurm'},
    ],
    steps: (on, config, snapshot) =>
      returnSlurm(on, config, databasePeer(on, config, snapshot), slurmControl(snapshot, config).isLeased),
  },
};
