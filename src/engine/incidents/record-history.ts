// Adds one judgement to the history that a controller keeps: whether users could work, incidents and verified backups.

import {backupTime} from '../../base/core/backup-results.ts';
import type {BackupVerification, History, ObservedPeriod} from '../../base/core/cluster-history.ts';
import {currentStage} from '../../base/core/incident.ts';
import {readingValue} from '../../base/core/reading.ts';
import {majorityOf} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {UserActivityLevels} from '../../base/core/user-checks.ts';
import type {Judgement} from '../../base/core/verdict.ts';

/** Judgements arrive about once a second. After a longer pause, the time in between counts as not observed. */
const maxGapMs = 15_000;
/** These bound a month's file while something flaps. The oldest entries are dropped. */
const maxPeriods = 10_000;
const maxIncidents = 500;

export function recordHistory(history: History, judgement: Judgement, snapshot: Snapshot): History {
  const updates = (judgement.incidents ?? [])
    .filter(({confirmed}) => confirmed)
    .map((incident) => (currentStage(incident) === 'over' ? incident : {...incident, seenUntil: judgement.at}));
  const incidents = new Map([...history.incidents, ...updates].map((incident) => [incident.id, incident]));
  return {
    periods: withObservation(history.periods, judgement).slice(-maxPeriods),
    incidents: [...incidents.values()].slice(-maxIncidents),
    verifications: distinctVerifications([...history.verifications, ...verificationsIn(snapshot)]),
  };
}

/**
 * Running jobs counts only when it fails. It stays unknown at a site that refuses the test job, and submitting jobs
 * already shows whether Slurm was observed.
 */
function availabilityOf({run, ...others}: UserActivityLevels): ObservedPeriod['users'] {
  const levels = Object.values(others);
  if ([run, ...levels].includes('critical')) return 'down';
  return levels.length === 0 || levels.includes('unknown') ? 'unknown' : 'up';
}

function withObservation(periods: readonly ObservedPeriod[], judgement: Judgement): readonly ObservedPeriod[] {
  const {at} = judgement;
  const users = availabilityOf(judgement.users ?? {});
  const controllers = Object.values(judgement.controllers);
  const hasMajority = controllers.filter(({reach}) => reach === 'seen').length >= majorityOf(controllers.length);
  const current = {from: at, until: at, users, hasMajority} as const;
  const last = periods.at(-1);
  // The clock may also have been set back.
  if (last === undefined || Math.abs(at - last.until) > maxGapMs) return [...periods, current];
  const extended = [...periods.slice(0, -1), {...last, until: Math.max(at, last.until)}];
  return last.users === users && last.hasMajority === hasMajority ? extended : [...extended, current];
}

function verificationsIn(snapshot: Snapshot): readonly BackupVerification[] {
  return Object.entries(snapshot.hosts.host).flatMap(([host, reading]) =>
    (readingValue(reading)?.backupResults ?? [])
      .filter(({aspect, time}) => aspect === 'restore' && !Number.isNaN(backupTime(time)))
      .map(({kind, time, passed}) => ({host, kind, at: backupTime(time), passed})),
  );
}

export function distinctVerifications(all: readonly BackupVerification[]): readonly BackupVerification[] {
  return [...new Map(all.map((each) => [`${each.host} ${each.kind} ${each.at}`, each])).values()];
}
