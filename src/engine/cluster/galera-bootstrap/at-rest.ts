// Rows B5 to B14 of docs/development/services.md#galera-bootstrap: every reachable server is stopped, and one must be
// chosen to bootstrap the cluster. A refusal lists all blockers together.

import {applyOverrides, type Finding} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {addressMembers} from '../mariadb.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {holdsForeignData, isStandalone, reportedStateUuid, type SeenNode, shortUuid} from './evidence.ts';
import {galeraFinding, overridable, unreachableNodeFindings} from './findings.ts';
import {hasSafeToBootstrapFlag, isDamaged, lacksGrastate, type Position, positionOf} from './position.ts';

type StoppedNode = {readonly node: SeenNode; readonly host: HostName; readonly position: Position};
type NodeWithSeqno = StoppedNode & {readonly position: Extract<Position, {kind: 'known'}>};

export function decideAtRest(given: BootstrapCase): BootstrapDecision {
  const nodes = given.seen.map(
    (node): StoppedNode => ({node, host: node.host, position: positionOf(node, given.recovery[node.host])}),
  );
  const allEmpty = refuseIfAllEmpty(given, nodes);
  if (allEmpty !== undefined) return allEmpty;
  const restoration = restoreSavedView(given, nodes);
  if (restoration !== undefined) return restoration;
  const known = nodes.filter((each): each is NodeWithSeqno => each.position.kind === 'known');
  const findings = [
    ...unreachableNodeFindings(given),
    ...nodes.flatMap((each) => settingsBlockers(each.node, given)),
    ...uuidMismatch(nodes),
    ...nodes.flatMap(failedRecovery),
    ...(nodes.some(({position}) => position.kind === 'unknown') ? [] : damagedCandidate(ranked(known, given))),
  ];
  const {blockers, accepted} = applyOverrides(findings, given.overrides);
  const unknown = nodes.filter(({position}) => position.kind === 'unknown').map(({host}) => host);
  // Blockers come first, because recovering unknown positions is worthwhile only if the bootstrap can proceed.
  if (blockers.length > 0) return {kind: 'refuse', row: rowOf(blockers), findings: blockers};
  if (unknown.length > 0) return {kind: 'recover', row: 'B11', on: unknown};
  return chooseBootstrapNode(given, nodes, known, [...accepted, ...staleFlagNotices(nodes, known)]);
}

const rowsByCode: readonly (readonly [string, RegExp])[] = [
  ['B5', /^Galera(Unseen|UnseenAlive|BelowMajority)$/],
  ['B6', /^GaleraHistoriesApart$/],
  ['B6a', /^Galera(BootstrapLeftover|OtherCluster|ForeignData)$/],
  ['B14', /^GaleraLeaderDamaged$/],
  ['B11', /^GaleraRecoveryFailed$/],
];

function rowOf(findings: readonly Finding[]): string {
  return rowsByCode.find(([, codes]) => findings.some(({code}) => codes.test(code)))?.[0] ?? 'B5';
}

/** B7: creating a new cluster is left to `setup`, which verifies that every node is really empty. */
function refuseIfAllEmpty(given: BootstrapCase, nodes: readonly StoppedNode[]): BootstrapDecision | undefined {
  if (nodes.some(({position}) => position.kind !== 'empty')) return undefined;
  // A controller that was not read may hold the data, and no override makes it empty.
  if (given.unseen.length > 0) {
    const findings = given.unseen.map(({host, why}) => galeraFinding('GaleraDataNotRead', host, {why}));
    return {kind: 'refuse', row: 'B5', findings};
  }
  return {kind: 'refuse', row: 'B7', findings: [galeraFinding('GaleraNothingToLead', 'cluster', {}, 'start')]};
}

