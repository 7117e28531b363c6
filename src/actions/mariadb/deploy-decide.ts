// Decides how phase 2 starts Galera. Phase 2 handles only the safe rows of the decision table in
// src/engine/cluster/galera-bootstrap, and refers the operator to `bootstrap-galera` for the others.

import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {type BootstrapCase, bootstrapCaseFromEvidence} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {plainStart} from '../../engine/cluster/galera-bootstrap/decide.ts';
import {
  type GaleraEvidence,
  holdsForeignData,
  isEmptyNode,
  isPrimary,
  isStarting,
  isUp,
  reportedStateUuid,
  stateOf,
} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import {joinBlockers} from '../../engine/cluster/galera-bootstrap/join-blockers.ts';
import {isJoining, outsideReason, rejoinCommand} from '../../engine/cluster/galera-bootstrap/outside-primary.ts';
import {hasSafeToBootstrapFlag} from '../../engine/cluster/galera-bootstrap/position.ts';
import {recoveryCommand} from '../../engine/cluster/galera-bootstrap/recovery-command.ts';
import {splitBrainBlockers} from './split-brain.ts';

/**
 * Row B0 (the lock is held and the evidence is fresh) is the Runner's job: before it acts, it plans again with new
 * evidence and compares the hashes.
 */
export type GaleraDecision =
  /** B1: a Primary component exists. Never bootstrap; start the missing nodes one at a time. */
  | {
      readonly kind: 'join';
      readonly row: 'B1';
      readonly primary: readonly HostName[];
      readonly missing: readonly HostName[];
    }
  /** B7: every node was read, and none has data. */
  | {readonly kind: 'first-bootstrap'; readonly row: 'B7'; readonly on: HostName}
  /** B9: this node stopped last. It has safe_to_bootstrap, and no other node has a higher seqno. */
  | {readonly kind: 'cold-start'; readonly row: 'B9'; readonly on: HostName}
  | {readonly kind: 'refuse'; readonly row: string; readonly findings: readonly Finding[]};

type Seen = Extract<GaleraEvidence, {kind: 'seen'}>;

/** `clusterName` is the configured name. Servers that belong to another cluster are never changed. */
export function decideGalera(evidence: readonly GaleraEvidence[], clusterName: string): GaleraDecision {
  const seen = evidence.filter((each): each is Seen => each.kind === 'seen');
  const primary = seen.filter(({facts}) => isPrimary(facts));
  return (
    refuseSplitBrain(primary) ??
    refuseOtherDatadir(seen) ??
    refuseForeignData(seen, clusterName) ??
    refuseUnreadNodes(evidence) ??
    refuseBootstrapSettings(seen) ??
    (primary.length > 0 ? decideJoin(bootstrapCaseFromEvidence(evidence, clusterName), primary) : undefined) ??
    refuseRunningServers(seen) ??
    refuseDifferentUuids(seen) ??
    decideStart(evidence, clusterName) ??
    refuseUnsafeStart(evidence, seen)
  );
}

/**
 * B2: two Primary components both accept writes. Only the operator may choose
 * (docs/development/services.md#split-brain).
 */
function refuseSplitBrain(primary: readonly Seen[]): GaleraDecision | undefined {
  const findings = splitBrainBlockers(primary);
  return findings.length === 0 ? undefined : refuse('B2', findings);
}

/** A stopped server whose data is elsewhere would look empty, and a state transfer could overwrite that data. */
function refuseOtherDatadir(seen: readonly Seen[]): GaleraDecision | undefined {
  const findings = seen.flatMap(({host, facts}) =>
    facts.otherDatadir === undefined || isPrimary(facts)
      ? []
      : [finding('GaleraDatadirElsewhere', host, {path: facts.otherDatadir})],
  );
  return findings.length === 0 ? undefined : refuse('B6a', findings);
}

