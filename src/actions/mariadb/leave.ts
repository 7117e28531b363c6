// Takes one controller out of Galera for maintenance, predicts the effect of that, and lets it rejoin.

import type {Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import {errorOnReachableHost, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {type GaleraEvidence, galeraEvidence, isPrimary, isUp} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import {acceptsQueries, componentTolerance, galeraSize, isArbitrator} from '../../engine/cluster/mariadb.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {criticalFinding} from '../common-findings.ts';
import type {Drain, DrainKind, MakeFinding} from '../drain.ts';
import {check, checkOn, step} from '../step.ts';
import {stopAndMaskUnitStep, unmaskAndStartUnitStep} from '../unit-steps.ts';
import {haveCaughtUp, shutdownMayHang, stalledAmong} from './server.ts';
import {splitBrainBlockers} from './split-brain.ts';
import {keepStoppedSteps} from './stop.ts';
import {joinerLimits, serverStopTimeoutMs} from './timeouts.ts';

/**
 * Assumes a sudden failure: the remaining members must be a majority of the current component
 * (docs/development/services.md#fault-tolerance). An unresponsive database counts as a member, unless the responsive
 * ones already account for the component's size.
 */
function databaseEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: MakeFinding,
): readonly Finding[] {
  const evidence = galeraEvidence(snapshot, config);
  const splitBrain = splitBrainBlockers(evidence);
  if (splitBrain.length > 0) return splitBrain;
  const primary = evidence.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each] : []));
  const own = evidence.find((each) => each.host === host);
  // An arbitrator has a vote but cannot be queried.
  const isUnresponsive = own?.kind !== 'seen' || (isUp(own.facts) && own.facts.status === null);
  const isPrimaryMember = primary.some((each) => each.host === host);
  if (!isUnresponsive && !isPrimaryMember) return [];
  const [first] = primary;
  if (first === undefined) return [make('mariadb', 'PartServiceUnknown', 'critical', {service: 'MariaDB'})];
  const size = Number(first.facts.status?.['wsrep_cluster_size'] ?? '0');
  const allMembersResponded = primary.length >= size;
  if (isUnresponsive && allMembersResponded) return [];
  const remaining = size - 1;
  const majority = majorityOf(size);
  if (remaining < majority) return [make('mariadb', 'PartDatabase', 'critical', {left: remaining, size})];
  const others = primary.filter((each) => each.host !== host);
  const stalled = stalledAmong(
    others.map((each) => each.host),
    snapshot,
  );
  if (stalled.length > 0) return stalled;
  const serving = others.filter((each) => acceptsQueries(each.facts.status ?? {})).length;
  const faultTolerance = componentTolerance(remaining, serving);
  if (faultTolerance < 0) return [make('mariadb', 'PartLastServer', 'critical')];
  return faultTolerance === 0 ? [make('mariadb', 'PartNoSpare', 'warning', {service: 'MariaDB'})] : [];
}

/** The cluster survives the failure of a stalled server, so only its clean shutdown is refused. */
function ownStallEffects(snapshot: Snapshot, host: HostName, drain: DrainKind): readonly Finding[] {
  const level = drain === 'orderly' ? 'critical' : 'warning';
  return shutdownMayHang([host], snapshot).map((finding) => ({...finding, level}));
}

/**
 * A graceful leave shrinks the component, which stays Primary. Every other node must be Synced unless it is known to be
 * stopped. A stopped node, for example one in maintenance, has already left the component.
 */
