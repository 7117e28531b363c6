// Decides how a Galera that does not serve comes back: rows B1 to B14 of docs/services.md#galera-bootstrap. Pure.

import type {HostName} from '../../core/service.ts';
import {decideAtRest} from './at-rest.ts';
import {type BootstrapCase, caseOf} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {type GaleraEvidence, historyOf, isFresh, shortUuid} from './evidence.ts';
import {galeraFinding} from './findings.ts';
import {decideJoin} from './join.ts';
import {decideNonPrimary} from './non-primary.ts';
import {primarySides} from './sides.ts';
import {decideStarting} from './starting.ts';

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

export type {BootstrapDecision} from './decision.ts'; // FORWARD
export {decideJoin} from './join.ts'; // FORWARD
