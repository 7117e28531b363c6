// Combines the histories of the controllers. Each lacks the time in which it was down, and may have been cut off.

import type {History, ObservedPeriod, RecordedIncident} from '../../base/core/cluster-history.ts';
import {amendFinding, findingKey} from '../../base/core/finding.ts';
import {currentStage, incidentEndTime, incidentKey} from '../../base/core/incident.ts';
import {worstLevel} from '../../base/core/level.ts';
import type {Instant} from '../../base/core/reading.ts';
import {relationsOf} from '../findings/catalogue.ts';

/** Observers notice the same incident at slightly different times, and a restart interrupts their observation. */
const slackMs = 30_000;
/** The histories are written once a minute. An open incident that has not been seen for longer than this has ended. */
const forgottenAfterMs = 180_000;

const lastSightingOf = ({course, since, seenUntil}: RecordedIncident): Instant =>
  seenUntil ?? course.at(-1)?.at ?? since;

/** The record that began first, continued by the record that lasted longest. */
function joinRecords(first: RecordedIncident, later: RecordedIncident): RecordedIncident {
  const start = later.witnessed && !first.witnessed && later.since - first.since <= slackMs ? later : first;
  const end = lastSightingOf(later) > lastSightingOf(first) ? later : first;
  const isFinished = currentStage(start) === 'over' && lastSightingOf(end) - lastSightingOf(start) <= slackMs;
  if (isFinished || start === end) return start;
  const own = start.course.filter(({stage}) => stage !== 'over');
  const course = [...own, ...end.course.filter(({at}) => at > (own.at(-1)?.at ?? 0))];
  const {level, seenUntil} = end;
  return {...start, course, level, worst: worstLevel([start.worst, end.worst]), seenUntil};
}

/** Earlier builds dropped the service when they rewrote a history file. */
function withService(incident: RecordedIncident): RecordedIncident {
  const {kind, cause} = incident;
  if (kind !== 'service' || cause.service !== undefined) return incident;
  const service = relationsOf(cause.code).cause?.of;
  return service === undefined ? incident : {...incident, cause: amendFinding(cause, {service})};
}

/** All consoles of a user write to one log, so it can have several records of an incident. */
function isConcurrentRecord(first: RecordedIncident, later: RecordedIncident): boolean {
  const hadEnded = (incidentEndTime(first) ?? Number.POSITIVE_INFINITY) <= later.since;
  return !hadEnded && findingKey(first.cause) === findingKey(later.cause);
}

/**
 * Joins the records of each incident, and sorts the incidents newest first. Each list comes from one observer. An
 * observer that saw an incident end and begin again saw a new one, however close the two are.
 */
export function distinctIncidents(observers: readonly (readonly RecordedIncident[])[]): readonly RecordedIncident[] {
  const records = observers
    .flatMap((incidents, observer) => incidents.map((incident) => ({incident: withService(incident), observer})))
    .sort((a, b) => a.incident.since - b.incident.since);
  const joinedByKey = new Map<string, {incident: RecordedIncident; readonly observers: Set<number>}[]>();
  for (const {incident, observer} of records) {
    const joined = joinedByKey.get(incidentKey(incident)) ?? [];
    joinedByKey.set(incidentKey(incident), joined);
    const twin = joined.find(
      (each) =>
        incident.since <= lastSightingOf(each.incident) + slackMs &&
        (!(incident.witnessed && each.observers.has(observer)) || isConcurrentRecord(each.incident, incident)),
    );
    if (twin === undefined) joined.push({incident, observers: new Set([observer])});
    else {
      twin.incident = joinRecords(twin.incident, incident);
      twin.observers.add(observer);
    }
  }
  return [...joinedByKey.values()]
    .flatMap((joined) => joined.map(({incident}) => incident))
    .sort((a, b) => b.since - a.since);
}

/** What a controller recorded while the others had a majority without it is left out. They recorded the real cause. */
export function clusterIncidents(histories: readonly History[]): readonly RecordedIncident[] {
  const periodAt = ({periods}: History, at: Instant): ObservedPeriod | undefined =>
    periods.find(({from, until}) => from <= at && at <= until);
  const wasCutOff = (history: History, incident: RecordedIncident): boolean => {
    const middle = (incident.since + lastSightingOf(incident)) / 2;
    return (
      periodAt(history, middle)?.hasMajority === false &&
      histories.some((other) => periodAt(other, middle)?.hasMajority === true)
    );
  };
  const newest = Math.max(...histories.map(({periods}) => periods.at(-1)?.until ?? 0));
  const records = histories.map((history) => history.incidents.filter((each) => !wasCutOff(history, each)));
  return distinctIncidents(records).map((incident): RecordedIncident => {
    const at = lastSightingOf(incident);
    if (currentStage(incident) === 'over' || newest - at <= forgottenAfterMs) return incident;
    return {...incident, level: 'ok', course: [...incident.course, {at, stage: 'over'}], seenUntil: undefined};
  });
}

/** `unobservedMs` is the time in which no controller observed the cluster, for example because all of them were down. */
export type Availability = {readonly upMs: number; readonly downMs: number; readonly unobservedMs: number};

type Span = {readonly from: Instant; readonly until: Instant};

/**
 * Users could work if any controller with a majority saw them able to. The time before the first observation and after
 * the last one is not counted.
 */
export function availabilityIn(histories: readonly History[], span: Span): Availability {
  const periods = histories.flatMap((history) => history.periods);
  const known = periods.filter(({users}) => users !== 'unknown');
  const from = Math.max(
    span.from,
    known.reduce((first, each) => Math.min(first, each.from), span.until),
  );
  const until = Math.min(
    span.until,
    periods.reduce((last, each) => Math.max(last, each.until), span.from),
  );
  const up = known.filter(({users, hasMajority}) => users === 'up' && hasMajority);
  const upMs = coveredMs(up, {from, until});
  const knownMs = coveredMs([...up, ...known.filter(({users}) => users === 'down')], {from, until});
  return {upMs, downMs: knownMs - upMs, unobservedMs: Math.max(0, until - from) - knownMs};
}

function coveredMs(periods: readonly Span[], span: Span): number {
  let reached = span.from;
  let covered = 0;
  for (const {from, until} of periods.toSorted((a, b) => a.from - b.from)) {
    const end = Math.min(until, span.until);
    covered += Math.max(0, end - Math.max(from, reached));
    reached = Math.max(reached, end);
  }
  return covered;
}
