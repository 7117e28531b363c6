// Decides which cause a finding is attributed to.

import type {Finding, FindingCode} from '../../base/core/finding.ts';
import {currentStage, type Incident} from '../../base/core/incident.ts';
import type {Instant} from '../../base/core/reading.ts';
import {relationsOf} from '../findings/catalogue.ts';
import {type Cause, causeRank} from './causes.ts';
import {followsFrom, isDiagnosedCause, isDisturbedBy, isSymptomOf} from './consequences.ts';
import {recoveryLimitMs} from './recovery-limit.ts';
import type {Sighting} from './sightings.ts';

/** A consequence may be observed this long before its cause. */
export const leadMs = 15_000;
/** A failover is attributed to a cause that appeared or cleared at most this long before. */
const failoverMs = 60_000;
/** Controllers that boot together respond within this time of each other. */
const bootSpreadMs = 15_000;
/** The controllers that have returned from an outage cannot repair these. */
const needOperator: readonly FindingCode[] = ['ControllerLost', 'GlusterVolumeStopped'];

export type Tracked = Omit<Cause, 'finding'> & {
  readonly incident: Incident;
  /** When the cause was last observed. */
  readonly lastPresentAt: Instant;
  /** When the cause last appeared, recurred or spread to another service. */
  readonly changedAt: Instant;
  /** When the cause began or last recurred. Failover times are counted from here. */
  readonly beganAt: Instant;
};

export type Candidate = Sighting & {
  readonly finding: Finding;
  /** Whether it is still within the time that a failover may take. */
  readonly isPassing: boolean;
  /** Whether it is a service failure that another incident has already reported. */
  readonly hasOwnAlert: boolean;
  /** Whether it was attributed to this incident before, or to one whose cause has cleared since. */
  readonly isInherited: boolean;
};

/**
 * The order in which the causes claim their consequences. The recovery from an outage of all controllers would claim
 * everything, and so tell the operator to wait for a fault that does not clear automatically.
 */
export function keysByPriority(known: readonly Tracked[], causes: readonly Cause[], at: Instant): readonly string[] {
  const hasOutageEnded = known.some(({kind, lastPresentAt}) => kind === 'blind' && at - lastPresentAt > bootSpreadMs);
  // A planned operation stays ahead of the services that it has stopped.
  const ahead =
    hasOutageEnded && causes.some(isLasting) ? causes.filter((each) => isLasting(each) || each.kind === 'ordered') : [];
  const ranked = [...known, ...causes].sort((a, b) => causeRank(a) - causeRank(b));
  return [...new Set([...ahead, ...ranked].map(({key}) => key))];
}

function isLasting({kind, finding}: Cause): boolean {
  return kind === 'ordered' ? finding.params['action'] === 'stop' : needOperator.includes(finding.code);
}

export function isConsequence(cause: Tracked, candidate: Candidate, at: Instant): boolean {
  const {kind, scopes, incident, lastPresentAt, changedAt} = cause;
  const {finding, since, witnessed, isPassing, hasOwnAlert, isInherited} = candidate;
  const holds = lastPresentAt === at;
  if (kind === 'blind' && holds) return true;
  if (kind === 'finding')
    return (
      holds &&
      isSymptomOf(incident.cause, finding) &&
      !hasOwnAlert &&
      (isDiagnosedCause(incident.cause) || Math.abs(since - incident.since) < leadMs)
    );
  if (kind === 'ordered' && finding.code === 'RestartPending' && since >= incident.since)
    return at - lastPresentAt < failoverMs;
  if (kind === 'path')
    return finding.level === 'unknown'
      ? [incident.cause.where, 'cluster'].includes(finding.where)
      : holds && finding.code === 'NoTolerance';
  if (finding.code === 'NoTolerance')
    return (
      (holds || at - lastPresentAt < failoverMs || currentStage(incident) !== 'over') &&
      (since >= incident.since - leadMs || (holds && isInherited))
    );
  if (since < incident.since - leadMs || (incident.witnessed && !witnessed)) return false;
  // Neither a planned operation nor a boot explains a failed unit.
  const isCrash = finding.params['state'] === 'failed' && kind !== 'service';
  const isNewFault = currentStage(incident) === 'over' && !holds && relationsOf(finding.code).cause !== undefined;
  if (hasOwnAlert || isCrash || isNewFault) return false;
  if (finding.code === 'VipDuplicate')
    return (
      holds &&
      ['KeepalivedDown', 'NodePartitioned'].includes(incident.cause.code) &&
      String(finding.params['owners']).split(', ').includes(incident.cause.where)
    );
  if (!holds && at - lastPresentAt > recoveryLimitMs(kind, finding)) return false;
  if (scopes.some((scope) => followsFrom(scope, finding))) return true;
  const isNearChange = !holds || kind === 'ordered' || since - changedAt < failoverMs;
  return isNearChange && isPassing && scopes.some((scope) => isDisturbedBy(scope, finding));
}