/** B10: Galera restores the last Primary component automatically if all of its members start in time. */
function restoreSavedView(given: BootstrapCase, nodes: readonly StoppedNode[]): BootstrapDecision | undefined {
  if (given.unseen.length > 0 || given.bare.length > 0 || nodes.some(({node}) => hasSafeToBootstrapFlag(node)))
    return undefined;
  if (nodes.some(({node}) => settingsBlockers(node, given).length > 0)) return undefined;
  // Starting with an empty member list is a bootstrap, and a node without a state UUID cannot restore a component.
  const cannotRestore = ({node}: StoppedNode): boolean =>
    lacksGrastate(node) || isDamaged(node) || addressMembers(node.facts.configuredAddress ?? '')?.length === 0;
  if (uuidMismatch(nodes).length > 0 || nodes.some(cannotRestore)) return undefined;
  const views = nodes.map(({host}) => given.recovery[host]?.savedView ?? null);
  const [first] = views;
  // An extra member is an arbitrator. It may return with a new identity, and then the view never completes.
  if (first === undefined || first === null || first.members.length !== nodes.length) return undefined;
  const same = views.every(
    (view) => view !== null && view.id === first.id && view.members.join() === first.members.join(),
  );
  const tried = nodes.some(({host}) => given.recovery[host]?.viewTried === first.id);
  if (!same || tried) return undefined;
  return {kind: 'pc-recovery', row: 'B10', hosts: nodes.map(({host}) => host), view: first.id};
}

/** B6a: settings that must be fixed first. The plan clears runtime leftovers, but it does not edit files in /etc. */
export function settingsBlockers(node: SeenNode, {clusterName, recovery}: BootstrapCase): readonly Finding[] {
  const {host, facts} = node;
  const findings = facts.bootstrapLeftovers
    .filter((leftover) => leftover.includes('/etc/'))
    .map((leftover) => galeraFinding('GaleraBootstrapLeftover', host, {leftover}));
  const name = facts.configuredName;
  if (name !== null && name !== clusterName && reportedStateUuid(facts) !== undefined)
    findings.push(galeraFinding('GaleraOtherCluster', host, {found: name, wanted: clusterName}));
  const hasData = holdsForeignData(facts) || (lacksGrastate(node) && (facts.databases ?? []).length > 0);
  if (hasData && (isStandalone(facts) || positionOf(node, recovery[host]).kind === 'empty'))
    findings.push(galeraFinding('GaleraForeignData', host, {databases: facts.databases?.join(', ') || '?'}));

  return findings;
}

/** B6: a node that joins another state UUID loses its data, so the operator must choose (`resolve-split-brain`). */
function uuidMismatch(nodes: readonly StoppedNode[]): readonly Finding[] {
  const uuidOf = ({node, position}: StoppedNode) =>
    position.kind === 'known' ? position.uuid : reportedStateUuid(node.facts);
  const histories = new Set(nodes.flatMap((each) => uuidOf(each) ?? []));
  if (histories.size < 2) return [];
  const sides = nodes.map((each) => `${each.host}: ${shortUuid(uuidOf(each))} ${seqnoText(each.position)}`).join(', ');
  return [galeraFinding('GaleraHistoriesApart', 'cluster', {sides}, 'resolve-split-brain')];
}

/** B11: a node whose position could not be recovered is as uncertain as an unreachable one. */
function failedRecovery({host, position}: StoppedNode): readonly Finding[] {
  if (position.kind !== 'failed') return [];
  return [overridable(galeraFinding('GaleraRecoveryFailed', host, {why: position.why}))];
}

/** B14: the node's data may be incomplete for its seqno, so the operator must approve copying it to all nodes. */
function damagedCandidate([best]: readonly NodeWithSeqno[]): readonly Finding[] {
  if (best === undefined || !isDamaged(best.node)) return [];
  return [overridable(galeraFinding('GaleraLeaderDamaged', best.host, {own: String(best.position.seqno)}))];
}

function ranked(known: readonly NodeWithSeqno[], given: BootstrapCase): readonly NodeWithSeqno[] {
  return known.toSorted((a, b) => compare(b.position.seqno, a.position.seqno) || breakTie(a, b, given));
}

/** B8: safe_to_bootstrap can be stale or edited, but commits have one global order. The seqno decides. */
function staleFlagNotices(nodes: readonly StoppedNode[], known: readonly NodeWithSeqno[]): readonly Finding[] {
  const flagged = nodes.filter(({node}) => hasSafeToBootstrapFlag(node));
  const [candidate, ...more] = flagged;
  if (candidate === undefined) return [];
  if (more.length > 0) {
    const hosts = flagged.map(({host, position}) => `${host} ${seqnoText(position)}`).join(', ');
    return [galeraFinding('GaleraFlagsContradict', 'cluster', {hosts})];
  }
  const at = candidate.position.kind === 'known' ? candidate.position.seqno : -1n;
  if (candidate.position.kind !== 'known') return [];
  return known
    .filter(({position}) => position.seqno > at)
    .map(({host, position}) =>
      galeraFinding('GaleraFlagStale', host, {
        own: String(position.seqno),
        candidate: candidate.host,
        candidateAt: String(at),
      }),
    );
}

