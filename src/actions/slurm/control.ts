// Determines which slurmctld is active, and what prevents a standby from becoming active.

import type {SlurmFacts} from '../../base/core/facts/slurm.ts';
import {isSharedFileSystem} from '../../base/core/file-systems.ts';
import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {
  hostNamed,
  isLeaseStandby,
  manualRoleOf,
  pingedUp,
  recentHeartbeatWriters,
  type SlurmHost,
  slurmView,
} from '../../engine/cluster/slurm.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

export type SlurmNode = SlurmHost & {
  /** Why Slurm could not be read on this host, or null if it was read. */
  readonly why: Text | null;
};

export type SlurmControl = {
  readonly nodes: readonly SlurmNode[];
  /** Whether the deployed cluster uses the lease. The configuration may ask for something else. */
  readonly isLeased: boolean;
  /** Whether the deployed cluster has two controllers between which only an operator moves slurmctld. */
  readonly isManual: boolean;
  /** The SlurmctldHost entries in failover order, as the host names of the configuration. */
  readonly order: readonly HostName[];
  /** The active controller, provided that it was read. Undefined if no readable controller is active. */
  readonly inControl: HostName | undefined;
  /**
   * Every controller that a fresh heartbeat names, newest first. There are several briefly during a failover, or if two
   * are active.
   */
  readonly writers: readonly HostName[];
};

export function slurmControl(snapshot: Snapshot, config: ClusterConfig): SlurmControl {
  const view = slurmView({snapshot, config});
  const {inControl} = view;
  return {
    nodes: view.hosts.map((host) => ({...host, why: whyUnseen(host)})),
    isLeased: view.lease !== null,
    isManual: view.isManual,
    order: view.isConfigured ? view.order.map((name) => hostNamed(view.hosts, name)?.host ?? name) : [],
    inControl: inControl !== null && inControl.facts !== null ? inControl.host : undefined,
    writers: recentHeartbeatWriters(view),
  };
}

function whyUnseen({reading}: SlurmHost): Text | null {
  if (reading.kind === 'seen') return null;
  return reading.kind === 'lost' ? reading.error.what : t('Slurm is not deployed on this host');
}

/**
 * The controller that the heartbeat names as active, if it responds to no ping. Either it is taking over right now, or
 * it hangs and writes the heartbeat alongside the real active one. One probe cannot distinguish these
 * (docs/decisions/0023).
 */
export function unresponsiveActive(control: SlurmControl): HostName | undefined {
  return unresponsiveControllers(control).find((host) => host === control.inControl);
}

/**
 * The controllers whose slurmctld runs according to systemd but responds to no ping. If another one is active and
 * responsive, these hang. A slurmctld that hangs while stepping down keeps writing the heartbeat and its state
 * (docs/decisions/0023).
 */
export function unresponsiveControllers(control: SlurmControl): readonly HostName[] {
  // Only Slurm's own backup controllers run a slurmctld on a standby.
  if (control.isLeased || control.isManual) return [];
  return control.nodes
    .filter(
      (node) =>
        node.facts !== null && isRunning(node.facts.slurmctld) && pingedUp({hosts: control.nodes}, node) === false,
    )
    .map(({host}) => host);
}

/**
 * Every reason why this standby cannot become active. It must respond, read the same state, have the same configuration
 * and munge key, and have a synchronized clock.
 */
