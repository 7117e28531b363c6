// The part of the bootstrap table that the controllers carry out without an operator (docs/database-recovery.md).
// It never decides anything that `decideBootstrap` does not. It only holds decisions back.

import type {Finding} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import {decideBootstrap} from './decide.ts';
import type {BootstrapDecision} from './decision.ts';
import {isStarting, type SeenNode} from './evidence.ts';
import {galeraFinding} from './findings.ts';
import {leavesStopped, serversInMaintenance} from './maintenance.ts';
import {positionOf} from './position.ts';

/** Servers that boot a few seconds apart may still restore their component, which is faster than a bootstrap. */
const restoreWindowSeconds = 15;

export function decideAutomatically(evidence: BootstrapCase): BootstrapDecision {
  // No operator is present to confirm an override.
  const given = {...evidence, overrides: []};
  const decision = decideBootstrap(given);
  if (decision.kind === 'refuse') return decision;
  const inMaintenance = serversInMaintenance(given);
  const stopped = given.seen.filter((node) =>
    inMaintenance.includes(node.host) ? !leavesStopped(decision, node.host) : isStoppedOnPurpose(node, given),
  );
  const blockers = given.seen.flatMap(({host}) => markerBlockers(host, given));
  if (decision.kind === 'join') {
    // A server that is in maintenance does not keep another one from joining the Primary component.
    const missing = decision.missing.filter((host) => !stopped.some((node) => node.host === host));
    if (missing.length > 0 && blockers.length === 0) return {...decision, missing};
  }
  const findings = [...blockers, ...stopped.map(stoppedFinding), ...decisionBlockers(decision, given)];
  return findings.length === 0 ? decision : {kind: 'refuse', row: decision.row, findings};
}

/**
 * The unit state shows the intent. A server that should run but could not start is `failed`. One that was stopped on
 * purpose is `inactive`, and `maintenance on` masks it.
 */
function isStoppedOnPurpose({host, facts: {unit}}: SeenNode, {recovery}: BootstrapCase): boolean {
  const isStopped = ['inactive', 'deactivating'].includes(unit.active) || unit.enabled.startsWith('masked');
  return isStopped && recovery[host]?.automatic?.isHeld !== true;
}

function stoppedFinding({host, facts: {unit}}: SeenNode): Finding {
  return galeraFinding('GaleraStoppedOnPurpose', host, {state: `${unit.active}, ${unit.enabled}`});
}

function markerBlockers(host: HostName, {recovery}: BootstrapCase): readonly Finding[] {
  const markers = recovery[host]?.automatic;
  if (markers === undefined) return [recoveryDeferred(t('the recovery state of {host} could not be read', {host}))];
  return markers.hasUnfinishedWork
    ? [recoveryDeferred(t('an upgrade or a restore is not finished on {host}', {host}))]
    : [];
}

function decisionBlockers(decision: BootstrapDecision, given: BootstrapCase): readonly Finding[] {
  switch (decision.kind) {
    case 'await-start':
      return [stillStarting(decision.on)];
    case 'stop': {
      const young = decision.on.filter((host) => mayStillRestore(host, given));
      return young.length === 0 ? [] : [stillStarting(young)];
    }
    case 'rebuild':
      // The SST would destroy the evidence of the cause, and a cause such as a full disk would make it repeat.
      return decision.on.map((host) =>
        recoveryDeferred(t('{host} was voted out, and only an operator replaces its data', {host})),
      );
    case 'kill-stalled':
      // The server may be working on one large change, or waiting for a lock that an operator holds on purpose.
      return [recoveryDeferred(t('{host} has stalled, and only an operator kills it', {host: decision.on}))];
    case 'bootstrap':
      return [...withoutPosition(decision.on, [], given), ...secondCandidate(decision.on, given)];
    case 'pc-bootstrap':
      return [...withoutPosition(decision.on, decision.members, given), ...secondCandidate(decision.on, given)];
    default:
      return [];
  }
}

/** A server that is still starting can restore nothing without a saved view. */
function mayStillRestore(host: HostName, {seen, recovery}: BootstrapCase): boolean {
  const {savedView, serverAgeSeconds = 0} = recovery[host] ?? {};
  const hasNothingToRestore = savedView === null && seen.some((node) => node.host === host && isStarting(node.facts));
  return serverAgeSeconds < restoreWindowSeconds && !hasNothingToRestore;
}

/** An empty data directory may be a disk that failed to mount, and that disk may hold the newest commits. */
function withoutPosition(candidate: HostName, running: readonly HostName[], given: BootstrapCase): readonly Finding[] {
  const empty = given.seen
    .filter((node) => !running.includes(node.host) && positionOf(node, given.recovery[node.host]).kind !== 'known')
    .map(({host}) => host);
  return [...given.bare, ...empty].map((host) => galeraFinding('GaleraPositionUnproven', host, {candidate}));
}

/**
 * Every server forgets the candidate when it starts. So a record that all of them still have belongs to a bootstrap
 * that failed.
 */
function secondCandidate(candidate: HostName, given: BootstrapCase): readonly Finding[] {
  const recorded = new Set(recoveringHosts(given).map((host) => given.recovery[host]?.automatic?.candidate ?? null));
  const [first = null] = recorded;
  if (recorded.size > 1 || first === null || first === candidate) return [];
  return [galeraFinding('GaleraSecondCandidate', candidate, {first})];
}

/** The hosts on which an automatic bootstrap records its intent. */
export function recoveringHosts(given: BootstrapCase): readonly HostName[] {
  const inMaintenance = serversInMaintenance(given);
  return given.hosts.filter((host) => !inMaintenance.includes(host));
}

function stillStarting(hosts: readonly HostName[]): Finding {
  return galeraFinding('GaleraStillStarting', 'cluster', {hosts: hosts.join(', ')});
}

export function recoveryDeferred(why: Text): Finding {
  return galeraFinding('GaleraRecoveryDeferred', 'cluster', {why});
}
