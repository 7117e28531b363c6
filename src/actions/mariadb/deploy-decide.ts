// What phase 2 takes of the decision in src/cluster/galera-bootstrap, and why it leaves the rest to bootstrap-galera. Pure.

import {plainStart} from '../../cluster/galera-bootstrap/decide.ts';
import {
  claimsLastOut,
  type GaleraEvidence,
  historyOf,
  holdsForeignData,
  isFresh,
  isPrimary,
  isStarting,
  isUp,
  joinBlockers,
  primarySides,
  stateOf,
} from '../../cluster/galera-bootstrap/evidence.ts';
import {recoveryCommand} from '../../cluster/galera-bootstrap/recovery-command.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';

/** B0 (lock held, evidence fresh) is the Runner's: it plans again with new evidence and compares hashes before it acts. */
export type GaleraDecision =
  /** B1: a Primary component exists. Never bootstrap; start what is missing, one by one. */
  | {
      readonly kind: 'join';
      readonly row: 'B1';
      readonly primary: readonly HostName[];
      readonly missing: readonly HostName[];
    }
  /** B7: nobody has data, everybody was seen. */
  | {readonly kind: 'first-bootstrap'; readonly row: 'B7'; readonly on: HostName}
  /** B9: the last node out, proven by its flag and by everybody else's position. */
  | {readonly kind: 'cold-start'; readonly row: 'B9'; readonly on: HostName}
  | {readonly kind: 'refuse'; readonly row: string; readonly findings: readonly Finding[]};

type Seen = Extract<GaleraEvidence, {kind: 'seen'}>;

/** `clusterName` is the configured one; servers that belong to another cluster are never touched. */
export function decideGalera(evidence: readonly GaleraEvidence[], clusterName: string): GaleraDecision {
  const seen = evidence.filter((each): each is Seen => each.kind === 'seen');
  const primary = seen.filter(({facts}) => isPrimary(facts));
  return (
    splitBrain(primary) ??
    foreign(seen, clusterName) ??
    unseen(evidence) ??
    leftovers(seen) ??
    (primary.length > 0 ? join(evidence, seen, primary) : undefined) ??
    stillRunning(seen) ??
    twoHistories(seen) ??
    started(evidence, clusterName) ??
    whyNoLastOut(evidence, seen)
  );
}

/** B2: two clusters that both serve writes. Never decided by a program (docs/services.md#split-brain). */
function splitBrain(primary: readonly Seen[]): GaleraDecision | undefined {
  if (primarySides(primary).length < 2) return undefined;
  const sides = primary.map(({host, facts}) => `${host}: ${shortUuid(historyOf(facts))}`).join(', ');
  return refuse('B2', [finding('GaleraStartSplitBrain', 'cluster', {sides})]);
}

/** A server of another cluster, or with databases of its own, is never made part of this one. */
function foreign(seen: readonly Seen[], clusterName: string): GaleraDecision | undefined {
  const findings = seen.flatMap(({host, facts}): readonly Finding[] => {
    const name = facts.variables?.['wsrep_cluster_name'] ?? facts.configuredName;
    if (name !== null && name !== clusterName && historyOf(facts) !== undefined) {
      return [finding('GaleraOtherCluster', host, {found: name, wanted: clusterName})];
    }
    if (!holdsForeignData(facts)) return [];
    const databases = facts.databases?.join(', ') || t('names unknown');
    return [finding('GaleraForeignData', host, {databases})];
  });
  return findings.length === 0 ? undefined : refuse('B7', findings);
}

/** B5: whoever cannot be seen may be alive and ahead. Attesting that a machine is off belongs to bootstrap-galera. */
function unseen(evidence: readonly GaleraEvidence[]): GaleraDecision | undefined {
  const seen = evidence.filter((each) => each.kind === 'seen');
  const needsBootstrap =
    seen.some(({facts}) => historyOf(facts) !== undefined) && !seen.some(({facts}) => isPrimary(facts));
  const remedy = needsBootstrap ? {remedy: recoveryCommand(evidence)} : {};
  const findings = evidence.flatMap((each) =>
    each.kind === 'unseen' ? [{...finding('GaleraStartUnseen', each.host, {why: each.why}), ...remedy}] : [],
  );
  return findings.length === 0 ? undefined : refuse('B5', findings);
}

/** B6a: what would turn an ordinary start into a bootstrap. The runtime ones are cleared by steps; files are somebody's intent. */
function leftovers(seen: readonly Seen[]): GaleraDecision | undefined {
  const findings = seen.flatMap(({host, facts}) =>
    facts.bootstrapLeftovers
      .filter((leftover) => leftover.includes('/etc/'))
      .map((leftover) => finding('GaleraBootstrapLeftover', host, {leftover})),
  );
  return findings.length === 0 ? undefined : refuse('B6a', findings);
}

