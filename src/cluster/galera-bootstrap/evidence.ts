// What decisions about Galera rest on: each node's state and position, the sides of a split, and what forbids a join.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {GaleraFacts, GaleraRecoveryFacts} from '../../core/facts/services.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {arbitratorOf, inPrimary, zeroUuid} from '../mariadb.ts';

/** `unseen`: it could not be asked and may be alive and serving. `bare`: nothing of a database is there yet. */
export type GaleraEvidence = {readonly host: HostName} & (
  | {readonly kind: 'unseen'; readonly why: Text}
  | {readonly kind: 'bare'}
  | {readonly kind: 'seen'; readonly facts: GaleraFacts}
);

/** In column order, which is also the order of preference. */
export function galeraEvidence(snapshot: Snapshot, config: ClusterConfig): readonly GaleraEvidence[] {
  return controllersOf(config, 'mariadb').map(({hostname}) => evidenceOf(snapshot, hostname));
}

function evidenceOf(snapshot: Snapshot, host: HostName): GaleraEvidence {
  const reading = readingOf(snapshot, 'mariadb', host);
  if (reading.kind === 'seen') return {host, kind: 'seen', facts: reading.value};
  if (reading.kind === 'lost') return {host, kind: 'unseen', why: reading.error.what};
  return reading.why === 'not-deployed' ? {host, kind: 'bare'} : {host, kind: 'unseen', why: t('it was not queried')};
}

/** The history that its data belongs to: the running server's, else grastate.dat's; undefined where there is none. */
export function historyOf(facts: GaleraFacts): string | undefined {
  const {grastate} = facts;
  const onDisk = grastate === null || grastate === 'malformed' ? undefined : grastate.uuid;
  const uuid = facts.status?.['wsrep_cluster_state_uuid'] ?? onDisk;
  return uuid === undefined || uuid === '' || uuid === zeroUuid ? undefined : uuid;
}

export function isPrimary(facts: GaleraFacts): boolean {
  return inPrimary(facts.status);
}

/** In the Primary component, and with all that it has: no state transfer, neither to it nor from it. */
export function isSynced(facts: GaleraFacts): boolean {
  return isPrimary(facts) && facts.status?.['wsrep_local_state'] === '4';
}

/** A server without Galera, as the distribution's package starts it: stopping it loses nothing that a cluster knows. */
export function isStandalone(facts: GaleraFacts): boolean {
  return facts.variables?.['wsrep_on'] === 'OFF';
}

/** A server process, a state transfer, the unit on its way up, or a process table that could not be read: not at rest. */
export function isUp(facts: GaleraFacts): boolean {
  if (isStandalone(facts)) return false;
  return facts.process !== 'none' || ['active', 'activating', 'reloading'].includes(facts.unit.active);
}

/** A server process whose start has not finished: it answers no SQL and receives no state transfer. */
export function isStarting(facts: GaleraFacts): boolean {
  return facts.process === 'running' && facts.status === null && facts.unit.active === 'activating';
}

/** What a server that is not Primary is doing, in its own words where it has any. */
export function stateOf(facts: GaleraFacts): Text {
  if (facts.process === 'sst') return t('state transfer');
  return facts.status?.['wsrep_local_state_comment'] ?? facts.sqlError ?? `${facts.unit.active} (${facts.unit.sub})`;
}

/** Databases of its own without ever having been in a cluster: a join would overwrite them. */
export function holdsForeignData(facts: GaleraFacts): boolean {
  if (isPrimary(facts) || facts.grastate !== null) return false;
  return (facts.databases ?? []).length > 0 || facts.datadir === 'data';
}

/** No data that anybody could miss and no history. */
export function isFresh(evidence: GaleraEvidence): boolean {
  if (evidence.kind === 'bare') return true;
  if (evidence.kind === 'unseen') return false;
  const {facts} = evidence;
  return historyOf(facts) === undefined && facts.grastate !== 'malformed' && facts.datadir !== 'data';
}

// How far a stopped database node had come, and how that is known: its clean stop, or what a recovery told.

export type SeenNode = Extract<GaleraEvidence, {kind: 'seen'}>;

export type Position =
  /** No data and no history: it can be behind nobody and ahead of nobody. */
  | {readonly kind: 'empty'}
  | {readonly kind: 'known'; readonly uuid: string; readonly seqno: bigint; readonly by: 'clean stop' | 'recovery'}
  /** Nobody has asked its data yet. */
  | {readonly kind: 'unknown'}
  /** A recovery was tried and failed: treated like a node that cannot be seen (row B11). */
  | {readonly kind: 'failed'; readonly why: Text};

