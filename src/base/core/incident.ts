// An incident groups the findings that have one cause, and records its timeline from start to end.

import type {Finding} from './finding.ts';
import type {Level} from './level.ts';
import type {Instant} from './reading.ts';
import type {HostName, ServiceId} from './service.ts';

/** `holds` means that the cause is still present. The other stages are the steps of recovery, in order. */
export const incidentStages = ['holds', 'boots', 'starts', 'transfers', 'heals', 'settles', 'over'] as const;
export type IncidentStage = (typeof incidentStages)[number];

/**
 * `blind` means that no controller is reachable. `path` means that one controller is unreachable from here but still
 * works with its peers. `finding` is a finding that no known cause explains.
 */
export const causeKinds = ['blind', 'controller', 'path', 'ordered', 'maintenance', 'service', 'finding'] as const;
export type CauseKind = (typeof causeKinds)[number];

/**
 * A failover of one role. `withinMs` is an upper bound, measured from the last observation of the old holder to the
 * first observation of the new one.
 */
export type RoleFailover = {
  readonly service: ServiceId;
  readonly from: HostName;
  readonly to: HostName;
  readonly withinMs: number;
};

export type Incident = {
  readonly id: string;
  readonly kind: CauseKind;
  /** The latest finding for the cause, without its evidence. */
  readonly cause: Finding;
  readonly since: Instant;
  /** False if the incident was already present when monitoring began. `since` is then the start of monitoring. */
  readonly witnessed: boolean;
  /** The incident has lasted long enough to be reported and stored. */
  readonly confirmed: boolean;
  readonly level: Level;
  readonly worst: Level;
  /** The timeline, oldest first. The last entry is the current stage. */
  readonly course: readonly {readonly at: Instant; readonly stage: IncidentStage}[];
  /** The keys of all findings that it has caused so far. */
  readonly consequences: readonly string[];
  readonly moves: readonly RoleFailover[];
  /** The periods in which a service was unavailable. */
  readonly outages: readonly {readonly service: ServiceId; readonly from: Instant; readonly until: Instant | null}[];
};

export function currentStage({course}: Incident): IncidentStage {
  return course.at(-1)?.stage ?? 'holds';
}

export function incidentEndTime(incident: Incident): Instant | null {
  return currentStage(incident) === 'over' ? (incident.course.at(-1)?.at ?? null) : null;
}

/** When the cause last appeared. This is later than `since` if the cause has cleared and recurred. */
export function latestOnset({since, course}: Incident): Instant {
  return course.slice(1).findLast(({stage}) => stage === 'holds')?.at ?? since;
}

/** Identifies an incident in the same way on all controllers, which its ID does not. */
export function incidentKey({kind, cause}: Incident): string {
  // Until the peers have been queried again, the incident only says that the management path is down.
  if (cause.code === 'ManagementPathLost') return 'unseen';
  if (kind === 'controller') return cause.where;
  // An overloaded host makes many probes fail at the same time, so they share one key.
  if (kind === 'path' || cause.level === 'unknown') return 'unseen';
  return `${kind === 'service' ? cause.service : cause.code}@${cause.where}`;
}

/** An operator caused the incident on purpose. It is shown and stored, but raises no alert. */
export function isPlannedIncident({kind}: Pick<Incident, 'kind'>): boolean {
  return kind === 'ordered' || kind === 'maintenance';
}

export function isAlarming(incident: Incident): boolean {
  return incident.confirmed && !isPlannedIncident(incident) && currentStage(incident) !== 'over';
}

/** The incidents to alert on now. Each is reported once, and again whenever it reaches a new worst level. */
export function alarmsBetween(before: readonly Incident[], after: readonly Incident[]): readonly Incident[] {
  return after
    .filter(isAlarming)
    .filter(({id, worst}) => !before.some((old) => old.id === id && old.confirmed && old.worst === worst));
}

export const retainedIncidents = 200;

/** Merges the confirmed incidents among the updates into `known`, newest first. */
export function mergeIncidents(known: readonly Incident[], updates: readonly Incident[]): readonly Incident[] {
  const fresh = updates.filter((each) => each.confirmed && !known.includes(each));
  if (fresh.length === 0) return known;
  const byId = new Map([...known, ...fresh].map((each) => [each.id, each]));
  return [...byId.values()].sort((a, b) => b.since - a.since).slice(0, retainedIncidents);
}