/** B1, with B3 for servers that are on their way or stuck outside of the component. */
function join(evidence: readonly GaleraEvidence[], seen: readonly Seen[], primary: readonly Seen[]): GaleraDecision {
  const findings = seen
    .filter((each) => !primary.includes(each))
    .flatMap((each): readonly Finding[] =>
      isUp(each.facts)
        ? [finding('GaleraStartBusy', each.host, {state: stateOf(each.facts)})]
        : joinBlockers(each, seqnoOf(each), primary),
    );
  if (findings.length > 0) return refuse('B3', findings);
  const names = primary.map(({host}) => host);
  const missing = evidence.map(({host}) => host).filter((host) => !names.includes(host));
  return {kind: 'join', row: 'B1', primary: names, missing};
}

/** B3 and B4: no Primary, but servers run. Stopping them would lose what only their memory knows. */
function stillRunning(seen: readonly Seen[]): GaleraDecision | undefined {
  const running = seen.filter(({facts}) => isUp(facts));
  if (running.length === 0) return undefined;
  if (running.every(({facts}) => isStarting(facts))) {
    const names = running.map(({host}) => host).join(', ');
    return refuse('B3', [finding('GaleraWaitsForPrimary', 'cluster', {names})]);
  }
  const answering = running.every(({facts}) => facts.status !== null);
  const code = answering ? 'GaleraStartNonPrimary' : 'GaleraStartBusy';
  return refuse(
    answering ? 'B4' : 'B3',
    running.map(({host, facts}) => finding(code, host, {state: stateOf(facts)})),
  );
}

/** B6: stopped servers of different histories; whoever joins would lose the own one. */
function twoHistories(seen: readonly Seen[]): GaleraDecision | undefined {
  const histories = new Set(seen.flatMap(({facts}) => historyOf(facts) ?? []));
  if (histories.size < 2) return undefined;
  const sides = seen.map(({host, facts}) => `${host}: ${shortUuid(historyOf(facts))}`).join(', ');
  return refuse('B6', [finding('GaleraTwoHistories', 'cluster', {sides})]);
}

/** B7 and B9. */
function started(evidence: readonly GaleraEvidence[], clusterName: string): GaleraDecision | undefined {
  const start = plainStart(evidence, clusterName);
  if (start === undefined) return undefined;
  return start.row === 'B7'
    ? {kind: 'first-bootstrap', row: 'B7', on: start.on}
    : {kind: 'cold-start', row: 'B9', on: start.on};
}

/** B8 to B13: exactly one flag, and nobody may be ahead of it; every other case needs evidence that this plan cannot collect. */
function whyNoLastOut(evidence: readonly GaleraEvidence[], seen: readonly Seen[]): GaleraDecision {
  const flagged = seen.filter(claimsLastOut);
  const [candidate, ...more] = flagged;
  if (more.length > 0) {
    const hosts = flagged.map(({host}) => host).join(', ');
    return refuse('B8', [finding('GaleraSeveralSafeFlags', 'cluster', {hosts})]);
  }
  if (candidate === undefined)
    return refuse('B10', [finding('GaleraNoSafeNode', 'cluster', {positions: positions(seen)})]);
  const reached = seqnoOf(candidate);
  const others = evidence.filter((each) => each !== candidate && !isFresh(each));
  const blockers = others.flatMap((each): readonly Finding[] => {
    const own = each.kind === 'seen' ? seqnoOf(each) : -1n;
    if (own < 0n) return [finding('GaleraPositionUnknown', each.host, {candidate: candidate.host})];
    if (own <= reached) return [];
    const params = {candidate: candidate.host, own: String(own), candidateAt: String(reached)};
    return [finding('GaleraStaleSafeFlag', each.host, params)];
  });
  if (reached < 0n) blockers.push(finding('GaleraPositionUnknown', candidate.host, {candidate: candidate.host}));
  return refuse('B9', blockers);
}

function seqnoOf({facts}: Seen): bigint {
  return facts.grastate === null || facts.grastate === 'malformed' ? -1n : facts.grastate.seqno;
}

function positions(seen: readonly Seen[]): string {
  return seen.map((each) => `${each.host}: ${shortUuid(historyOf(each.facts))} at ${seqnoOf(each)}`).join(', ');
}

function shortUuid(uuid: string | undefined): Text {
  return uuid === undefined ? t('no state UUID') : uuid.slice(0, 8);
}

function refuse(row: string, findings: readonly Finding[]): GaleraDecision {
  return {kind: 'refuse', row, findings};
}

/** Rows from B4 on are decided by the operation that collects what they need. */
const remedied = new Set([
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
  const remedy = remedied.has(code) ? {remedy: 'bootstrap-galera'} : {};
  return asFinding({code, level: 'critical', where, service: 'mariadb', params, ...remedy});
}
