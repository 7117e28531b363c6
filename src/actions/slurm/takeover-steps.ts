// Steps that make a standby the active slurmctld, and then verify that it has the queue and accepts jobs.

import {programText} from '../../assets.ts';
import {withConstants} from '../../base/core/argv.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero} from '../command-operations.ts';
import {check, checkOn, step} from '../step.ts';
import {type SlurmControl, unresponsiveActive, unresponsiveControllers} from './control.ts';
import {supervisorIsActive} from './lease/command.ts';
import {switchoverStep} from './lease/switchover.ts';
import {manualTakeoverSteps, releaseStage, restartStage} from './manual/takeover.ts';
import {slurmPaths} from './paths.ts';
import {queueSteps} from './queue-steps.ts';

export const takeoverStages: readonly Stage[] = [
  {id: 'slurm-count', title: t('record the jobs in the queue'), mode: 'parallel'},
  {id: 'slurm-end', title: t('kill unresponsive slurmctld processes'), mode: 'parallel'},
  {id: 'slurm-yield', title: t('prevent the primary from becoming active again'), mode: 'parallel'},
  releaseStage,
  {id: 'slurm-takeover', title: t('switch the active slurmctld'), mode: 'parallel'},
  restartStage,
  {id: 'slurm-back', title: t('verify the other controllers'), mode: 'parallel'},
  {id: 'slurm-kept', title: t('verify the queue and job submission'), mode: 'rolling'},
];

const jobsFile = '/run/hpcha/slurm-jobs-before';

export function takeoverSteps(to: HostName, control: SlurmControl, config: ClusterConfig): readonly Step[] {
  const {state} = slurmPaths(config);
  const index = control.order.indexOf(to);
  const {record, findRecorded, submit} = queueSteps(config, to, jobsFile);
  // After a failure, no slurmctld can list the jobs.
  const hasQueue = control.inControl !== undefined;
  return [
    ...(hasQueue ? [step({...record, stage: 'slurm-count'})] : []),
    ...moveSteps(to, control, config),
    ...(hasQueue ? [step({...findRecorded, stage: 'slurm-kept', timeoutMs: 60_000})] : []),
    step({
      ...submit,
      stage: 'slurm-kept',
      after: [
        control.isLeased ? supervisorIsActive(to) : check('slurm-heartbeat-by', {path: `${state}/heartbeat`, index}),
      ],
      timeoutMs: 60_000,
    }),
  ];
}

function moveSteps(to: HostName, control: SlurmControl, config: ClusterConfig): readonly Step[] {
  if (control.isLeased) return [switchoverStep('slurm-takeover', control.inControl, to, config)];
  return control.isManual ? manualTakeoverSteps(to, control, config) : nativeTakeoverSteps(to, control, config);
}

/** The switchover with Slurm's own backup controllers, on a cluster that others built. */
function nativeTakeoverSteps(to: HostName, control: SlurmControl, config: ClusterConfig): readonly Step[] {
  const {bin, state} = slurmPaths(config);
  const index = control.order.indexOf(to);
  const [primary] = control.order;
  const primaryIsActive = primary !== undefined && control.inControl === primary;
  const maskedHosts = primaryIsActive && to !== primary ? [primary] : [];
  const standbys = control.nodes.filter(
    ({host, facts}) => host !== to && isRunning(facts?.slurmctld) && !maskedHosts.includes(host),
  );
  return [
    ...unresponsiveControllers(control)
      .filter((host) => host !== control.inControl && host !== to)
      .map(killUnresponsiveStep),
    ...maskedHosts.map((each) => maskPrimaryStep(each, to, config)),
    ...(to === control.inControl
      ? []
      : [to === primary ? failbackStep(to, config) : scontrolTakeoverStep(to, index, config)]),
    ...maskedHosts.filter((host) => host === unresponsiveActive(control)).map(killMaskedPrimaryStep),
    ...maskedHosts.map((on) =>
      step({
        stage: 'slurm-back',
        on,
        title: t('verify that slurmctld stays stopped'),
        operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
        after: [check('unit-inactive', {unit})],
        timeoutMs: 30_000,
      }),
    ),
    ...standbys.filter(({host}) => host === control.inControl).map(({host}) => killIfStuckStep(host, bin)),
    ...standbys.map(({host}) =>
      step({
        stage: 'slurm-back',
        on: host,
        title: t('keep slurmctld running as a standby'),
        operation: {kind: 'unit', unit: 'slurmctld.service', state: 'started'},
        after: [
          check('slurmctld-answers', {bin, host}),
          checkOn(to, 'slurm-heartbeat-by', {path: `${state}/heartbeat`, index}),
        ],
        timeoutMs: 60_000,
      }),
    ),
  ];
}

const unit = 'slurmctld.service';