/** A valid seqno in grastate.dat is a clean stop and wins over a recovery (row B11); -1 says nothing (docs/services.md#galera-facts). */
export function positionOf(node: SeenNode, recovery: GaleraRecoveryFacts | undefined): Position {
  if (isFresh(node)) return {kind: 'empty'};
  const {grastate} = node.facts;
  if (grastate !== null && grastate !== 'malformed' && grastate.uuid !== zeroUuid && grastate.seqno >= 0n) {
    return {kind: 'known', uuid: grastate.uuid, seqno: grastate.seqno, by: 'clean stop'};
  }
  const recovered = recovery?.recovered ?? null;
  if (recovered === null) return {kind: 'unknown'};
  if (recovered.kind === 'error') return {kind: 'failed', why: recovered.why};
  // Zero uuid: a transfer that did not end, or an inconsistency: no data that anybody could lead with.
  if (recovered.uuid === zeroUuid || recovered.seqno < 0n) return {kind: 'empty'};
  return {kind: 'known', uuid: recovered.uuid, seqno: recovered.seqno, by: 'recovery'};
}

export function recoveryOf(snapshot: Snapshot, host: HostName): GaleraRecoveryFacts | undefined {
  return seenValue(readingOf(snapshot, 'galeraRecovery', host));
}

/** grastate.dat says that it left last. The flag of a node without a history proves nothing. */
export function claimsLastOut({facts}: SeenNode): boolean {
  const {grastate} = facts;
  return (
    grastate !== null && grastate !== 'malformed' && grastate.safeToBootstrap === true && grastate.uuid !== zeroUuid
  );
}

export function shortUuid(uuid: string | undefined): string {
  return uuid === undefined || uuid === zeroUuid ? '-' : uuid.slice(0, 8);
}

// Sides of a split: which servers belong together, by their history and, within one history, by the members that they list.

export type Side = {readonly uuid: string; readonly nodes: readonly SeenNode[]};

/**
 * The clusters that serve writes. Two that were bootstrapped from one history have the same uuid and different rows
 * (TwoPrimariesSameHistory, docs/services.md#galera-thresholds): only their lists of members tell them apart.
 */
export function primarySides(seen: readonly SeenNode[]): readonly Side[] {
  return seen
    .filter(({facts}) => isPrimary(facts))
    .reduce<readonly Side[]>((sides, node) => {
      const own = sides.filter((side) => side.nodes.some((other) => areTogether(node, other)));
      const merged = {uuid: historyOf(node.facts) ?? '', nodes: [...own.flatMap(({nodes}) => nodes), node]};
      return [...sides.filter((side) => !own.includes(side)), merged];
    }, []);
}

/** One shared member is enough: while somebody joins or leaves, the lists differ for a moment. A list that is not complete tells nothing. */
function areTogether(a: SeenNode, b: SeenNode): boolean {
  if ((historyOf(a.facts) ?? '') !== (historyOf(b.facts) ?? '')) return false;
  const [ours, theirs] = [membersOf(a), membersOf(b)];
  return ours === undefined || theirs === undefined || ours.some((member) => theirs.includes(member));
}

/** An arbitrator's entry is empty; `AUTO` is a member that has not told its address yet. */
function membersOf({facts}: SeenNode): readonly string[] | undefined {
  const members = (facts.status?.['wsrep_incoming_addresses'] ?? '').split(',').map((entry) => entry.trim());
  const named = members.filter((entry) => entry !== '');
  return named.length === 0 || named.includes('AUTO') ? undefined : named;
}

// What keeps a stopped server from being started into a Primary component: data that the join would overwrite, or that the cluster lacks.

/** `reached`: how far its data are known to have come; -1 where that is not known. */
export function joinBlockers(
  {host, facts}: SeenNode,
  reached: bigint,
  primary: readonly SeenNode[],
): readonly Finding[] {
  const own = historyOf(facts);
  const cluster = primary.map((node) => historyOf(node.facts)).find((uuid) => uuid !== undefined);
  if (facts.grastate === 'malformed') return [galeraFinding('GaleraGrastateMalformed', host, {}, 'bootstrap-galera')];
  if (own === undefined) return strangeData({host, facts, kind: 'seen'}, primary);
  if (own !== cluster)
    return [galeraFinding('GaleraOtherHistory', host, {own: shortUuid(own), cluster: shortUuid(cluster)}, chooses)];
  const committed = furthest(primary);
  // Galera would abort its start, and whoever forces it throws those commits away.
  return committed >= 0n && reached > committed
    ? [galeraFinding('GaleraAheadOfCluster', host, {own: String(reached), cluster: String(committed)}, chooses)]
    : [];
}

/** How far the servers of a component have come; -1 where none of them says. */
export function furthest(nodes: readonly SeenNode[]): bigint {
  return nodes
    .map(({facts}) => facts.status?.['wsrep_last_committed'] ?? '')
    .map((text) => (/^\d+$/.test(text) ? BigInt(text) : -1n))
    .reduce((a, b) => (a > b ? a : b), -1n);
}

const chooses = 'resolve-split-brain';

/** Without a history its data are a torn copy of the cluster's, or somebody's own: then the names are others. */
function strangeData({host, facts}: SeenNode, primary: readonly SeenNode[]): readonly Finding[] {
  const shared = new Set(primary.flatMap((node) => node.facts.databases ?? []));
  const strange = (facts.databases ?? []).filter((name) => !shared.has(name));
  return strange.length > 0 ? [galeraFinding('GaleraForeignData', host, {databases: strange.join(', ')})] : [];
}

