// The plan of `takeover-slurm`: a planned switchover of the active slurmctld to a standby. On two controllers without a
// witness, it also replaces a controller that has failed (docs/development/services.md#slurm-takeover).

import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {allOf, t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ActionContext} from '../action.ts';
import {
  type SlurmControl,
  slurmControl,
  standbyBlockers,
  unresponsiveActive,
  unresponsiveControllers,
} from './control.ts';
import {confirmPoweredOff, unreadControllers} from './manual/takeover.ts';
import {takeoverStages, takeoverSteps} from './takeover-steps.ts';

/** Without `to`, the target is the next eligible standby in failover order. */
export type TakeoverInput = {readonly to?: HostName};

export const takeoverNeeds: readonly ProbeId[] = ['reach', 'host', 'glusterfs', 'glusterVolume', 'slurm'];

export function planTakeover(context: ActionContext<TakeoverInput>): PlanResult {
  const {snapshot, config, input} = context;
  const control = slurmControl(snapshot, config);
  const evidence = controllerTable(control, snapshot);
  const hungHosts = hungStandbys(control);
  const to = input.to ?? (hungHosts.length > 0 ? control.inControl : chooseTarget(control, snapshot));
  const off = control.isManual ? unreadControllers(control).map(({host}) => host) : [];
  const confirmation = control.isManual ? confirmPoweredOff(context, control) : {blockers: [], accepted: []};
  const blockers = [
    ...confirmation.blockers,
    ...controlBlockers(control),
    ...(control.isLeased ? [] : splitBrainBlockers(context)),
    ...targetBlockers(to, control, snapshot, hungHosts),
  ];
  if (to === undefined || blockers.length > 0) return {kind: 'refusal', findings: blockers, evidence};
  const steps = takeoverSteps(to, control, config);
  const usedStages = new Set(steps.map(({stage}) => stage));
  const plan: Plan = {
    action: 'takeover-slurm',
    title: titleOf(to, control, hungHosts),
    danger: 'disruptive',
    target: to,
    stages: takeoverStages.filter(({id}) => usedStages.has(id)),
    steps,
    mayLose:
      control.inControl === undefined
        ? t('The jobs that the old slurmctld accepted in its last 5 s. Running jobs continue.')
        : t('No stored data. Slurm commands wait or fail for a few seconds; jobs keep running.'),
    notes: [...confirmation.accepted, ...takeoverNotes(to, control)],
    ...(off.length > 0 && {without: off}),
    evidence,
    decidedBy: {
      ...{from: control.inControl ?? 'none', to, order: control.order.join(' '), ends: hungHosts.join(' ')},
      silent: unresponsiveActive(control) ?? '',
      ...(off.length > 0 && {attested: off.join(' ')}),
    },
  };
  return {kind: 'plan', plan};
}

/**
 * If the active controller is unresponsive, another one that also wrote the heartbeat is already active, and is
 * preferred. Otherwise the target is the next eligible standby.
 */
function chooseTarget(control: SlurmControl, snapshot: TakeoverContext['snapshot']): HostName | undefined {
  const heartbeatWriters = unresponsiveActive(control) === undefined ? [] : control.writers;
  const alsoActive = heartbeatWriters.find(
    (host) => host !== control.inControl && standbyBlockers(host, control, snapshot).length === 0,
  );
  return alsoActive ?? nextStandby(control, snapshot);
}

function takeoverNotes(to: HostName, control: SlurmControl): readonly Finding[] {
  const unresponsive = unresponsiveActive(control);
  const {inControl, order, writers} = control;
  const primaryIsActive = inControl !== undefined && inControl === order[0];
  const masksPrimary = !control.isLeased && !control.isManual && primaryIsActive && to !== inControl;
  return [
    ...(unresponsive === undefined ? [] : [unresponsiveActiveNote(unresponsive, writers)]),
    ...(masksPrimary ? [primaryStaysMaskedNote(inControl, to)] : []),
  ];
}

function titleOf(to: HostName, control: SlurmControl, hungHosts: readonly HostName[]): Text {
  const {inControl} = control;
  const unresponsive = (hosts: Text): Text => t('{hosts} (unresponsive)', {hosts});
  const ended = unresponsive(allOf(hungHosts));
  if (to === inControl) return t('kill slurmctld on {ended} and keep {to} active', {ended, to});
  const from = inControl ?? control.order.find((host) => host !== to) ?? '?';
  const given = t('switch the active slurmctld from {from} to {to}', {
    from: unresponsiveActive(control) === undefined ? from : unresponsive(from),
    to,
  });
  return hungHosts.length === 0 ? given : t('kill slurmctld on {ended} and {given}', {ended, given});
}

/**
 * The unresponsive controllers other than the active one. An unresponsive active one may be taking over, so it is not
 * included.
 */
function hungStandbys(control: SlurmControl): readonly HostName[] {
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
  hungHosts: readonly HostName[],
): readonly Finding[] {
  if (to === undefined)
    return control.order
      .filter((host) => host !== control.inControl)
      .flatMap((host) => standbyBlockers(host, control, snapshot));
  if (to === control.inControl && hungHosts.length > 0) return [];
  if (to === control.inControl)
    return [{code: 'SlurmTargetInControl', level: 'critical', where: to, service: 'slurm', params: {}}];
  return standbyBlockers(to, control, snapshot);
}

/**
 * Where a standby takes over automatically, a cluster without an active controller has a failure to investigate, and is
 * not a case for a switchover.
 */
function controlBlockers({inControl, order, isManual}: SlurmControl): readonly Finding[] {
  if (order.length < 2)
    return [{code: 'SlurmNoStandby', level: 'critical', where: 'cluster', service: 'slurm', params: {}}];
  return inControl === undefined && !isManual
    ? [{code: 'SlurmNobodySeenInControl', level: 'critical', where: 'cluster', service: 'slurm', params: {}}]
    : [];
}

/** The state directory must be free of split brain before another controller reads it. */
function splitBrainBlockers({snapshot, config}: TakeoverContext): readonly Finding[] {
  if (controllersWith(config, 'glusterfs').length === 0) return [];
  const split =
    readingValue(snapshot.shared.glusterVolume)?.volume?.bricks.reduce(
      (sum, brick) => sum + (brick.splitBrain ?? 0),
      0,
    ) ?? 0;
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

function controllerTable(control: SlurmControl, snapshot: TakeoverContext['snapshot']) {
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

/**
 * Shown before the confirmation: if that controller is taking over right now, the switchover should wait until it is
 * done.
 */
function unresponsiveActiveNote(host: HostName, writers: readonly HostName[]): Finding {
  const others = writers.filter((each) => each !== host).join(', ');
  const code = others === '' ? 'SlurmWriterSilent' : 'SlurmWriterSilentBeside';
  return {code, level: 'warning', where: host, service: 'slurm', params: {others}};
}

/** Shown before the confirmation, because the cluster has one standby fewer until the operator fails back. */
function primaryStaysMaskedNote(first: HostName, to: HostName): Finding {
  return {code: 'SlurmFirstStaysAway', level: 'warning', where: first, service: 'slurm', params: {to}};
}
