// Decides how a Galera that does not serve comes back: rows B1 to B14 of docs/services.md#galera-bootstrap. Pure.

import {applyOverrides, type Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {decideAtRest, settingsBlockers} from './at-rest.ts';
import {
  type BootstrapCase,
  caseOf,
  type GaleraEvidence,
  galeraFinding,
  historyOf,
  isFresh,
  isPrimary,
  isUp,
  joinBlockers,
  lacksState,
  overridable,
  positionOf,
  primarySides,
  type SeenNode,
  shortUuid,
  stateOf,
  unseenFindings,
} from './evidence.ts';
import {decideStarting} from './starting.ts';

// Row B1 of docs/services.md#galera-bootstrap: a Primary component serves, so nothing is bootstrapped; what is missing is started into it.

export function decideJoin(given: BootstrapCase): BootstrapDecision | undefined {
  const primary = given.seen.filter(({facts}) => isPrimary(facts));
  if (primary.length === 0) return undefined;
  const names = primary.map(({host}) => host);
  const outside = given.seen.filter((each) => !primary.includes(each));
  const missing = outside.filter(({facts}) => !isUp(facts)).map(({host}) => host);
  const notSeen = given.unseen.map(({host, why}) =>
    galeraFinding('GaleraUnseenWithPrimary', host, {why, names: names.join(', ')}),
  );
  const {blockers, accepted} = applyOverrides(wantedForLock(given), given.overrides);
  const findings = [
    ...outside.flatMap((node) => startBlockers(node, primary, given)),
    ...(missing.length === 0 ? notSeen : blockers),
  ];
  if (missing.length === 0 || findings.length > 0) {
    const exists = galeraFinding('GaleraPrimaryExists', 'cluster', {names: names.join(', ')});
    return {kind: 'refuse', row: 'B1', findings: [exists, ...findings]};
  }
  const nameless = outside.filter(
    (node) => lacksState(node) && positionOf(node, given.recovery[node.host]).kind === 'unknown',
  );
  if (nameless.length > 0) return {kind: 'recover', row: 'B11', on: nameless.map(({host}) => host)};
  // Whoever joins a living Primary cannot split it: a controller that is not seen keeps nobody else from coming back.
  return {
    kind: 'join',
    row: 'B1',
    primary: names,
    missing,
    without: accepted.map(({where}) => where),
    accepted: notSeen,
  };
}

function startBlockers(node: SeenNode, primary: readonly SeenNode[], given: BootstrapCase): readonly Finding[] {
  const {host, facts} = node;
  if (isUp(facts)) return [galeraFinding('GaleraBootstrapBusy', host, {state: stateOf(facts)})];
  const settings = settingsBlockers(node, given);
  if (settings.length > 0) return settings;
  const position = positionOf(node, given.recovery[host]);
  const reached = position.kind === 'known' ? position.seqno : -1n;
  if (!lacksState(node)) return joinBlockers(node, reached, primary);
  if (position.kind === 'failed') return [galeraFinding('GaleraGrastateUnreadable', host, {})];
  if (position.kind !== 'known') return [];
  const grastate = {uuid: position.uuid, seqno: reached, safeToBootstrap: null};
  return joinBlockers({...node, facts: {...facts, grastate}}, reached, primary);
}

/** A minority gets the lock only without the others (`Plan.without`), and that takes the operator's word that they are off. */
function wantedForLock(given: BootstrapCase): readonly Finding[] {
  const findings = unseenFindings(given);
  const isMinority = findings.some(({where}) => where === 'cluster');
  return isMinority ? findings.filter(({where}) => where !== 'cluster') : [];
}

// Row B4: servers that run without a Primary component. They are never restarted: their memory knows more.

/** How long a wait for Galera to re-form by itself counts: after that, somebody may have mended a cable again. */
const waitCountsSeconds = 600;

export function decideNonPrimary(given: BootstrapCase): BootstrapDecision | undefined {
  const running = given.seen.filter(({facts}) => isUp(facts));
  if (running.length === 0) return undefined;
  const stopped = given.seen.filter((each) => !running.includes(each));
  const reached = running.map((node) => ({node, seqno: committed(node)}));
  const best = reached.reduce((a, b) => (b.seqno > a.seqno ? b : a));
  const everywhere = [
    ...unseenFindings(given),
    ...historiesApart([...running, ...stopped], given),
    ...stopped.filter(lacksState).flatMap((node) => settingsBlockers(node, given)),
  ];
  const ahead = stopped.filter((node) => isAhead(node, best.seqno, given)).map(({host}) => host);
  const members = running.map(({host}) => host);
  if (ahead.length > 0)
    return stopFirst(
      running,
      t('{ahead} has a higher seqno than {hosts}', {ahead: ahead.join(', '), hosts: members.join(', ')}),
      everywhere,
      given,
    );
  const objections = [
    ...everywhere,
    ...componentsApart(running, given),
    ...unresponsiveTo(running, given),
    ...stopped.flatMap((node) => failedRecovery(node, given)),
  ];
  const {blockers, accepted} = applyOverrides(objections, given.overrides);
  if (blockers.length > 0) return {kind: 'refuse', row: 'B4', findings: blockers};
  // pc.bootstrap keeps the history, and newer commits of whoever is off would come back as a silent fork: only a start gives a new one.
  if (given.unseen.length > 0) {
    const why = t('{hosts} may have newer commits, so the other nodes must restart with a new state UUID', {
      hosts: given.unseen.map(({host}) => host).join(', '),
    });
    return stopFirst(running, why, everywhere, given);
  }
  const unknown = stopped.filter((node) => positionOf(node, given.recovery[node.host]).kind === 'unknown');
  if (unknown.length > 0) return {kind: 'recover', row: 'B11', on: unknown.map(({host}) => host)};
  if (!waited(running, given))
    return {kind: 'wait', row: 'B4', on: members, component: running.map(componentOf).join('; ')};
  return {
    kind: 'pc-bootstrap',
    row: 'B4',
    on: best.node.host,
    members,
    stopped: stopped.map(({host}) => host),
    aside: stopped.filter((node) => failedRecovery(node, given).length > 0).map(({host}) => host),
    uuid: historyOf(best.node.facts) ?? '',
    seqno: best.seqno,
    without: given.unseen.map(({host}) => host),
    accepted,
  };
}

function committed({facts}: SeenNode): bigint {
  const text = facts.status?.['wsrep_last_committed'] ?? '';
  return /^\d+$/.test(text) ? BigInt(text) : -1n;
}

/**
 * Size and members of a component as this node lists them. Outside of a Primary it names only itself, the others are
 * "unspecified" (seen with Galera 26.4.23), so the text tells one node whether its component changed, and nothing to another.
 */
export function componentOf({facts}: SeenNode): string {
  const size = facts.status?.['wsrep_cluster_size'] ?? '?';
  return `${size} ${[...(facts.status?.['wsrep_incoming_addresses'] ?? '').split(',')].sort().join(',')}`;
}

/** Every member has watched its own component stay as it is now. */
function waited(running: readonly SeenNode[], {recovery}: BootstrapCase): boolean {
  return running.every((node) => {
    const record = recovery[node.host]?.waited;
    return record != null && record.component === componentOf(node) && record.agoSeconds <= waitCountsSeconds;
  });
}

function historiesApart(nodes: readonly SeenNode[], {recovery}: BootstrapCase): readonly Finding[] {
  const of = (node: SeenNode): string | undefined => {
    const position = positionOf(node, recovery[node.host]);
    return historyOf(node.facts) ?? (position.kind === 'known' ? position.uuid : undefined);
  };
  if (new Set(nodes.flatMap((node) => of(node) ?? [])).size < 2) return [];
  const sides = nodes.map((node) => `${node.host}: ${shortUuid(of(node))}`).join(', ');
  return [galeraFinding('GaleraHistoriesApart', 'cluster', {sides}, 'resolve-split-brain')];
}

/**
 * Two components of which one is made Primary: that would be the split. All that run must be in one component, and nobody else
 * in it (a member that could not be reached): the size says both. An arbitrator counts as a member.
 */
function componentsApart(running: readonly SeenNode[], {arbitrators}: BootstrapCase): readonly Finding[] {
  const sizes = running.map(({facts}) => Number(facts.status?.['wsrep_cluster_size'] ?? '0'));
  const fits = (size: number): boolean => size >= running.length && size <= running.length + arbitrators;
  if (sizes.every(fits)) return [];
  const sides = running.map(({host}, index) => `${host}: ${sizes[index]}`).join(', ');
  return [galeraFinding('GaleraComponentsApart', 'cluster', {sides, count: running.length})];
}

/** The network between members must carry in both directions, or the new Primary falls apart again. */
function unresponsiveTo(running: readonly SeenNode[], {recovery}: BootstrapCase): readonly Finding[] {
  return running.flatMap(({host}) =>
    running
      .filter((peer) => peer.host !== host && recovery[host]?.answers[peer.host] !== true)
      .map((peer) => galeraFinding('GaleraMemberDeaf', host, {peer: peer.host})),
  );
}

/**
 * A stopped node has commits that the servers which run lack: they were cut off while the others went on. Made Primary they would
 * cost those commits, so they are stopped, and the furthest of all leads.
 */
function stopFirst(
  running: readonly SeenNode[],
  why: Text,
  objections: readonly Finding[],
  given: BootstrapCase,
): BootstrapDecision {
  const settings = given.seen.flatMap((node) => settingsBlockers(node, given));
  const {blockers} = applyOverrides([...objections, ...settings], given.overrides);
  if (blockers.length > 0) return {kind: 'refuse', row: 'B4', findings: blockers};
  const on = running.map(({host}) => host);
  return {kind: 'stop', row: 'B4', on, why};
}

function isAhead(node: SeenNode, component: bigint, {recovery}: BootstrapCase): boolean {
  const position = positionOf(node, recovery[node.host]);
  return position.kind === 'known' && position.seqno > component;
}

function failedRecovery(node: SeenNode, {recovery}: BootstrapCase): readonly Finding[] {
  const position = positionOf(node, recovery[node.host]);
  if (position.kind !== 'failed') return [];
  return [overridable(galeraFinding('GaleraRecoveryFailed', node.host, {why: position.why}))];
}

/** A node that was not seen, or whose position is not known, and that the operator has attested not to matter. */
type Attested = {readonly without: readonly HostName[]; readonly accepted: readonly Finding[]};

export type BootstrapDecision =
  | {readonly kind: 'refuse'; readonly row: string; readonly findings: readonly Finding[]}
  /** B1: a Primary component exists; only what is missing is started, one by one. */
  | ({
      readonly kind: 'join';
      readonly row: 'B1';
      readonly primary: readonly HostName[];
      readonly missing: readonly HostName[];
    } & Attested)
  /** B11: positions that only a recovery can tell. */
  | {readonly kind: 'recover'; readonly row: 'B11'; readonly on: readonly HostName[]}
  /** What runs serves nobody and keeps the others from leading: it is stopped, and all are compared at rest. */
  | {
      readonly kind: 'stop';
      readonly row: 'B3' | 'B4';
      readonly on: readonly HostName[];
      readonly why: Text;
      /** The saved view with which all servers have waited together. Starting them together again (B10) would not help. */
      readonly viewTried?: string;
    }
  /** B3: servers that have just started either find a Primary component or give up within `startWindowSeconds`. */
  | {readonly kind: 'await-start'; readonly row: 'B3'; readonly on: readonly HostName[]}
  /** Give Galera the time in which it re-forms by itself. */
  | {readonly kind: 'wait'; readonly row: 'B4'; readonly on: readonly HostName[]; readonly component: string}
  | ({
      readonly kind: 'pc-bootstrap';
      readonly row: 'B4';
      readonly on: HostName;
      readonly members: readonly HostName[];
      readonly stopped: readonly HostName[];
      /** Of the stopped: their positions cannot be recovered, and their data are put aside before they join. */
      readonly aside: readonly HostName[];
      readonly uuid: string;
      readonly seqno: bigint;
    } & Attested)
  /** B10: all of the saved view are there; started together they re-form it themselves. */
  | {readonly kind: 'pc-recovery'; readonly row: 'B10'; readonly hosts: readonly HostName[]; readonly view: string}
  | ({
      readonly kind: 'bootstrap';
      readonly row: 'B9' | 'B12' | 'B13' | 'B14';
      readonly on: HostName;
      readonly uuid: string;
      readonly seqno: bigint;
      /** The others in the order in which they join: furthest first. */
      readonly others: readonly HostName[];
      readonly because: Text;
      /** How far the next best is behind, where that is known. */
      readonly gap: bigint;
      /** Their positions cannot be recovered: their data are put aside before they join. */
      readonly aside: readonly HostName[];
      /**
       * Somebody who was not seen may have gone further. With the history that he knows he would come back by an incremental transfer, keep
       * his own commits and lack the new ones; of a new one he can only take a full copy.
       */
      readonly isNewHistory: boolean;
    } & Attested);

export function decideBootstrap(given: BootstrapCase): BootstrapDecision {
  return (
    splitBrain(given) ??
    dataElsewhere(given) ??
    decideJoin(given) ??
    decideStarting(given) ??
    decideNonPrimary(given) ??
    decideAtRest(given)
  );
}

/** An old copy in /var/lib/mysql would be taken for that node's position. */
function dataElsewhere({seen}: BootstrapCase): BootstrapDecision | undefined {
  const findings = seen.flatMap(({host, facts: {otherDatadir: path}}) =>
    path === undefined ? [] : [galeraFinding('GaleraDatadirElsewhere', host, {path})],
  );
  return findings.length === 0 ? undefined : {kind: 'refuse', row: 'B6a', findings};
}

/** B2: never decided by a program (docs/services.md#split-brain). */
function splitBrain({seen}: BootstrapCase): BootstrapDecision | undefined {
  const apart = primarySides(seen);
  if (apart.length < 2) return undefined;
  const primary = apart.flatMap(({nodes}) => nodes);
  const sides = primary.map(({host, facts}) => `${host}: ${shortUuid(historyOf(facts))}`).join(', ');
  return {
    kind: 'refuse',
    row: 'B2',
    findings: [galeraFinding('GaleraBootstrapSplit', 'cluster', {sides}, 'resolve-split-brain')],
  };
}

/**
 * Who is started first by a plain `start`, which asks nobody and collects nothing: the last one out after an orderly stop (B9), or the
 * first of all where nobody has data (B7). undefined: it takes `bootstrap-galera`.
 */
export function plainStart(
  evidence: readonly GaleraEvidence[],
  clusterName: string,
): {readonly row: 'B7' | 'B9'; readonly on: HostName} | undefined {
  const decision = decideBootstrap(caseOf(evidence, clusterName));
  if (decision.kind === 'bootstrap')
    return decision.row === 'B9' && decision.accepted.length === 0 ? {row: 'B9', on: decision.on} : undefined;
  const [first] = evidence;
  return decision.row === 'B7' && first !== undefined && evidence.every(isFresh)
    ? {row: 'B7', on: first.host}
    : undefined;
}
