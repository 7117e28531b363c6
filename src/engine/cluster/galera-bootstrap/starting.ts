// Row B3 of docs/development/services.md#galera-bootstrap: no server is Primary, and some run without answering SQL.

import {applyOverrides} from '../../../base/core/finding.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {addressMembers} from '../mariadb.ts';
import {decideAtRest} from './at-rest.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {isStarting, isUp, type SeenNode, stateOf} from './evidence.ts';
import {galeraFinding, unreachableNodeFindings} from './findings.ts';

/**
 * A server without a saved view gives up after 30 s (pc.wait_prim_timeout). Servers with the same view meet within
 * seconds.
 */
export const startWindowSeconds = 60;

/** A server in a state transfer, or one that hangs after its start, is never stopped: that could cost its data. */
export function decideStarting(given: BootstrapCase): BootstrapDecision | undefined {
  const busy = given.seen.filter(({facts}) => isUp(facts) && (facts.status === null || facts.process === 'sst'));
  if (busy.length === 0) return undefined;
  const {blockers} = applyOverrides(unreachableNodeFindings(given), given.overrides);
  const isHopeless = cannotFindPrimary(given);
  const undecided = isHopeless ? [] : busy.filter((node) => !waitsForever(node, given));
  const stuck = undecided.filter((node) => !hasJustStarted(node, given));
  if (blockers.length > 0 || stuck.length > 0) {
    const findings = stuck.map(({host, facts}) => galeraFinding('GaleraBootstrapBusy', host, {state: stateOf(facts)}));
    return {kind: 'refuse', row: 'B3', findings: [...findings, ...blockers]};
  }
  if (undecided.length > 0) return {kind: 'await-start', row: 'B3', on: undecided.map(({host}) => host)};
  const on = busy.map(({host}) => host);
  const hosts = on.join(', ');
  const why = isHopeless
    ? t('MariaDB on {hosts} is waiting for a Primary component, and no server can form one', {hosts})
    : t('MariaDB on {hosts} is waiting for missing members of its last Primary component', {hosts});
  const [view] = savedViewIds(given);
  const tried = busy.length === given.hosts.length && view !== undefined ? {viewTried: view} : {};
  return {kind: 'stop', row: 'B3', on, why, ...tried, thenRecover: unknownAfterKill(on, tried, given)};
}

/** Killing a waiting server changes nothing on its disk, so the rows for stopped servers can be applied in advance. */
function unknownAfterKill(
  killed: readonly HostName[],
  tried: {readonly viewTried?: string},
  given: BootstrapCase,
): readonly HostName[] {
  if (given.seen.some(({host, facts}) => isUp(facts) && !killed.includes(host))) return [];
  const recovery = Object.fromEntries(
    Object.entries(given.recovery).map(([host, facts]) => [host, facts && {...facts, ...tried}]),
  );
  const next = decideAtRest({...given, recovery});
  return next.kind === 'recover' ? next.on : [];
}

/**
 * A Primary component comes only from a bootstrap, a saved view or a member that has kept running. Without any of them,
 * the servers would wait out pc.wait_prim_timeout in vain, as they do after a restart on all controllers.
 */
function cannotFindPrimary(given: BootstrapCase): boolean {
  const mayHaveOtherMembers = given.unseen.length > 0 || given.arbitrators > 0;
  return !mayHaveOtherMembers && given.seen.every((node) => !isUp(node.facts) || onlyWaitsForPeers(node, given));
}

function onlyWaitsForPeers({host, facts}: SeenNode, {hosts, recovery}: BootstrapCase): boolean {
  const hasNoSavedView = facts.gvwstate === 'none' && recovery[host]?.savedView === null;
  const members = addressMembers(facts.configuredAddress ?? '') ?? [];
  const mayBootstrap = facts.bootstrapLeftovers.length > 0 || members.length === 0;
  // The Galera port opens after the crash recovery, which is never interrupted.
  const isListening = hosts.some((peer) => recovery[peer]?.answers[host] === true);
  return isStarting(facts) && hasNoSavedView && !mayBootstrap && isListening;
}

function hasJustStarted({host, facts}: SeenNode, {recovery}: BootstrapCase): boolean {
  const age = recovery[host]?.serverAgeSeconds;
  return isStarting(facts) && age !== undefined && age < startWindowSeconds;
}

/**
 * A server that starts with a saved view waits for exactly the members of that view, without a time limit and before it
 * opens its data (seen with Galera 26.4.23). Galera restores the component only if all of them are present and have
 * saved the same view.
 */
function waitsForever({host, facts}: SeenNode, given: BootstrapCase): boolean {
  const {savedView, serverAgeSeconds = 0} = given.recovery[host] ?? {};
  const savedMembers = savedView?.members.length ?? 0;
  // `deactivating`: a stop was requested, and it ignores SIGTERM while it waits.
  const isWaiting = facts.process === 'running' && ['activating', 'deactivating'].includes(facts.unit.active);
  // An arbitrator that has lost its state comes back under a new identity, so the saved view may count more members
  // than there are servers.
  const running = given.seen.filter((other) => isUp(other.facts)).length;
  const memberIsMissing = running < Math.max(given.hosts.length, savedMembers);
  const viewsDiffer = savedViewIds(given).length > 1;
  // A server whose gvwstate.dat is torn has no readable view and waits forever too. One whose view names only itself
  // does not wait.
  const isOverdue = serverAgeSeconds >= startWindowSeconds && savedMembers !== 1;
  return isWaiting && (isOverdue || (savedMembers > 1 && (memberIsMissing || viewsDiffer)));
}

function savedViewIds({seen, recovery}: BootstrapCase): readonly string[] {
  return [...new Set(seen.flatMap(({host}) => recovery[host]?.savedView?.id ?? []))];
}
