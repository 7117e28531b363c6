// Decides how to recover a Galera cluster that does not serve. This pure function implements rows B1 to B14 of
// docs/development/services.md#galera-bootstrap; the first matching row wins.

import type {HostName} from '../../../base/core/service.ts';
import {decideAtRest} from './at-rest.ts';
import {type BootstrapCase, bootstrapCaseFromEvidence} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {type GaleraEvidence, isEmptyNode} from './evidence.ts';
import {galeraFinding} from './findings.ts';
import {decideJoin} from './join.ts';
import {withoutJoinersInMaintenance} from './maintenance.ts';
import {decideNonPrimary} from './non-primary.ts';
import {describeSides, primarySides} from './sides.ts';
import {decideKillStalled} from './stalled.ts';
import {decideStarting} from './starting.ts';
import {decideRebuild} from './voted-out.ts';

export function decideBootstrap(given: BootstrapCase): BootstrapDecision {
  const decision =
    refuseSplitBrain(given) ??
    refuseOtherDatadir(given) ??
    decideRebuild(given) ??
    decideKillStalled(given) ??
    decideJoin(given) ??
    decideStarting(given) ??
    decideNonPrimary(given) ??
    decideAtRest(given);
  return withoutJoinersInMaintenance(decision, given);
}

/** If the data directory is elsewhere, stale files in /var/lib/mysql would be mistaken for the node's position. */
function refuseOtherDatadir({seen}: BootstrapCase): BootstrapDecision | undefined {
  const findings = seen.flatMap(({host, facts: {otherDatadir: path}}) =>
    path === undefined ? [] : [galeraFinding('GaleraDatadirElsewhere', host, {path})],
  );
  return findings.length === 0 ? undefined : {kind: 'refuse', row: 'B6a', findings};
}

/** B2: only an operator can choose between the sides of a split-brain (docs/development/services.md#split-brain). */
function refuseSplitBrain({seen}: BootstrapCase): BootstrapDecision | undefined {
  const components = primarySides(seen);
  if (components.length < 2) return undefined;
  const sides = describeSides(components);
  return {
    kind: 'refuse',
    row: 'B2',
    findings: [galeraFinding('GaleraBootstrapSplit', 'cluster', {sides}, 'resolve-split-brain')],
  };
}

/**
 * The node that `start` may bootstrap without overrides or recovery readings: the last node to leave in a clean
 * shutdown (B9), or the first node if none has data (B7). Returns undefined if `bootstrap-galera` is needed.
 */
export function plainStart(
  evidence: readonly GaleraEvidence[],
  clusterName: string,
): {readonly row: 'B7' | 'B9'; readonly on: HostName} | undefined {
  const decision = decideBootstrap(bootstrapCaseFromEvidence(evidence, clusterName));
  if (decision.kind === 'bootstrap')
    return decision.row === 'B9' && decision.accepted.length === 0 ? {row: 'B9', on: decision.on} : undefined;
  const [first] = evidence;
  return decision.row === 'B7' && first !== undefined && evidence.every(isEmptyNode)
    ? {row: 'B7', on: first.host}
    : undefined;
}