/** A server of another cluster, or a standalone one with databases, is never joined to this cluster. */
function refuseForeignData(seen: readonly Seen[], clusterName: string): GaleraDecision | undefined {
  const findings = seen.flatMap(({host, facts}): readonly Finding[] => {
    const name = facts.variables?.['wsrep_cluster_name'] ?? facts.configuredName;
    const hasOtherName = name !== null && name !== clusterName;
    const hasClusterState = reportedStateUuid(facts) !== undefined;
    if (hasOtherName && hasClusterState) {
      return [finding('GaleraOtherCluster', host, {found: name, wanted: clusterName})];
    }
    if (!holdsForeignData(facts)) return [];
    const databases = facts.databases?.join(', ') || t('names unknown');
    return [finding('GaleraForeignData', host, {databases})];
  });
  return findings.length === 0 ? undefined : refuse('B7', findings);
}

/**
 * B5: a node that cannot be read may be running and ahead. Only `bootstrap-galera` lets the operator confirm that it is
 * off.
 */
function refuseUnreadNodes(evidence: readonly GaleraEvidence[]): GaleraDecision | undefined {
  const seen = evidence.filter((each) => each.kind === 'seen');
  const someNodeHasState = seen.some(({facts}) => reportedStateUuid(facts) !== undefined);
  const someNodeIsPrimary = seen.some(({facts}) => isPrimary(facts));
  const needsBootstrap = someNodeHasState && !someNodeIsPrimary;
  const remedy = needsBootstrap ? {remedy: recoveryCommand(evidence)} : {};
  const findings = evidence.flatMap((each) =>
    each.kind === 'unseen' ? [{...finding('GaleraStartUnseen', each.host, {why: each.why}), ...remedy}] : [],
  );
  return findings.length === 0 ? undefined : refuse('B5', findings);
}

/**
 * B6a: leftovers that would turn a normal start into a bootstrap. Steps remove the runtime ones. A setting under /etc
 * may be deliberate, so it is refused.
 */
function refuseBootstrapSettings(seen: readonly Seen[]): GaleraDecision | undefined {
  const findings = seen.flatMap(({host, facts}) =>
    facts.bootstrapLeftovers
      .filter((leftover) => leftover.includes('/etc/'))
      .map((leftover) => finding('GaleraBootstrapLeftover', host, {leftover})),
  );
  return findings.length === 0 ? undefined : refuse('B6a', findings);
}

/** B1, or B3 if a server is still starting or is stuck outside the Primary component. */
function decideJoin(given: BootstrapCase, primary: readonly Seen[]): GaleraDecision {
  const findings = given.seen
    .filter((each) => !primary.includes(each))
    .flatMap((each): readonly Finding[] =>
      isUp(each.facts) ? [whyOutsidePrimary(given, each)] : joinBlockers(each, seqnoOf(each), primary),
    );
  if (findings.length > 0) return refuse('B3', findings);
  const names = primary.map(({host}) => host);
  const missing = given.hosts.filter((host) => !names.includes(host));
  return {kind: 'join', row: 'B1', primary: names, missing};
}

function whyOutsidePrimary(given: BootstrapCase, {host, facts}: Seen): Finding {
  if (facts.status === null || isJoining(facts)) return finding('GaleraStartBusy', host, {state: stateOf(facts)});
  return galeraFinding('GaleraPartitionMinority', host, {status: outsideReason(facts)}, rejoinCommand(given, host));
}

/** B3 and B4: servers run without a Primary component. Stopping them would lose state that is only in their memory. */
function refuseRunningServers(seen: readonly Seen[]): GaleraDecision | undefined {
  const running = seen.filter(({facts}) => isUp(facts));
  if (running.length === 0) return undefined;
  if (running.every(({facts}) => isStarting(facts))) {
    const names = running.map(({host}) => host).join(', ');
    return refuse('B3', [finding('GaleraWaitsForPrimary', 'cluster', {names})]);
  }
  const allRespond = running.every(({facts}) => facts.status !== null);
  const code = allRespond ? 'GaleraStartNonPrimary' : 'GaleraStartBusy';
  return refuse(
    allRespond ? 'B4' : 'B3',
    running.map(({host, facts}) => finding(code, host, {state: stateOf(facts)})),
  );
}