export function standbyBlockers(host: HostName, control: SlurmControl, snapshot: Snapshot): readonly Finding[] {
  const node = control.nodes.find((each) => each.host === host);
  if (node === undefined || !control.order.includes(host))
    return [blocker(host, 'SlurmTargetUnknown', {names: control.order.join(', ')})];
  if (node.facts === null) return [blocker(host, 'SlurmTargetUnseen', {why: node.why ?? '?'})];
  const {facts} = node;
  const active = control.nodes.find((each) => each.host === control.inControl)?.facts ?? null;
  const clockSkewMs = Math.abs(readingValue(readingOf(snapshot, 'host', host))?.clockOffsetMs ?? 0);
  const differs = (a: string | null | undefined, b: string | null | undefined): boolean =>
    a != null && b != null && a !== b;
  return [
    ...failoverKindBlockers(node, facts, control, snapshot),
    ...(differs(facts.mungeKeyDigest, active?.mungeKeyDigest) ? [blocker(host, 'SlurmTargetKey')] : []),
    ...(differs(facts.configDigest, active?.configDigest) ? [blocker(host, 'SlurmTargetConfig')] : []),
    ...(clockSkewMs >= 1000 ? [blocker(host, 'SlurmTargetClock', {ms: Math.round(clockSkewMs)})] : []),
  ];
}

function blocker<Code extends FindingCode>(where: HostName, code: Code, ...[params = {}]: FindingArgs<Code>): Finding {
  return asFinding({code, level: 'critical', where, service: 'slurm', params});
}

function failoverKindBlockers(
  node: SlurmNode,
  facts: SlurmFacts,
  control: SlurmControl,
  snapshot: Snapshot,
): readonly Finding[] {
  if (control.isLeased) return leaseBlockers(node, facts);
  return control.isManual ? manualBlockers(node, facts) : nativeBackupBlockers(node, facts, control, snapshot);
}

function manualBlockers(node: SlurmNode, {slurmctld, heartbeatError}: SlurmFacts): readonly Finding[] {
  const {host} = node;
  if (!isRunning(slurmctld)) return [blocker(host, 'SlurmTargetStopped', {state: slurmctld.active})];
  if (heartbeatError !== null) return [blocker(host, 'SlurmTargetState', {why: heartbeatError})];
  const role = manualRoleOf(node);
  if (role === 'standby') return [];
  return [blocker(host, 'SlurmTargetNotReady', {why: t('its role is {role}', {role: role ?? '?'})})];
}

function leaseBlockers(node: SlurmNode, {slurmctld, lease}: SlurmFacts): readonly Finding[] {
  const {host} = node;
  if (!isRunning(slurmctld)) return [blocker(host, 'SlurmTargetStopped', {state: slurmctld.active})];
  if (isLeaseStandby(node)) return [];
  const {role = '?', problem} = lease?.supervisor ?? {};
  const why = problem?.detail ?? (role === 'standby' ? 'munge' : t('the supervisor of slurmctld is {role}', {role}));
  return [blocker(host, 'SlurmTargetNotReady', {why})];
}

function nativeBackupBlockers(
  node: SlurmNode,
  facts: SlurmFacts,
  control: SlurmControl,
  snapshot: Snapshot,
): readonly Finding[] {
  const {host} = node;
  const mount = readingValue(readingOf(snapshot, 'glusterfs', host));
  const respondsToPing = pingedUp({hosts: control.nodes}, node) === true;
  const isStarted = isRunning(facts.slurmctld);
  // The primary need not be running, because starting it makes it active.
  const isPrimary = host === control.order[0];
  const needsSharedState = control.nodes.length > 1;
  return [
    ...(isStarted || isPrimary ? [] : [blocker(host, 'SlurmTargetStopped', {state: facts.slurmctld.active})]),
    ...(isStarted && !respondsToPing ? [blocker(host, 'SlurmTargetSilent')] : []),
    ...(facts.heartbeat === null
      ? [
          blocker(host, 'SlurmTargetState', {
            why: facts.heartbeatError ?? t('no heartbeat file was found in the state directory'),
          }),
        ]
      : []),
    ...(needsSharedState && facts.stateLocation !== null && !isSharedFileSystem(facts.stateLocation.fstype)
      ? [
          blocker(host, 'SlurmTargetState', {
            why: t('the state directory is on {fstype}, which is not a shared file system', {
              fstype: facts.stateLocation.fstype,
            }),
          }),
        ]
      : []),
    ...(mount?.mountAnswers === false
      ? [blocker(host, 'SlurmTargetState', {why: mount.mountError ?? t('the mount is unresponsive')})]
      : []),
  ];
}
