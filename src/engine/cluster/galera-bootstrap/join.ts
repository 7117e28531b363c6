// Row B1 of docs/development/services.md#galera-bootstrap: a Primary component exists, so the stopped servers simply
// join it.

import {applyOverrides, type Finding} from '../../../base/core/finding.ts';
import {settingsBlockers} from './at-rest.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';
import {isPrimary, isUp, type SeenNode, stateOf} from './evidence.ts';
import {galeraFinding, unreachableNodeFindings} from './findings.ts';
import {joinBlockers} from './join-blockers.ts';
import {lacksGrastate, positionOf} from './position.ts';

export function decideJoin(given: BootstrapCase): BootstrapDecision | undefined {
  const primary = given.seen.filter(({facts}) => isPrimary(facts));
  if (primary.length === 0) return undefined;
  const names = primary.map(({host}) => host);
  const outside = given.seen.filter((each) => !primary.includes(each));
  const missing = outside.filter(({facts}) => !isUp(facts)).map(({host}) => host);
  const unreachableNotices = given.unseen.map(({host, why}) =>
    galeraFinding('GaleraUnseenWithPrimary', host, {why, names: names.join(', ')}),
  );
  const {blockers, accepted} = applyOverrides(minorityLockBlockers(given), given.overrides);
  const findings = [
    ...outside.flatMap((node) => startBlockers(node, primary, given)),
    ...(missing.length === 0 ? unreachableNotices : blockers),
  ];
  if (missing.length === 0 || findings.length > 0) {
    const exists = galeraFinding('GaleraPrimaryExists', 'cluster', {names: names.join(', ')});
    return {kind: 'refuse', row: 'B1', findings: [exists, ...findings]};
  }
  const withoutUuid = outside.filter(
    (node) => lacksGrastate(node) && positionOf(node, given.recovery[node.host]).kind === 'unknown',
  );
  if (withoutUuid.length > 0) return {kind: 'recover', row: 'B11', on: withoutUuid.map(({host}) => host)};
  // Joining a Primary component cannot split it, so an unreachable controller does not block the others.
  return {
    kind: 'join',
    row: 'B1',
    primary: names,
    missing,
    without: given.unseen
      .filter(({host, isPoweredOff}) => isPoweredOff || accepted.some(({where}) => where === host))
      .map(({host}) => host),
    accepted: unreachableNotices,
  };
}

function startBlockers(node: SeenNode, primary: readonly SeenNode[], given: BootstrapCase): readonly Finding[] {
  const {host, facts} = node;
  if (isUp(facts)) return [galeraFinding('GaleraBootstrapBusy', host, {state: stateOf(facts)})];
  const settings = settingsBlockers(node, given);
  if (settings.length > 0) return settings;
  const position = positionOf(node, given.recovery[host]);
  const seqno = position.kind === 'known' ? position.seqno : -1n;
  if (!lacksGrastate(node)) return joinBlockers(node, seqno, primary);
  if (position.kind === 'failed') return [galeraFinding('GaleraGrastateUnreadable', host, {})];
  if (position.kind !== 'known') return [];
  const grastate = {uuid: position.uuid, seqno, safeToBootstrap: null};
  return joinBlockers({...node, facts: {...facts, grastate}}, seqno, primary);
}

/** A minority gets the cluster lock only through `Plan.without`, so the operator must confirm that the rest are off. */
function minorityLockBlockers(given: BootstrapCase): readonly Finding[] {
  const findings = unreachableNodeFindings(given);
  const isMinority = findings.some(({where}) => where === 'cluster');
  return isMinority ? findings.filter(({where}) => where !== 'cluster') : [];
}