// The name that Galera's servers know their cluster by.

/** As configured; else the cluster's own, or Slurm's where that one has letters outside of ASCII: servers and arbitrator compare it byte by byte. */
export function galeraName({cluster, slurm, database}: Pick<ClusterConfig, 'cluster' | 'slurm' | 'database'>): string {
  return (
    database.cluster_name ?? (/^[\x20-\x7e]*$/.test(cluster.name) ? cluster.name : (slurm.cluster_name ?? cluster.name))
  );
}

/** grastate.dat is missing, empty or cut off: Galera reads all three alike, and only the data can say whose they are. */
export function lacksState({facts}: SeenNode): boolean {
  return facts.grastate === null || facts.grastate === 'malformed';
}

/** Galera took the history out of its file: it died within a change of definitions or a transfer, or was voted inconsistent. */
export function isDamaged({facts: {grastate}}: SeenNode): boolean {
  return grastate !== null && grastate !== 'malformed' && grastate.uuid === zeroUuid;
}

// Everything that a decision about a bootstrap may rest on, in one value: who was seen, who was not, what was recovered.

export type Unseen = {
  readonly host: HostName;
  readonly why: Text;
  /** A controller that was seen gets an answer from its database port: it runs, whatever ssh says. */
  readonly answersTo: readonly HostName[];
};

export type BootstrapCase = {
  readonly clusterName: string;
  /** All database controllers in column order; the first is where accounting writes. */
  readonly hosts: readonly HostName[];
  /** Votes without data that a component may count beside its servers: 0 or 1. */
  readonly arbitrators: number;
  /** The arbitrator's controller, where it was seen to have one. */
  readonly arbitrator?: HostName;
  readonly seen: readonly SeenNode[];
  readonly unseen: readonly Unseen[];
  /** Not deployed: no data. */
  readonly bare: readonly HostName[];
  readonly recovery: Readonly<Record<HostName, GaleraRecoveryFacts | undefined>>;
  readonly overrides: readonly string[];
};

export function bootstrapCase(snapshot: Snapshot, config: ClusterConfig, overrides: readonly string[]): BootstrapCase {
  const evidence = galeraEvidence(snapshot, config);
  const recovery = Object.fromEntries(evidence.map(({host}) => [host, recoveryOf(snapshot, host)]));
  const given = {...caseOf(evidence, galeraName(config), recovery), overrides};
  const arbitrator = arbitratorOf(config)?.hostname;
  if (arbitrator === undefined) return given;
  const isThere = (seenValue(readingOf(snapshot, 'mariadb', arbitrator))?.arbitrator ?? null) !== null;
  return {...given, arbitrators: 1, ...(isThere ? {arbitrator} : {})};
}

/** The case without anybody's word; without `recovery` also without what only `bootstrap-galera` collects. */
export function caseOf(
  evidence: readonly GaleraEvidence[],
  clusterName: string,
  recovery: BootstrapCase['recovery'] = {},
): BootstrapCase {
  const hosts = evidence.map(({host}) => host);
  const answersTo = (target: HostName) => hosts.filter((host) => recovery[host]?.answers[target] === true);
  return {
    clusterName,
    hosts,
    arbitrators: 0,
    seen: evidence.filter((each): each is SeenNode => each.kind === 'seen'),
    unseen: evidence.flatMap((each) =>
      each.kind === 'unseen' ? [{host: each.host, why: each.why, answersTo: answersTo(each.host)}] : [],
    ),
    bare: evidence.filter(({kind}) => kind === 'bare').map(({host}) => host),
    recovery,
    overrides: [],
  };
}

/** A finding that stands against a bootstrap. */
export function galeraFinding<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  remedy?: string,
): Finding {
  return asFinding({
    code,
    level: 'critical',
    where,
    service: 'mariadb',
    params,
    ...(remedy === undefined ? {} : {remedy}),
  });
}

/** The same, where an operator may take it upon himself by `--override CODE:HOST`. */
export function overridable(finding: Finding): Finding {
  return {...finding, overridable: true};
}

/**
 * B5: whoever cannot be seen may be alive and ahead. Attesting that a machine is off is the operator's word; a machine whose
 * database port answers to a peer is on, and no word changes that.
 */
export function unseenFindings({unseen, hosts}: BootstrapCase): readonly Finding[] {
  const each = unseen.map(({host, why, answersTo}) =>
    answersTo.length > 0
      ? galeraFinding('GaleraUnseenAlive', host, {why, names: answersTo.join(', ')})
      : overridable(galeraFinding('GaleraUnseen', host, {why})),
  );
  const reachable = hosts.length - unseen.length;
  const majority = majorityOf(hosts.length);
  if (reachable >= majority) return each;
  const params = {count: reachable, total: hosts.length, names: unseen.map(({host}) => host).join(', ')};
  return [...each, overridable(galeraFinding('GaleraBelowMajority', 'cluster', params))];
}
