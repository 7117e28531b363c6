// An Incident: one cause with its consequences, its course and its end. Findings are its evidence.

import type {Finding} from './finding.ts';
import type {Level} from './level.ts';
import type {Instant} from './reading.ts';
import type {HostName, ServiceId} from './service.ts';

/** `holds`: the cause is there. The others are the way back, in their order. */
export const incidentStages = ['holds', 'boots', 'starts', 'transfers', 'heals', 'settles', 'over'] as const;
export type IncidentStage = (typeof incidentStages)[number];

/** `blind`: no controller can be reached; `path`: one, and its peers work with it; `finding`: nothing explains it. */
export const causeKinds = ['blind', 'controller', 'path', 'ordered', 'maintenance', 'service', 'finding'] as const;
export type CauseKind = (typeof causeKinds)[number];

/** A role that went to another controller. `withinMs` is an upper bound: from the last sign of the old holder to the first of the new. */
export type RoleMove = {
  readonly service: ServiceId;
  readonly from: HostName;
  readonly to: HostName;
  readonly withinMs: number;
};

export type Incident = {
  readonly id: string;
  readonly kind: CauseKind;
  /** As it was last found, without its evidence. */
  readonly cause: Finding;
  readonly since: Instant;
  /** false: it was there when the watching began, and `since` is that moment. */
  readonly witnessed: boolean;
  /** It has lasted long enough to be told to a person, and kept. */
  readonly confirmed: boolean;
  readonly level: Level;
  readonly worst: Level;
  /** Oldest first; the last one is where it stands. */
  readonly course: readonly {readonly at: Instant; readonly stage: IncidentStage}[];
  /** Keys of all findings that ever followed from it. */
  readonly consequences: readonly string[];
  readonly moves: readonly RoleMove[];
  /** Times in which a service served nobody. */
  readonly outages: readonly {readonly service: ServiceId; readonly from: Instant; readonly until: Instant | null}[];
};

export function currentStage({course}: Incident): IncidentStage {
  return course.at(-1)?.stage ?? 'holds';
}

export function endOf(incident: Incident): Instant | null {
  return currentStage(incident) === 'over' ? (incident.course.at(-1)?.at ?? null) : null;
}

/** Somebody asked for it: it is shown and kept, and wakes nobody. */
export function isOrdered({kind}: Pick<Incident, 'kind'>): boolean {
  return kind === 'ordered' || kind === 'maintenance';
}

export function isAlarming(incident: Incident): boolean {
  return incident.confirmed && !isOrdered(incident) && currentStage(incident) !== 'over';
}

/** What a person is to be told now: each incident once, and once more where it got worse than it had been. */
export function alarmsBetween(before: readonly Incident[], after: readonly Incident[]): readonly Incident[] {
  return after
    .filter(isAlarming)
    .filter(({id, worst}) => !before.some((old) => old.id === id && old.confirmed && old.worst === worst));
}

export const retainedIncidents = 200;

/** `known` with the newer state of the confirmed ones among `news`; newest first. */
export function withIncidents(known: readonly Incident[], news: readonly Incident[]): readonly Incident[] {
  const fresh = news.filter((each) => each.confirmed && !known.includes(each));
  if (fresh.length === 0) return known;
  const byId = new Map([...known, ...fresh].map((each) => [each.id, each]));
  return [...byId.values()].sort((a, b) => b.since - a.since).slice(0, retainedIncidents);
}