/**
 * A hung slurmctld ignores a request to stop, so it is killed, unless it listens on port 6817 (1AA1) again. A later step
 * starts it again as a standby.
 */
function killUnresponsiveStep(on: HostName): Step {
  return step({
    stage: 'slurm-end',
    on,
    title: t('kill the unresponsive slurmctld'),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'kill', '--signal=KILL', unit],
      unless: exitsZero(['grep', '-qs', ':1AA1 0*:0000 0A ', '/proc/net/tcp', '/proc/net/tcp6']),
    },
    timeoutMs: 30_000,
  });
}

/**
 * After a takeover, the primary's slurmctld exits and systemd restarts it. The first SlurmctldHost becomes active as
 * soon as it runs, so the switchover would last five seconds (observed in the lab with 22.05.8). The mask keeps it
 * stopped until the operator fails back.
 */
function maskPrimaryStep(on: HostName, to: HostName, config: ClusterConfig): Step {
  const {bin, state} = slurmPaths(config);
  return step({
    stage: 'slurm-yield',
    on,
    title: t('mask slurmctld until failback'),
    operation: {kind: 'unit', unit, masked: 'runtime'},
    undo: {kind: 'unit', unit, masked: false, state: 'started'},
    undoAfter: [
      check('slurm-heartbeat-by', {path: `${state}/heartbeat`, index: 0}),
      checkOn(to, 'slurmctld-answers', {bin, host: to}),
    ],
    timeoutMs: 90_000,
  });
}

/**
 * When asked to step down, slurmctld sometimes saves its state and then hangs permanently. It stops responding but
 * keeps writing the heartbeat alongside its successor (observed in the lab under load with 22.05.8: "backup not
 * completely done relinquishing control"). Its state is saved by then, and only SIGKILL stops it. systemd restarts it
 * as a standby.
 */
function killIfStuckStep(on: HostName, bin: string): Step {
  const awaitPing = programText('slurm/await-ping.sh');
  const killAndAwait = withConstants(programText('slurm/kill-and-await.sh'), {unit});
  return step({
    stage: 'slurm-back',
    on,
    title: t('kill slurmctld if it hangs while stepping down'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', killAndAwait, 'hpcha-slurm-end', `${bin}scontrol`, on],
      unless: {
        argv: ['sh', '-c', awaitPing, 'hpcha-slurm-answers', `${bin}scontrol`, on],
        expect: {kind: 'exit', codes: [0]},
      },
    },
    timeoutMs: 120_000,
  });
}

/** An unresponsive primary may never receive the request to exit. It is masked, so systemd does not restart it. */
function killMaskedPrimaryStep(on: HostName): Step {
  const awaitExit = withConstants(programText('slurm/await-end.sh'), {unit});
  return step({
    stage: 'slurm-back',
    on,
    title: t('kill slurmctld if it does not exit'),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'kill', '--signal=KILL', unit],
      unless: {argv: ['sh', '-c', awaitExit, 'hpcha-slurm-ended'], expect: {kind: 'exit', codes: [0]}},
    },
    timeoutMs: 60_000,
  });
}

function scontrolTakeoverStep(on: HostName, index: number, config: ClusterConfig): Step {
  const {bin, state} = slurmPaths(config);
  return step({
    stage: 'slurm-takeover',
    on,
    title: t('become the active controller'),
    operation: {
      kind: 'exec',
      argv: [`${bin}scontrol`, 'takeover', String(index)],
      unless: {
        argv: ['sh', '-c', heartbeatCommand, 'hpcha-heartbeat', `${state}/heartbeat`, String(index)],
        expect: {kind: 'exit', codes: [0]},
      },
    },
    before: [check('slurmctld-answers', {bin, host: on})],
    after: [check('slurm-heartbeat-by', {path: `${state}/heartbeat`, index}), check('slurm-in-control', {bin})],
    timeoutMs: 90_000,
  });
}

/** The first SlurmctldHost becomes active just by starting. `scontrol takeover` is neither needed nor obeyed for it. */
function failbackStep(on: HostName, config: ClusterConfig): Step {
  const {bin, state} = slurmPaths(config);
  return step({
    stage: 'slurm-takeover',
    on,
    title: t('start the primary slurmctld (failback)'),
    operation: {kind: 'unit', unit, state: 'started', masked: false},
    after: [check('slurm-heartbeat-by', {path: `${state}/heartbeat`, index: 0}), check('slurm-in-control', {bin})],
    timeoutMs: 90_000,
  });
}

/**
 * Succeeds if the controller with index $2 wrote the heartbeat file $1. The file has 16 bytes: the time and the index,
 * both big-endian (Slurm's heartbeat.c).
 */
const heartbeatCommand = '[ "$(od -An -v -tu1 -j15 -N1 "$1" | tr -d " ")" = "$2" ]';
