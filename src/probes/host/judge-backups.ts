// Judges the age, completeness and verification of backups, so that a useless backup is noticed before it is needed.

import {type BackupKind, type BackupResult, backupTime} from '../../base/core/backup-results.ts';
import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {JudgeInput} from '../judge-types.ts';

/** One nightly backup may be missed because of an outage or maintenance. Two missed backups are reported. */
const maxBackupAgeHours = 50;
/** An hourly snapshot can take several hours after users have written much. */
const maxHourlySnapshotAgeHours = 6;
/** Verifications run weekly, and two nights may be missed. */
const maxVerificationAgeDays = 9;

const units: Readonly<Record<BackupKind, string>> = {dump: 'hpcha-backup', snapshot: 'hpcha-archive'};
const warning = {level: 'warning', service: 'host'} as const;

type HostResult = BackupResult & {readonly host: HostName};

/** Reports no age if there has never been a backup: either the cluster is new, or the failed unit is reported. */
export function backupFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  const hosts = config.nodes.controllers.map(({hostname}) => ({
    host: hostname,
    facts: readingValue(readingOf(snapshot, 'host', hostname)),
  }));
  const kinds: readonly BackupKind[] = config.backup.repository === undefined ? ['dump'] : ['dump', 'snapshot'];
  const results = hosts
    .flatMap(({host, facts}) => (facts?.backupResults ?? []).map((result): HostResult => ({...result, host})))
    .filter(({kind}) => kinds.includes(kind));
  // Any controller can have the newest result, so nothing is concluded from its absence while one is unread.
  const areAllRead = hosts.every(({facts}) => facts !== undefined);
  const failures = results
    .filter((result) => !result.passed && (result.kind === 'dump' || (areAllRead && isNewest(result, results))))
    .map(failureFinding);
  const hoursSince = (name: string): number => (snapshot.at - backupTime(name)) / 3_600_000;
  const ages = hosts.flatMap(({facts}) => (facts?.backups ?? []).map(hoursSince)).filter((age) => !Number.isNaN(age));
  if (config.backup.at === false || ages.length === 0) return failures;
  const hours = Math.floor(Math.min(...ages));
  if (hours > maxBackupAgeHours)
    return [{...warning, code: 'BackupsOld', where: 'cluster', params: {hours}, remedy: 'backup'}, ...failures];
  // Recordings of older versions have no results, and nothing can be said about them.
  if (hosts.some(({facts}) => facts?.backupResults === undefined)) return failures;
  const isUnverified = (kind: BackupKind): boolean => {
    const verifications = results.filter((result) => result.kind === kind && result.aspect === 'restore');
    if (verifications.length === 0) return Math.max(...ages) > maxBackupAgeHours;
    return verifications.every(({time}) => hoursSince(time) > maxVerificationAgeDays * 24);
  };
  const oldSnapshots = areAllRead ? oldSnapshotFindings(results, config, hoursSince) : [];
  return [...oldSnapshots, ...failures, ...kinds.filter(isUnverified).map(unverifiedFinding)];
}

/** A snapshot that hangs or is never started records no failure, so only the age of the last result shows it. */
function oldSnapshotFindings(
  results: readonly HostResult[],
  {backup}: ClusterConfig,
  hoursSince: (time: string) => number,
): readonly Finding[] {
  const finished = results.filter(({kind, aspect}) => kind === 'snapshot' && aspect === 'content');
  if (finished.length === 0) return [];
  const hours = Math.floor(Math.min(...finished.map(({time}) => hoursSince(time))));
  const maxHours = backup.every === 'hourly' ? maxHourlySnapshotAgeHours : maxBackupAgeHours;
  return hours > maxHours ? [{...warning, code: 'BackupSnapshotsOld', where: 'cluster', params: {hours}}] : [];
}

/** The controllers take turns with snapshots, so only the newest result counts. Each has its own dumps. */
function isNewest({kind, aspect, time}: HostResult, results: readonly HostResult[]): boolean {
  return !results.some((other) => other.kind === kind && other.aspect === aspect && other.time > time);
}

function failureFinding({host, kind, aspect}: HostResult): Finding {
  const params = {host, unit: units[kind]};
  return aspect === 'content'
    ? {...warning, code: 'BackupIncomplete', where: host, params, remedy: 'backup'}
    : {...warning, code: 'BackupVerifyFailed', where: host, params, remedy: 'backup verify'};
}

function unverifiedFinding(kind: BackupKind): Finding {
  const params = {unit: units[kind], days: maxVerificationAgeDays};
  return {...warning, code: 'BackupUnverified', where: 'cluster', params, remedy: 'backup verify'};
}
