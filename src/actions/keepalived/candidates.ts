// The VIP as actions see it: its owners, the controller that would win an election, and the blockers of each candidate.

import type {KeepalivedFacts} from '../../base/core/facts/keepalived.ts';
import {asFinding, type Finding, type FindingStatement} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {EvidenceTable} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {mountFault} from '../../engine/cluster/gluster-mount.ts';
import {vipOwners} from '../../engine/cluster/keepalived.ts';
import {acceptsQueries} from '../../engine/cluster/mariadb.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';

/** Every condition for holding the VIP that this controller does not meet (docs/development/services.md#vip-move). */
export function candidateBlockers(
  controller: ControllerConfig,
  facts: KeepalivedFacts | null,
  unseen: Text | null,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Finding[] {
  const where = controller.hostname;
  const reasons: readonly FindingStatement[] =
    facts === null
      ? [{code: 'VipTargetUnseen', params: {why: unseen ?? '?'}}]
      : [
          ...daemonBlockers(facts),
          ...(controller.services.mariadb ? databaseBlockers(where, snapshot) : []).map(
            (state) => ({code: 'VipTargetDatabase', params: {state}}) as const,
          ),
          ...(controller.services.glusterfs ? mountBlockers(where, snapshot) : []).map(
            (state) => ({code: 'VipTargetMount', params: {state}}) as const,
          ),
          ...hostBlockers(where, snapshot, config),
        ];
  return reasons.map(({code, params}) => asFinding({code, level: 'critical', where, service: 'keepalived', params}));
}

function daemonBlockers(facts: KeepalivedFacts): readonly FindingStatement[] {
  const {unit, vrrpState, maintenance, checks} = facts;
  const failing = Object.entries(checks).flatMap(([name, passes]) => (passes ? [] : [name]));
  const isActive = unit.active === 'active';
  const isInElection = vrrpState === 'BACKUP' || vrrpState === 'MASTER';
  return [
    ...(isActive ? [] : [{code: 'VipTargetDaemon', params: {state: unit.active}} as const]),
    ...(maintenance === null
      ? []
      : [{code: 'VipTargetMaintenance', params: {owner: maintenance.owner, reason: maintenance.reason}} as const]),
    ...(isActive && maintenance === null && !isInElection
      ? [{code: 'VipTargetState', params: {state: vrrpState ?? '?'}} as const]
      : []),
    ...failing.map((name) => ({code: 'VipTargetCheck', params: {name}}) as const),
  ];
}

function databaseBlockers(host: string, snapshot: Snapshot): readonly Text[] {
  const reading = readingOf(snapshot, 'mariadb', host);
  if (reading.kind === 'lost') return [reading.error.what];
  if (reading.kind === 'none') return [];
  const {status, unit, sqlError} = reading.value;
  if (status === null) return [sqlError ?? unit.active];
  return acceptsQueries(status)
    ? []
    : [`${status['wsrep_cluster_status'] ?? '?'}, ${status['wsrep_local_state_comment'] ?? '?'}`];
}

function mountBlockers(host: string, snapshot: Snapshot): readonly Text[] {
  const reading = readingOf(snapshot, 'glusterfs', host);
  if (reading.kind === 'lost') return [reading.error.what];
  if (reading.kind === 'none') return [];
  const fault = mountFault(reading.value);
  switch (fault?.kind) {
    case undefined:
      return [];
    case 'missing':
      return [t('the volume is not mounted')];
    case 'foreign':
      return [t('{fstype} is mounted instead of the volume', {fstype: fault.fstype})];
    case 'hangs':
      return [fault.error];
    case 'refuses-writes':
      return [t('the last successful write was {seconds} s ago', {seconds: fault.seconds})];
  }
}

function hostBlockers(host: string, snapshot: Snapshot, {thresholds}: ClusterConfig): readonly FindingStatement[] {
  const facts = readingValue(readingOf(snapshot, 'host', host));
  if (facts === undefined) return [];
  const skew = Math.abs(facts.clockOffsetMs ?? 0);
  return [
    ...facts.disks.flatMap(({path, usedBytes, sizeBytes, readOnly}): readonly FindingStatement[] => {
      const percent = sizeBytes === 0 ? 0 : Math.round((100 * usedBytes) / sizeBytes);
      if (readOnly) return [{code: 'VipTargetDisk', params: {path, state: t('read-only')}}];
      return percent >= thresholds.disk_critical_percent
        ? [{code: 'VipTargetDisk', params: {path, state: `${percent} %`}}]
        : [];
    }),
    ...(skew >= thresholds.clock_skew_critical_ms
      ? [{code: 'VipTargetClock', params: {ms: Math.round(skew)}} as const]
      : []),
  ];
}

export type VipCandidate = {
  readonly host: HostName;
  readonly priority: number;
  readonly facts: KeepalivedFacts | null;
  /** Why keepalived could not be read, or null if it was read. */
  readonly unseen: Text | null;
  readonly owns: boolean;
  /** It takes part in the election: keepalived runs, is BACKUP and is not in maintenance. */
  readonly isStandby: boolean;
  /** Every condition for holding the VIP that it does not meet. */
  readonly blockers: readonly Finding[];
};

export type VipView = {
  readonly vip: string;
  readonly hosts: readonly HostName[];
  readonly candidates: readonly VipCandidate[];
  readonly owners: readonly VipCandidate[];
};

export function vipView(snapshot: Snapshot, config: ClusterConfig): VipView {
  const controllers = controllersWith(config, 'keepalived');
  const owners = vipOwners({snapshot, config});
  const candidates = controllers.map((controller): VipCandidate => {
    const reading = readingOf(snapshot, 'keepalived', controller.hostname);
    const facts = reading.kind === 'seen' ? reading.value : null;
    const unseen =
      facts !== null
        ? null
        : reading.kind === 'lost'
          ? reading.error.what
          : t('keepalived is not deployed on this host');
    return {
      host: controller.hostname,
      priority: controller.priority,
      facts,
      unseen,
      owns: owners.includes(controller.hostname),
      isStandby:
        facts !== null && facts.unit.active === 'active' && facts.vrrpState === 'BACKUP' && facts.maintenance === null,
      blockers: candidateBlockers(controller, facts, unseen, snapshot, config),
    };
  });
  return {
    vip: config.network.vip,
    hosts: controllers.map(({hostname}) => hostname),
    candidates,
    owners: candidates.filter(({owns}) => owns),
  };
}

/**
 * The controller that takes the VIP when its owner releases it: the standby with the highest priority. The
 * configuration does not allow equal priorities.
 */
export function predictedWinner(candidates: readonly VipCandidate[]): VipCandidate | undefined {
  return [...candidates].filter(({isStandby, owns}) => isStandby && !owns).sort((a, b) => b.priority - a.priority)[0];
}

/** One row per controller, with the codes of its blockers, so that the operator sees why it was not chosen. */
export function vipTable({candidates}: VipView, chosen?: HostName): EvidenceTable {
  return {
    head: ['', t('controller'), t('priority'), 'VRRP', t('holds VIP'), t('blockers')],
    rows: candidates.map(({host, priority, facts, unseen, owns, blockers}) => [
      host === chosen ? '▶' : '',
      host,
      String(priority),
      facts === null
        ? t('NOT READ: {why}', {why: unseen ?? ''})
        : facts.maintenance === null
          ? (facts.vrrpState ?? '?')
          : t('{state} (maintenance)', {state: facts.vrrpState ?? '?'}),
      owns ? t('owner') : '-',
      owns ? '' : blockers.map(({code}) => code).join(' ') || t('none'),
    ]),
  };
}
