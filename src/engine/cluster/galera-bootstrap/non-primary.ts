// Row B4 of docs/development/services.md#galera-bootstrap: servers are running without a Primary component. A restart
// would discard the cluster state that they hold in memory, so it is the last resort.

import {applyOverrides, type Finding} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {committedSeqno} from '../galera-seqno.ts';
import {settingsBlockers} from './at-rest.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {isUp, reportedStateUuid, type SeenNode, shortUuid} from './evidence.ts';
import {galeraFinding, overridable, unreachableNodeFindings} from './findings.ts';
import {lacksGrastate, positionOf} from './position.ts';

/** How long a completed wait for Galera to recover stays valid. After that, the network may have been repaired. */
const waitValidSeconds = 600;

export function decideNonPrimary(given: BootstrapCase): BootstrapDecision | undefined {
  const running = given.seen.filter(({facts}) => isUp(facts));
  if (running.length === 0) return undefined;
  const stopped = given.seen.filter((each) => !running.includes(each));
  const positions = running.map((node) => ({node, seqno: committedSeqno(node.facts.status) ?? -1n}));
  const best = positions.reduce((a, b) => (b.seqno > a.seqno ? b : a));
  const commonBlockers = [
    ...unreachableNodeFindings(given),
    ...uuidMismatch([...running, ...stopped], given),
    ...stopped.filter(lacksGrastate).flatMap((node) => settingsBlockers(node, given)),
  ];
  const ahead = stopped.filter((node) => isAhead(node, best.seqno, given)).map(({host}) => host);
  const members = running.map(({host}) => host);
  if (ahead.length > 0)
    return stopFirst(
      running,
      t('{ahead} has a higher seqno than {hosts}', {ahead: ahead.join(', '), hosts: members.join(', ')}),
      commonBlockers,
      given,
    );
  const findings = [
    ...commonBlockers,
    ...separateComponents(running, given),
    ...brokenLinks(running, given),
    ...stopped.flatMap((node) => failedRecovery(node, given)),
  ];
  const {blockers, accepted} = applyOverrides(findings, given.overrides);
  if (blockers.length > 0) return {kind: 'refuse', row: 'B4', findings: blockers};
  // pc.bootstrap keeps the state UUID, so an unreachable node with newer commits could rejoin with diverged data. Only
  // a restart creates a new UUID.
  if (given.unseen.length > 0) {
    const why = t('{hosts} may have newer commits, so the other nodes must restart with a new state UUID', {
      hosts: given.unseen.map(({host}) => host).join(', '),
    });
    return stopFirst(running, why, commonBlockers, given);
  }
  const unknown = stopped.filter((node) => positionOf(node, given.recovery[node.host]).kind === 'unknown');
  if (unknown.length > 0) return {kind: 'recover', row: 'B11', on: unknown.map(({host}) => host)};
  if (!hasWaited(running, given))
    return {kind: 'wait', row: 'B4', on: members, component: running.map(componentOf).join('; ')};
  return {
    kind: 'pc-bootstrap',
    row: 'B4',
    on: best.node.host,
    members,
    stopped: stopped.map(({host}) => host),
    aside: stopped.filter((node) => failedRecovery(node, given).length > 0).map(({host}) => host),
    uuid: reportedStateUuid(best.node.facts) ?? '',
    seqno: best.seqno,
    without: given.unseen.map(({host}) => host),
    accepted,
  };
}

/**
 * The size and the members of the node's component. Outside a Primary component, a node lists only itself and shows the
 * others as "unspecified" (Galera 26.4.23). The text therefore shows whether one node's component has changed, but
 * cannot be compared between nodes.
 */
export function componentOf({facts}: SeenNode): string {
  const size = facts.status?.['wsrep_cluster_size'] ?? '?';
  return `${size} ${[...(facts.status?.['wsrep_incoming_addresses'] ?? '').split(',')].sort().join(',')}`;
}

/** Every member has recently waited, and its component has not changed since. */
function hasWaited(running: readonly SeenNode[], {recovery}: BootstrapCase): boolean {
  return running.every((node) => {
    const record = recovery[node.host]?.waited;
    return record != null && record.component === componentOf(node) && record.agoSeconds <= waitValidSeconds;
  });
}

function uuidMismatch(nodes: readonly SeenNode[], {recovery}: BootstrapCase): readonly Finding[] {
  const uuidOf = (node: SeenNode): string | undefined => {
    const position = positionOf(node, recovery[node.host]);
    return reportedStateUuid(node.facts) ?? (position.kind === 'known' ? position.uuid : undefined);
  };
  if (new Set(nodes.flatMap((node) => uuidOf(node) ?? [])).size < 2) return [];
  const sides = nodes.map((node) => `${node.host}: ${shortUuid(uuidOf(node))}`).join(', ');
  return [galeraFinding('GaleraHistoriesApart', 'cluster', {sides}, 'resolve-split-brain')];
}

/**
 * Making one of two components Primary would cause a split-brain. All running servers must be in one component, and it
 * must contain no unreachable member. The reported size shows both. An arbitrator counts as a member.
 */
function separateComponents(running: readonly SeenNode[], {arbitrators}: BootstrapCase): readonly Finding[] {
  const sizes = running.map(({facts}) => Number(facts.status?.['wsrep_cluster_size'] ?? '0'));
  const fits = (size: number): boolean => size >= running.length && size <= running.length + arbitrators;
  if (sizes.every(fits)) return [];
  const sides = running.map(({host}, index) => `${host}: ${sizes[index]}`).join(', ');
  return [galeraFinding('GaleraComponentsApart', 'cluster', {sides, count: running.length})];
}

/** The members must reach each other in both directions, or the new Primary component would split again. */
function brokenLinks(running: readonly SeenNode[], {recovery}: BootstrapCase): readonly Finding[] {
  return running.flatMap(({host}) =>
    running
      .filter((peer) => peer.host !== host && recovery[host]?.answers[peer.host] !== true)
      .map((peer) => galeraFinding('GaleraMemberDeaf', host, {peer: peer.host})),
  );
}

/**
 * Stops the running servers, because another node has or may have commits that they lack. Making them Primary would
 * lose those commits. Once all are stopped, the node with the highest seqno is bootstrapped.
 */
function stopFirst(
  running: readonly SeenNode[],
  why: Text,
  findings: readonly Finding[],
  given: BootstrapCase,
): BootstrapDecision {
  const settings = given.seen.flatMap((node) => settingsBlockers(node, given));
  const {blockers} = applyOverrides([...findings, ...settings], given.overrides);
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