/** B9, B12, B13: the node with the highest seqno is bootstrapped. `breakTie` decides between equal ones. */
function chooseBootstrapNode(
  given: BootstrapCase,
  nodes: readonly StoppedNode[],
  known: readonly NodeWithSeqno[],
  accepted: readonly Finding[],
): BootstrapDecision {
  const order = ranked(known, given);
  const [best, second] = order;
  if (best === undefined) {
    // Only nodes whose recovery failed are left. They are not empty, and no override can bootstrap one of them.
    const names = nodes
      .filter(({position}) => position.kind === 'failed')
      .map(({host}) => host)
      .join(', ');
    return {kind: 'refuse', row: 'B11', findings: [galeraFinding('GaleraNoPosition', 'cluster', {names})]};
  }
  const tie = order.filter(({position}) => position.seqno === best.position.seqno);
  const isSafeToBootstrap = hasSafeToBootstrapFlag(best.node);
  const failed = nodes.filter(({position}) => position.kind === 'failed').map(({host}) => host);
  // An SST from a damaged node would overwrite the only other data, so that data is saved first.
  const aside = isDamaged(best.node) ? [...order.slice(1).map(({host}) => host), ...failed] : failed;
  const joining = [
    ...order.slice(1).map(({host}) => host),
    ...nodes.filter(({position}) => position.kind === 'empty').map(({host}) => host),
  ];
  return {
    kind: 'bootstrap',
    row: isDamaged(best.node) ? 'B14' : isSafeToBootstrap ? 'B9' : tie.length > 1 ? 'B13' : 'B12',
    on: best.host,
    uuid: best.position.uuid,
    seqno: best.position.seqno,
    others: joining.filter((host) => !aside.includes(host)),
    because: explainChoice(best, tie, isSafeToBootstrap),
    gap: second === undefined ? 0n : best.position.seqno - second.position.seqno,
    without: [...given.unseen.map(({host}) => host), ...failed],
    aside,
    isNewHistory: given.unseen.length > 0 || isDamaged(best.node),
    accepted,
  };
}

function compare(a: bigint, b: bigint): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/**
 * B13: equal seqnos mean equal data. Prefer an undamaged node, then safe_to_bootstrap, the node recorded as last by
 * `stop`, a clean shutdown, a readable grastate.dat, and finally the order of the configuration.
 */
function breakTie(a: NodeWithSeqno, b: NodeWithSeqno, {recovery, hosts}: BootstrapCase): number {
  const rank = (each: NodeWithSeqno): number =>
    (hasSafeToBootstrapFlag(each.node) ? 8 : 0) +
    (recovery[each.host]?.lastOut === each.host ? 4 : 0) +
    (each.position.by === 'clean stop' ? 2 : 0) +
    (lacksGrastate(each.node) ? 0 : 1) -
    (isDamaged(each.node) ? 16 : 0);
  return rank(b) - rank(a) || hosts.indexOf(a.host) - hosts.indexOf(b.host);
}

function explainChoice(best: NodeWithSeqno, tie: readonly NodeWithSeqno[], isSafeToBootstrap: boolean): Text {
  if (isSafeToBootstrap && best.position.by === 'clean stop')
    return t('it has safe_to_bootstrap: 1 and no node has a higher seqno');
  if (tie.length === 1) return t('it has the highest seqno of the nodes that were read');
  return t('{hosts} have the same seqno and therefore the same data, and it ranks first', {
    hosts: tie.map(({host}) => host).join(', '),
  });
}

function seqnoText(position: Position): Text {
  switch (position.kind) {
    case 'known':
      return t('seqno {seqno}', {seqno: String(position.seqno)});
    case 'empty':
      return t('empty');
    default:
      return t('with an unknown seqno');
  }
}