/** B6: the stopped servers have different state UUIDs. A node that joined another would lose its own data. */
function refuseDifferentUuids(seen: readonly Seen[]): GaleraDecision | undefined {
  const stateUuids = new Set(seen.flatMap(({facts}) => reportedStateUuid(facts) ?? []));
  if (stateUuids.size < 2) return undefined;
  const sides = seen.map(({host, facts}) => `${host}: ${shortUuid(reportedStateUuid(facts))}`).join(', ');
  return refuse('B6', [finding('GaleraTwoHistories', 'cluster', {sides})]);
}

/** B7 (first bootstrap) and B9 (cold start). */
function decideStart(evidence: readonly GaleraEvidence[], clusterName: string): GaleraDecision | undefined {
  const start = plainStart(evidence, clusterName);
  if (start === undefined) return undefined;
  return start.row === 'B7'
    ? {kind: 'first-bootstrap', row: 'B7', on: start.on}
    : {kind: 'cold-start', row: 'B9', on: start.on};
}

/**
 * B8 to B13: explains why no node can be started. A start needs exactly one safe_to_bootstrap flag, and no node ahead
 * of the flagged one. Every other case needs evidence that phase 2 cannot collect.
 */
function refuseUnsafeStart(evidence: readonly GaleraEvidence[], seen: readonly Seen[]): GaleraDecision {
  const flagged = seen.filter(hasSafeToBootstrapFlag);
  const [candidate, ...otherFlagged] = flagged;
  if (otherFlagged.length > 0) {
    const hosts = flagged.map(({host}) => host).join(', ');
    return refuse('B8', [finding('GaleraSeveralSafeFlags', 'cluster', {hosts})]);
  }
  if (candidate === undefined)
    return refuse('B10', [finding('GaleraNoSafeNode', 'cluster', {positions: positions(seen)})]);
  const candidateSeqno = seqnoOf(candidate);
  const others = evidence.filter((each) => each !== candidate && !isEmptyNode(each));
  const blockers = others.flatMap((each): readonly Finding[] => {
    const seqno = each.kind === 'seen' ? seqnoOf(each) : -1n;
    if (seqno < 0n) return [finding('GaleraPositionUnknown', each.host, {candidate: candidate.host})];
    if (seqno <= candidateSeqno) return [];
    const params = {candidate: candidate.host, own: String(seqno), candidateAt: String(candidateSeqno)};
    return [finding('GaleraStaleSafeFlag', each.host, params)];
  });
  if (candidateSeqno < 0n) blockers.push(finding('GaleraPositionUnknown', candidate.host, {candidate: candidate.host}));
  return refuse('B9', blockers);
}

function seqnoOf({facts}: Seen): bigint {
  return facts.grastate === null || facts.grastate === 'malformed' ? -1n : facts.grastate.seqno;
}

function positions(seen: readonly Seen[]): string {
  return seen
    .map((each) => `${each.host}: ${shortUuid(reportedStateUuid(each.facts))} seqno ${seqnoOf(each)}`)
    .join(', ');
}

function shortUuid(uuid: string | undefined): Text {
  return uuid === undefined ? t('no state UUID') : uuid.slice(0, 8);
}

function refuse(row: string, findings: readonly Finding[]): GaleraDecision {
  return {kind: 'refuse', row, findings};
}

/** `bootstrap-galera` decides the rows from B4 on, because it can collect the evidence that they need. */
const codesFixedByBootstrap = new Set([
  'GaleraWaitsForPrimary',
  'GaleraStartNonPrimary',
  'GaleraNoSafeNode',
  'GaleraPositionUnknown',
  'GaleraSeveralSafeFlags',
  'GaleraStaleSafeFlag',
  'GaleraStartUnseen',
  'GaleraForeignData',
]);

function finding<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
): Finding {
  return galeraFinding(code, where, params, codesFixedByBootstrap.has(code) ? 'bootstrap-galera' : undefined);
}
