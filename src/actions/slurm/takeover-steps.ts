// Steps that make a standby the active slurmctld, and then verify that it has the queue and accepts jobs.

import {programText} from '../../assets.ts';
import {hostOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {withConstants} from '../../core/argv.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {pingConfPath} from '../../core/slurm-conf.ts';
import {t} from '../../text/phrases.ts';
import {check, checkOn, shellProgram, step} from '../step.ts';
import {type SlurmControl, unresponsiveControllers, unresponsiveWriter} from './control.ts';
import {supervisorIsActive} from './lease/command.ts';
import {switchoverStep} from './lease/switchover.ts';
import {slurmPaths} from './paths.ts';

export const takeoverStages: readonly Stage[] = [
  {id: 'slurm-count', title: t('record the jobs in the queue'), mode: 'parallel'},
  {id: 'slurm-end', title: t('kill unresponsive slurmctld processes'), mode: 'parallel'},
  {id: 'slurm-yield', title: t('prevent the primary from becoming active again'), mode: 'parallel'},
  {id: 'slurm-takeover', title: t('switch the active slurmctld'), mode: 'parallel'},
  {id: 'slurm-back', title: t('verify the other controllers'), mode: 'parallel'},
  {id: 'slurm-kept', title: t('verify the queue and job submission'), mode: 'rolling'},
];

const jobsFile = '/run/hpcha/slurm-jobs-before';

export function takeoverSteps(to: HostName, control: SlurmControl, config: ClusterConfig): readonly Step[] {
  const {bin, state} = slurmPaths(config);
  const index = control.order.indexOf(to);
  const count = `${bin}squeue --noheader --all --states=all --array --format=%i 2>/dev/null | sort > ${jobsFile}.new && mv ${jobsFile}.new ${jobsFile}; wc -l < ${jobsFile}`;
  const queueSurvives = [
    `${bin}squeue --noheader --all --states=all --array --format=%i | sort > ${jobsFile}.now || exit 1`,
    `gone=$(comm -23 ${jobsFile} ${jobsFile}.now | wc -l)`,
    `id=$(${bin}sbatch --parsable --hold --job-name=hpcha-takeover --output=/dev/null --chdir=/tmp --wrap=true) || exit 1`,
    `${bin}squeue --noheader --jobs=$id --format=%i | grep -q . || { echo "the new job $id is not in the queue"; exit 1; }`,
    `${bin}scancel "$id"; rm -f ${jobsFile} ${jobsFile}.now`,
    'echo "$gone jobs left the queue during the switchover; test job $id was accepted and cancelled"',
  ].join('\n');
  return [
    step({
      stage: 'slurm-count',
      on: to,
      title: t('record the jobs in the queue'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', count, 'hpcha-slurm-count']}},
    }),
    ...(control.isLeased
      ? [switchoverStep('slurm-takeover', control.inControl, to, config)]
      : backupTakeoverSteps(to, control, config)),
    step({
      stage: 'slurm-kept',
      on: to,
      title: t('submit a held job and cancel it'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', queueSurvives, 'hpcha-slurm-kept']}},
      after: [
        control.isLeased ? supervisorIsActive(to) : check('slurm-heartbeat-by', {path: `${state}/heartbeat`, index}),
      ],
      timeoutMs: 60_000,
    }),
  ];
}

/** With Slurm's own backup controllers. */
function backupTakeoverSteps(to: HostName, control: SlurmControl, config: ClusterConfig): readonly Step[] {
  const {bin, state} = slurmPaths(config);
  const index = control.order.indexOf(to);
  const [first] = control.order;
  const yields = control.inControl === first && first !== undefined && to !== first ? [first] : [];
  const others = control.nodes.filter(
    ({host, facts}) => host !== to && isRunning(facts?.slurmctld) && !yields.includes(host),
  );
  return [
    ...unresponsiveControllers(control)
      .filter((host) => host !== control.inControl && host !== to)
      .map((host) => endStep(host, config)),
    ...yields.map((each) => yieldStep(each, to, config)),
    ...(to === control.inControl ? [] : [to === first ? takeBackStep(to, config) : takeStep(to, index, config)]),
    ...yields.filter((host) => host === unresponsiveWriter(control)).map(endMaskedStep),
    ...yields.map((on) =>
      step({
        stage: 'slurm-back',
        on,
        title: t('verify that slurmctld stays stopped'),
        operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
        after: [check('unit-inactive', {unit})],
        timeoutMs: 30_000,
      }),
    ),
    ...others.filter(({host}) => host === control.inControl).map(({host}) => endStuckStep(host, bin)),
    ...others.map(({host}) =>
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

/** It does not hear a request to end: killed, it is started again below and stands by. */
function endStep(on: HostName, config: ClusterConfig): Step {
  return step({
    stage: 'slurm-end',
    on,
    title: t('kill the unresponsive slurmctld'),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'kill', '--signal=KILL', unit],
      unless: {
        argv: shellProgram(
          'slurm/answers',
          `${slurmPaths(config).bin}scontrol`,
          pingConfPath(hostOf(config, on)?.ip_address ?? ''),
        ),
        expect: {kind: 'exit', codes: [0]},
      },
    },
    timeoutMs: 30_000,
  });
}

/**
 * When control is taken from it, slurmctld ends, systemd starts it again, and the first of SlurmctldHost takes control back as
 * soon as it runs (seen in the lab, 22.05.8): the takeover would last five seconds. Masked, it stays away until it is called.
 */
function yieldStep(on: HostName, to: HostName, config: ClusterConfig): Step {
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
 * Asked to give control back, slurmctld sometimes saves its state and then hangs for good: it answers nobody and goes on writing
 * the heartbeat beside its successor (seen in the lab under load, 22.05.8: "backup not completely done relinquishing control").
 * What it had to save is saved by then; a signal that it can wait upon no longer helps. systemd starts it again as a standby.
 */
function endStuckStep(on: HostName, bin: string): Step {
  const answers = programText('slurm/await-ping.sh');
  const end = withConstants(programText('slurm/kill-and-await.sh'), {unit});
  return step({
    stage: 'slurm-back',
    on,
    title: t('kill slurmctld if it hangs while stepping down'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', end, 'hpcha-slurm-end', `${bin}scontrol`, on],
      unless: {
        argv: ['sh', '-c', answers, 'hpcha-slurm-answers', `${bin}scontrol`, on],
        expect: {kind: 'exit', codes: [0]},
      },
    },
    timeoutMs: 120_000,
  });
}

/** The one that was in control and answered nobody need not hear that it should end; masked, it is not started again. */
function endMaskedStep(on: HostName): Step {
  const noProcess = withConstants(programText('slurm/await-end.sh'), {unit});
  return step({
    stage: 'slurm-back',
    on,
    title: t('kill slurmctld if it does not exit'),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'kill', '--signal=KILL', unit],
      unless: {argv: ['sh', '-c', noProcess, 'hpcha-slurm-ended'], expect: {kind: 'exit', codes: [0]}},
    },
    timeoutMs: 60_000,
  });
}

function takeStep(on: HostName, index: number, config: ClusterConfig): Step {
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

/** The first of SlurmctldHost takes control by being started: no takeover is needed, nor would one be obeyed. */
function takeBackStep(on: HostName, config: ClusterConfig): Step {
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

/** 16 bytes, big-endian: time and index (Slurm's heartbeat.c). 0: that index wrote it. */
const heartbeatCommand = '[ "$(od -An -v -tu1 -j15 -N1 "$1" | tr -d " ")" = "$2" ]';
