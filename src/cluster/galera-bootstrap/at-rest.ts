// Rows B5 to B13 of docs/services.md#galera-bootstrap: every server that was seen is at rest, and one of them may lead. All objections at once.

import {applyOverrides, type Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {addressMembers} from '../mariadb.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {historyOf, holdsForeignData, isStandalone, type SeenNode, shortUuid} from './evidence.ts';
import {galeraFinding, overridable, unseenFindings} from './findings.ts';
import {claimsLastOut, isDamaged, lacksState, type Position, positionOf} from './position.ts';

type Located = {readonly node: SeenNode; readonly host: HostName; readonly position: Position};
type Known = Located & {readonly position: Extract<Position, {kind: 'known'}>};

export function decideAtRest(given: BootstrapCase): BootstrapDecision {
  const located = given.seen.map(
    (node): Located => ({node, host: node.host, position: positionOf(node, given.recovery[node.host])}),
  );
  const nothing = nothingToLead(given, located);
  if (nothing !== undefined) return nothing;
  const together = savedViewAgain(given, located);
  if (together !== undefined) return together;
  const known = located.filter((each): each is Known => each.position.kind === 'known');
  const objections = [
    ...unseenFindings(given),
    ...located.flatMap((each) => settingsBlockers(each.node, given)),
    ...historiesApart(located),
    ...located.flatMap(failedRecovery),
    ...(located.some(({position}) => position.kind === 'unknown') ? [] : damagedLeader(ranked(known, given))),
  ];
  const {blockers, accepted} = applyOverrides(objections, given.overrides);
  const unknown = located.filter(({position}) => position.kind === 'unknown').map(({host}) => host);
  // What is objected is said at once, also while positions are unknown: but they are worth knowing only if nothing else stands against it.
  if (blockers.length > 0) return {kind: 'refuse', row: rowOf(blockers), findings: blockers};
  if (unknown.length > 0) return {kind: 'recover', row: 'B11', on: unknown};
  return lead(given, located, known, [...accepted, ...doubtfulFlags(located, known)]);
}

const rows: readonly (readonly [string, RegExp])[] = [
  ['B5', /^Galera(Unseen|UnseenAlive|BelowMajority)$/],
  ['B6', /^GaleraHistoriesApart$/],
  ['B6a', /^Galera(BootstrapLeftover|OtherCluster|ForeignData)$/],
  ['B14', /^GaleraLeaderDamaged$/],
  ['B11', /^GaleraRecoveryFailed$/],
];

function rowOf(findings: readonly Finding[]): string {
  return rows.find(([, codes]) => findings.some(({code}) => codes.test(code)))?.[0] ?? 'B5';
}

/** B7: a first bootstrap is a setup's business, which sees that really everybody is empty. */
function nothingToLead(given: BootstrapCase, located: readonly Located[]): BootstrapDecision | undefined {
  if (located.some(({position}) => position.kind !== 'empty')) return undefined;
  // A controller that was not read may hold the data, and no override makes it empty.
  if (given.unseen.length > 0) {
    const findings = given.unseen.map(({host, why}) => galeraFinding('GaleraDataNotRead', host, {why}));
    return {kind: 'refuse', row: 'B5', findings};
  }
  return {kind: 'refuse', row: 'B7', findings: [galeraFinding('GaleraNothingToLead', 'cluster', {}, 'start')]};
}

/** B10: Galera re-forms the component itself when all of its members come back within its time; it needs no opinion of ours. */
function savedViewAgain(given: BootstrapCase, located: readonly Located[]): BootstrapDecision | undefined {
  if (given.unseen.length > 0 || given.bare.length > 0 || located.some(({node}) => claimsLastOut(node)))
    return undefined;
  if (located.some(({node}) => settingsBlockers(node, given).length > 0)) return undefined;
  // A start with an empty list of members is a bootstrap, and a node without its history re-forms nothing.
  const unfit = ({node}: Located): boolean =>
    lacksState(node) || isDamaged(node) || addressMembers(node.facts.configuredAddress ?? '')?.length === 0;
  if (historiesApart(located).length > 0 || located.some(unfit)) return undefined;
  const views = located.map(({host}) => given.recovery[host]?.savedView ?? null);
  const [first] = views;
  // A member beyond the servers is an arbitrator, which may come back as a stranger: then the view never completes.
  if (first === undefined || first === null || first.members.length !== located.length) return undefined;
  const same = views.every(
    (view) => view !== null && view.id === first.id && view.members.join() === first.members.join(),
  );
  const tried = located.some(({host}) => given.recovery[host]?.viewTried === first.id);
  if (!same || tried) return undefined;
  return {kind: 'pc-recovery', row: 'B10', hosts: located.map(({host}) => host), view: first.id};
}

/** B6a: what is fixed first. Run-time leftovers are cleared by the plan itself; a file is somebody's intent. */
export function settingsBlockers(node: SeenNode, {clusterName, recovery}: BootstrapCase): readonly Finding[] {
  const {host, facts} = node;
  const findings = facts.bootstrapLeftovers
    .filter((leftover) => leftover.includes('/etc/'))
    .map((leftover) => galeraFinding('GaleraBootstrapLeftover', host, {leftover}));
  const name = facts.configuredName;
  if (name !== null && name !== clusterName && historyOf(facts) !== undefined)
    findings.push(galeraFinding('GaleraOtherCluster', host, {found: name, wanted: clusterName}));
  const hasData = holdsForeignData(facts) || (lacksState(node) && (facts.databases ?? []).length > 0);
  if (hasData && (isStandalone(facts) || positionOf(node, recovery[host]).kind === 'empty'))
    findings.push(galeraFinding('GaleraForeignData', host, {databases: facts.databases?.join(', ') || '?'}));

  return findings;
}

/** B6: whoever joins another history loses the own one. Which one lives is for people (resolve-split-brain). */
function historiesApart(located: readonly Located[]): readonly Finding[] {
  const of = ({node, position}: Located) => (position.kind === 'known' ? position.uuid : historyOf(node.facts));
  const histories = new Set(located.flatMap((each) => of(each) ?? []));
  if (histories.size < 2) return [];
  const sides = located.map((each) => `${each.host}: ${shortUuid(of(each))} ${seqnoText(each.position)}`).join(', ');
  return [galeraFinding('GaleraHistoriesApart', 'cluster', {sides}, 'resolve-split-brain')];
}

/** B11: a position that could not be recovered makes its node one that cannot be judged, like one that cannot be seen. */
function failedRecovery({host, position}: Located): readonly Finding[] {
  if (position.kind !== 'failed') return [];
  return [overridable(galeraFinding('GaleraRecoveryFailed', host, {why: position.why}))];
}

/** B14: its data may lack what its position promises, so a person decides whether they become everybody's. */
function damagedLeader([best]: readonly Known[]): readonly Finding[] {
  if (best === undefined || !isDamaged(best.node)) return [];
  return [overridable(galeraFinding('GaleraLeaderDamaged', best.host, {own: String(best.position.seqno)}))];
}

function ranked(known: readonly Known[], given: BootstrapCase): readonly Known[] {
  return known.toSorted((a, b) => compare(b.position.seqno, a.position.seqno) || preference(a, b, given));
}

/** B8: flags can be old or set by hand, the order of commits is one for all. Positions decide, and the plan says so. */
function doubtfulFlags(located: readonly Located[], known: readonly Known[]): readonly Finding[] {
  const flagged = located.filter(({node}) => claimsLastOut(node));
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

/** B9, B12, B13: the furthest leads; of equals the one that says it left last, then column order. */
function lead(
  given: BootstrapCase,
  located: readonly Located[],
  known: readonly Known[],
  accepted: readonly Finding[],
): BootstrapDecision {
  const order = ranked(known, given);
  const [best, second] = order;
  if (best === undefined) {
    // Only positions that could not be recovered are left. Those nodes are not empty, and an override cannot make one of them lead.
    const names = located
      .filter(({position}) => position.kind === 'failed')
      .map(({host}) => host)
      .join(', ');
    return {kind: 'refuse', row: 'B11', findings: [galeraFinding('GaleraNoPosition', 'cluster', {names})]};
  }
  const tie = order.filter(({position}) => position.seqno === best.position.seqno);
  const flag = claimsLastOut(best.node);
  const failed = located.filter(({position}) => position.kind === 'failed').map(({host}) => host);
  // A full copy from a damaged node would overwrite the only other data there are.
  const aside = isDamaged(best.node) ? [...order.slice(1).map(({host}) => host), ...failed] : failed;
  const joining = [
    ...order.slice(1).map(({host}) => host),
    ...located.filter(({position}) => position.kind === 'empty').map(({host}) => host),
  ];
  return {
    kind: 'bootstrap',
    row: isDamaged(best.node) ? 'B14' : flag ? 'B9' : tie.length > 1 ? 'B13' : 'B12',
    on: best.host,
    uuid: best.position.uuid,
    seqno: best.position.seqno,
    others: joining.filter((host) => !aside.includes(host)),
    because: reason(best, tie, flag),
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

/** B13: equal positions are equal data. Its own word, the record of the orderly stop, a clean stop, a whole file, then column order. */
function preference(a: Known, b: Known, {recovery, hosts}: BootstrapCase): number {
  const rank = (each: Known): number =>
    (claimsLastOut(each.node) ? 8 : 0) +
    (recovery[each.host]?.lastOut === each.host ? 4 : 0) +
    (each.position.by === 'clean stop' ? 2 : 0) +
    (lacksState(each.node) ? 0 : 1) -
    (isDamaged(each.node) ? 16 : 0);
  return rank(b) - rank(a) || hosts.indexOf(a.host) - hosts.indexOf(b.host);
}

function reason(best: Known, tie: readonly Known[], flag: boolean): Text {
  if (flag && best.position.by === 'clean stop') return t('it has safe_to_bootstrap: 1 and no node has a higher seqno');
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