function leaveDatabase(on: HostName, config: ClusterConfig, snapshot: Snapshot): Step {
  const evidence = galeraEvidence(snapshot, config);
  const isStopped = (each: GaleraEvidence) => each.kind === 'bare' || (each.kind === 'seen' && !isUp(each.facts));
  const otherRunning = evidence.filter((each) => each.host !== on && !isStopped(each)).map(({host}) => host);
  const members = evidence.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each] : []));
  const size = Number(members[0]?.facts.status?.['wsrep_cluster_size'] ?? galeraSize(config));
  const isMember = members.some(({host}) => host === on);
  const remaining = isMember ? size - 1 : size;
  return stopAndMaskUnitStep('leave-mariadb', on, 'mariadb.service', {
    before: [
      ...otherRunning.map((host) => checkOn(host, 'galera-synced')),
      ...(isMember ? haveCaughtUp(otherRunning, on) : []),
    ],
    after: otherRunning.slice(0, 1).map((host) => checkOn(host, 'galera-size', {size: remaining})),
    timeoutMs: serverStopTimeoutMs,
  });
}

/** The node that a returning database would join. `alone` means that there is no other database node. */
export type DatabasePeer =
  | {readonly kind: 'alone'}
  | {readonly kind: 'member'; readonly host: HostName}
  | {readonly kind: 'cannot-join'; readonly reason: Finding};

export function databasePeer(on: HostName, config: ClusterConfig, snapshot: Snapshot): DatabasePeer {
  const evidence = galeraEvidence(snapshot, config);
  // The server could join either side, and an SST from the wrong one would overwrite its data.
  if (splitBrainBlockers(evidence).length > 0) return cannotJoin(on, 'ReturnDuringSplitBrain', 'resolve-split-brain');
  const others = evidence.filter(({host}) => host !== on);
  const member = others.find((each) => each.kind === 'seen' && isPrimary(each.facts));
  if (member !== undefined) return {kind: 'member', host: member.host};
  for (const {host} of others) {
    const error = errorOnReachableHost(snapshot, 'mariadb', host);
    if (error !== undefined)
      return {kind: 'cannot-join', reason: criticalFinding('ControllerUnseen', {why: error.what}, host)};
  }
  return others.length === 0 ? {kind: 'alone'} : cannotJoin(on, 'ReturnNoPrimary', 'bootstrap-galera');
}

function cannotJoin(on: HostName, code: 'ReturnDuringSplitBrain' | 'ReturnNoPrimary', remedy: string): DatabasePeer {
  return {kind: 'cannot-join', reason: {...galeraFinding(code, on, {}, remedy), level: 'warning'}};
}

export function returnDatabase(on: HostName, peer: DatabasePeer): Step {
  const unit = 'mariadb.service';
  // Without a component to join, a start would fail. The recovery of Galera starts this node later.
  if (peer.kind === 'cannot-join') {
    const operation = {kind: 'unit', unit, masked: false} as const;
    return step({stage: 'return-mariadb', on, title: t('unmask mariadb'), operation});
  }
  const sameClusterChecks = peer.kind === 'member' ? [check('galera-same-cluster', {as: peer.host})] : [];
  return {
    ...unmaskAndStartUnitStep('return-mariadb', on, unit, [check('galera-synced'), ...sameClusterChecks]),
    ...joinerLimits,
  };
}

/** Says why a returning server stays stopped. */
function returnNotes(where: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Finding[] {
  const peer = databasePeer(where, config, snapshot);
  return peer.kind === 'cannot-join' ? [peer.reason] : [];
}

export const mariadbDrain: Drain = {
  effects: (snapshot, config, host, make, drain) => [
    ...ownStallEffects(snapshot, host, drain),
    ...databaseEffects(snapshot, config, host, make),
  ],
  hasVote: isArbitrator,
  leave: {
    stages: [{id: 'leave-mariadb', title: t('leave the Galera cluster'), mode: 'rolling'}],
    steps: (on, config, snapshot) => [
      leaveDatabase(on, config, snapshot),
      ...galeraEvidence(snapshot, config).flatMap((each) =>
        each.host === on ? keepStoppedSteps('leave-mariadb', each) : [],
      ),
    ],
  },
  rejoin: {
    stages: [{id: 'return-mariadb', title: t('rejoin the Galera cluster'), mode: 'rolling', group: 'mariadb'}],
    steps: (on, config, snapshot) => [returnDatabase(on, databasePeer(on, config, snapshot))],
    notes: returnNotes,
  },
};
