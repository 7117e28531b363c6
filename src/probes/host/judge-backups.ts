// Judges the age of the nightly database backups, so that a stopped backup is noticed before it is needed.

import type {Finding} from '../../core/finding.ts';
import {readingValue} from '../../core/reading.ts';
import {readingOf} from '../../core/snapshot.ts';
import type {JudgeInput} from '../judge-types.ts';

/** One nightly backup may be missed because of an outage or maintenance. Two missed backups are reported. */
const maxBackupAgeHours = 50;

/** Reports nothing if there has never been a backup: either the cluster is new, or the failed unit is reported. */
export function backupFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  if (config.backup.at === false) return [];
  const times = config.nodes.controllers
    .flatMap(({hostname}) => readingValue(readingOf(snapshot, 'host', hostname))?.backups ?? [])
    .map(backupTime)
    .filter((time) => !Number.isNaN(time));
  if (times.length === 0) return [];
  const hours = Math.floor((snapshot.at - Math.max(...times)) / 3_600_000);
  if (hours <= maxBackupAgeHours) return [];
  return [{code: 'BackupsOld', level: 'warning', where: 'cluster', service: 'host', params: {hours}, remedy: 'backup'}];
}

/** Converts a backup name such as 20261218T023000Z to milliseconds. Returns NaN for any other name. */
function backupTime(name: string): number {
  return Date.parse(name.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z'));
}
