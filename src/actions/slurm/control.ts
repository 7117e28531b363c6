// Who is in control of Slurm, by the heartbeat that all controllers read; and what speaks against a standby taking over.

import {hostNamed, isLeaseStandby, pingedUp, type SlurmHost, slurmView, writersOf} from '../../cluster/slurm.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {SlurmFacts} from '../../core/facts/services.ts';
import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';

export type SlurmNode = SlurmHost & {
  /** Why it was not seen; null: it was. */
  readonly why: Text | null;
};

export type SlurmControl = {
  readonly nodes: readonly SlurmNode[];
  /** Whether the deployed cluster runs under the lease, whatever its configuration would get. */
  readonly isLeased: boolean;
  /** SlurmctldHost in the order of succession, by our names. */
  readonly order: readonly HostName[];
  /** Whom a fresh heartbeat names and whose slurmctld was seen to run; undefined: nobody that could be seen. */
  readonly inControl: HostName | undefined;
  /** All whom a fresh heartbeat of this look names, the newest first: more than one for a moment at a takeover, or two in control. */
  readonly writers: readonly HostName[];
};

export function slurmControl(snapshot: Snapshot, config: ClusterConfig): SlurmControl {
  const view = slurmView({snapshot, config});
  const {inControl} = view;
  return {
    nodes: view.hosts.map((host) => ({...host, why: whyUnseen(host)})),
    isLeased: view.lease !== null,
    order: view.isConfigured ? view.order.map((name) => hostNamed(view.hosts, name)?.host ?? name) : [],
    inControl: inControl !== null && inControl.facts !== null ? inControl.host : undefined,
    writers: writersOf(view),
  };
}

function whyUnseen({reading}: SlurmHost): Text | null {
  if (reading.kind === 'seen') return null;
  return reading.kind === 'lost' ? reading.error.what : t('Slurm is not deployed on this host');
}

/**
 * The one in control by the heartbeat, where nobody who pings it gets an answer: it takes control just now, or it hangs and writes
 * the heartbeat beside the one that is in control. One look cannot tell these apart (docs/decisions/0023).
 */
export function unresponsiveWriter(control: SlurmControl): HostName | undefined {
  return unresponsiveControllers(control).find((host) => host === control.inControl);
}

/**
 * Their slurmctld runs as systemd sees it, and everybody who asked it was told nothing. Beside one that is in control and answers
 * it is one that hangs: while it hands control over it goes on writing the heartbeat and what it knows (docs/decisions/0023).
 */
export function unresponsiveControllers(control: SlurmControl): readonly HostName[] {
  // Standbys under the lease have no slurmctld, and a supervisor stops one that hangs.
  if (control.isLeased) return [];
  return control.nodes
    .filter(
      (node) =>
        node.facts !== null && isRunning(node.facts.slurmctld) && pingedUp({hosts: control.nodes}, node) === false,
    )
    .map(({host}) => host);
}

/** Every unmet condition: answers pings, the same state read there, the same configuration and key, a clock that agrees. */
export function standbyBlockers(host: HostName, control: SlurmControl, snapshot: Snapshot): readonly Finding[] {
  const node = control.nodes.find((each) => each.host === host);
  if (node === undefined || !control.order.includes(host))
    return [blocker(host, 'SlurmTargetUnknown', {names: control.order.join(', ')})];
  if (node.facts === null) return [blocker(host, 'SlurmTargetUnseen', {why: node.why ?? '?'})];
  const {facts} = node;
  const active = control.nodes.find((each) => each.host === control.inControl)?.facts ?? null;
  const skew = Math.abs(seenValue(readingOf(snapshot, 'host', host))?.clockOffsetMs ?? 0);
  const differs = (a: string | null | undefined, b: string | null | undefined): boolean =>
    a != null && b != null && a !== b;
  return [
    ...(control.isLeased ? leaseBlockers(node, facts) : backupBlockers(node, facts, control, snapshot)),
    ...(differs(facts.mungeKeyDigest, active?.mungeKeyDigest) ? [blocker(host, 'SlurmTargetKey')] : []),
    ...(differs(facts.configDigest, active?.configDigest) ? [blocker(host, 'SlurmTargetConfig')] : []),
    ...(skew >= 1000 ? [blocker(host, 'SlurmTargetClock', {ms: Math.round(skew)})] : []),
  ];
}

function blocker<Code extends FindingCode>(where: HostName, code: Code, ...[params = {}]: FindingArgs<Code>): Finding {
  return asFinding({code, level: 'critical', where, service: 'slurm', params});
}

function leaseBlockers(node: SlurmNode, {slurmctld, lease}: SlurmFacts): readonly Finding[] {
  const {host} = node;
  if (!isRunning(slurmctld)) return [blocker(host, 'SlurmTargetStopped', {state: slurmctld.active})];
  if (isLeaseStandby(node)) return [];
  const {role = '?', problem} = lease?.supervisor ?? {};
  const why = problem?.detail ?? (role === 'standby' ? 'munge' : t('the supervisor of slurmctld is {role}', {role}));
  return [blocker(host, 'SlurmTargetNotReady', {why})];
}

function backupBlockers(
  node: SlurmNode,
  facts: SlurmFacts,
  control: SlurmControl,
  snapshot: Snapshot,
): readonly Finding[] {
  const {host} = node;
  const mount = seenValue(readingOf(snapshot, 'glusterfs', host));
  const pinged = pingedUp({hosts: control.nodes}, node) === true;
  return [
    // The first one takes control by being started.
    ...(isRunning(facts.slurmctld) || host === control.order[0]
      ? []
      : [blocker(host, 'SlurmTargetStopped', {state: facts.slurmctld.active})]),
    ...(isRunning(facts.slurmctld) && !pinged ? [blocker(host, 'SlurmTargetSilent')] : []),
    ...(facts.heartbeat === null
      ? [
          blocker(host, 'SlurmTargetState', {
            why: facts.heartbeatError ?? t('no heartbeat file was found in the state directory'),
          }),
        ]
      : []),
    ...(facts.stateLocation !== null && facts.stateLocation.fstype !== 'fuse.glusterfs' && control.nodes.length > 1
      ? [
          blocker(host, 'SlurmTargetState', {
            why: t('the state directory is on {fstype}, not on GlusterFS', {fstype: facts.stateLocation.fstype}),
          }),
        ]
      : []),
    ...(mount?.mountAnswers === false
      ? [blocker(host, 'SlurmTargetState', {why: mount.mountError ?? t('the mount is unresponsive')})]
      : []),
  ];
}
