// The plan of `takeover-slurm`: a planned switchover of the active slurmctld to a standby
// (docs/services.md#slurm-takeover).

import {controllersOf} from '../../config/order.ts';
import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Plan, PlanResult} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {allOf, t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {
  type SlurmControl,
  slurmControl,
  standbyBlockers,
  unresponsiveControllers,
  unresponsiveWriter,
} from './control.ts';
import {takeoverStages, takeoverSteps} from './takeover-steps.ts';

export {takeoverStages, takeoverSteps} from './takeover-steps.ts'; // FORWARD

/** Without a host: the next in the order of succession that could. */
export type TakeoverInput = {readonly to?: HostName};

export const takeoverNeeds: readonly ProbeId[] = ['reach', 'host', 'glusterfs', 'glusterVolume', 'slurm'];

export function planTakeover(context: ActionContext<TakeoverInput>): PlanResult {
  const {snapshot, config, input} = context;
  const control = slurmControl(snapshot, config);
  const evidence = tableOf(control, snapshot);
  const ends = endsBeside(control);
  const to = input.to ?? (ends.length > 0 ? control.inControl : successorOf(control, snapshot));
  const blockers = [
    ...controlBlockers(control),
    ...(control.isLeased ? [] : splitBrainBlockers(context)),
    ...targetBlockers(to, control, snapshot, ends),
  ];
  if (to === undefined || blockers.length > 0) return {kind: 'refusal', findings: blockers, evidence};
  const steps = takeoverSteps(to, control, config);
  const used = new Set(steps.map(({stage}) => stage));
  const plan: Plan = {
    action: 'takeover-slurm',
    title: titleOf(to, control, ends),
    danger: 'disruptive',
    target: to,
    stages: takeoverStages.filter(({id}) => used.has(id)),
    steps,
    mayLose: t('No stored data. Slurm commands wait or fail for a few seconds; jobs keep running.'),
    notes: notesOf(to, control),
    evidence,
    decidedBy: {
      ...{from: control.inControl ?? 'none', to, order: control.order.join(' '), ends: ends.join(' ')},
      silent: unresponsiveWriter(control) ?? '',
    },
  };
  return {kind: 'plan', plan};
}

/** Beside a writer that answers nobody, whoever wrote the heartbeat as well is in control already; else the next in the succession. */
function successorOf(control: SlurmControl, snapshot: TakeoverContext['snapshot']): HostName | undefined {
  const also = unresponsiveWriter(control) === undefined ? [] : control.writers;
  const inControlToo = also.find(
    (host) => host !== control.inControl && standbyBlockers(host, control, snapshot).length === 0,
  );
  return inControlToo ?? nextStandby(control, snapshot);
}

function notesOf(to: HostName, control: SlurmControl): readonly Finding[] {
  const unresponsive = unresponsiveWriter(control);
  const {inControl, order, writers} = control;
  return [
    ...(unresponsive === undefined ? [] : [writesUnresponsive(unresponsive, writers)]),
    ...(!control.isLeased && inControl !== undefined && inControl === order[0] && to !== inControl
      ? [staysAway(inControl, to)]
      : []),
  ];
}

function titleOf(to: HostName, control: SlurmControl, ends: readonly HostName[]): Text {
  const {inControl} = control;
  const unresponsive = (hosts: Text): Text => t('{hosts} (unresponsive)', {hosts});
  const ended = unresponsive(allOf(ends));
  if (to === inControl) return t('kill slurmctld on {ended} and keep {to} active', {ended, to});
  const from = inControl ?? '?';
  const given = t('switch the active slurmctld from {from} to {to}', {
    from: unresponsiveWriter(control) === undefined ? from : unresponsive(from),
    to,
  });
  return ends.length === 0 ? given : t('kill slurmctld on {ended} and {given}', {ended, given});
}

/** Those who hang beside the one in control. One that is in control itself may just be taking over: it is left alone. */
function endsBeside(control: SlurmControl): readonly HostName[] {
  return unresponsiveControllers(control).filter((host) => host !== control.inControl);
}

export function nextStandby(
  control: SlurmControl,
  snapshot: TakeoverContext['snapshot'],
  except: readonly HostName[] = [],
): HostName | undefined {
  return control.order.find(
    (host) =>
      host !== control.inControl && !except.includes(host) && standbyBlockers(host, control, snapshot).length === 0,
  );
}

type TakeoverContext = ActionContext<TakeoverInput>;

function targetBlockers(
  to: HostName | undefined,
  control: SlurmControl,
  snapshot: TakeoverContext['snapshot'],
  ends: readonly HostName[],
): readonly Finding[] {
  if (to === undefined)
    return control.order
      .filter((host) => host !== control.inControl)
      .flatMap((host) => standbyBlockers(host, control, snapshot));
  if (to === control.inControl && ends.length > 0) return [];
  if (to === control.inControl)
    return [{code: 'SlurmTargetInControl', level: 'critical', where: to, service: 'slurm', params: {}}];
  return standbyBlockers(to, control, snapshot);
}

/** Nobody in control is a failure to look at, not a reason for a takeover: the standbys take over by themselves in time. */
function controlBlockers({inControl, order}: SlurmControl): readonly Finding[] {
  if (order.length < 2)
    return [{code: 'SlurmNoStandby', level: 'critical', where: 'cluster', service: 'slurm', params: {}}];
  return inControl === undefined
    ? [{code: 'SlurmNobodySeenInControl', level: 'critical', where: 'cluster', service: 'slurm', params: {}}]
    : [];
}

/** The state directory must be one and whole before another reads it. */
function splitBrainBlockers({snapshot, config}: TakeoverContext): readonly Finding[] {
  if (controllersOf(config, 'glusterfs').length === 0) return [];
  const split =
    seenValue(snapshot.shared.glusterVolume)?.volume?.bricks.reduce((sum, brick) => sum + (brick.splitBrain ?? 0), 0) ??
    0;
  if (split === 0) return [];
  return [
    {
      code: 'SlurmStateSplit',
      level: 'critical',
      where: 'cluster',
      service: 'slurm',
      params: {count: split},
      remedy: 'heal-gluster',
    },
  ];
}

function tableOf(control: SlurmControl, snapshot: TakeoverContext['snapshot']) {
  return {
    head: [
      '',
      t('controller'),
      t('index'),
      'slurmctld',
      control.isLeased ? t('supervisor') : t('heartbeat'),
      t('blockers'),
    ],
    rows: control.order.map((host, index) => {
      const facts = control.nodes.find((node) => node.host === host)?.facts ?? null;
      const heartbeat = facts?.heartbeat ?? null;
      return [
        host === control.inControl ? '●' : '',
        host,
        String(index),
        facts === null ? t('NOT READ') : facts.slurmctld.active,
        heartbeat === null
          ? (facts?.lease?.supervisor?.role ?? '-')
          : t('index {index}, {seconds} s ago', {index: heartbeat.index, seconds: Math.round(heartbeat.ageSeconds)}),
        host === control.inControl
          ? t('active')
          : standbyBlockers(host, control, snapshot)
              .map(({code}) => code)
              .join(' ') || t('none'),
      ];
    }),
  };
}

/** Said before anybody confirms: where it is just taking control, the takeover is better left until it has. */
function writesUnresponsive(host: HostName, writers: readonly HostName[]): Finding {
  const others = writers.filter((each) => each !== host).join(', ');
  const code = others === '' ? 'SlurmWriterSilent' : 'SlurmWriterSilentBeside';
  return {code, level: 'warning', where: host, service: 'slurm', params: {others}};
}

/** Said before anybody confirms, because one controller less stands by until it is called back. */
function staysAway(first: HostName, to: HostName): Finding {
  return {code: 'SlurmFirstStaysAway', level: 'warning', where: first, service: 'slurm', params: {to}};
}
