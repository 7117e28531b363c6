// Row B4 of docs/services.md#galera-bootstrap: servers are running without a Primary component. A restart would
// discard the cluster state that they hold in memory, so it is the last resort.

import {applyOverrides, type Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';
import {settingsBlockers} from './at-rest.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {historyOf, isUp, type SeenNode, shortUuid} from './evidence.ts';
import {galeraFinding, overridable, unseenFindings} from './findings.ts';
import {lacksState, positionOf} from './position.ts';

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
