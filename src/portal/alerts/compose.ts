// Writes the subject and text of the alerts about an incident.

import {createHash} from 'node:crypto';
import type {Incident} from '../../base/core/incident.ts';
import {formatDateTime, formatDuration} from '../../base/core/quantity.ts';
import type {Instant} from '../../base/core/reading.ts';
import {remedyCommand} from '../../base/core/remedy.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {uiText} from '../../base/text/console.ts';
import {alertText} from '../../base/text/incidents.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {incidentJson} from '../../engine/incidents/report.ts';
import {consequencesOf, incidentSummary, type ReportLocale} from '../../engine/incidents/summary.ts';
import type {Alert} from './alert.ts';
import {type Entry, entryId, progress} from './outbox.ts';

export type Letterhead = ReportLocale & {readonly cluster: string; readonly sender: HostName};

/** An alert that waited longer than this states when its incident began. */
const lateMs = 60_000;

/** The text is stored in the outbox, because the incident may be over by the time that it is sent. */
export function describeIncident(
  incident: Incident,
  judgement: Judgement,
  letterhead: Letterhead,
): Pick<Entry, 'what' | 'firing'> {
  const {cause, level, id} = incident;
  const {language, cluster} = letterhead;
  const what = findingText(cause, language);
  const head = judgement.findings.find(({heads}) => heads === id) ?? cause;
  const remedy =
    consequencesOf(id, judgement).find((each) => each.level === 'critical')?.remedy ?? cause.remedy ?? 'status';
  const advice = alertText(language, 'remedy', {command: remedyCommand(remedy)});
  return {
    what,
    firing: {
      subject: subjectOf(cluster, uiText(language, `level.${level}`), what),
      text: `${incidentSummary(head, judgement, letterhead)}\n${advice}`,
      // The peers and the file get it as JSON, and every controller must send the same.
      incident: JSON.parse(JSON.stringify(incidentJson(incident))),
    },
  };
}

/** `message` is a value of `progress`. */
export function alertOf(entry: Entry, message: number, letterhead: Letterhead, now: Instant): Alert {
  const {cluster, sender, language} = letterhead;
  const {key, what, firing} = entry;
  const id = createHash('sha256')
    .update(`${cluster} ${entryId(entry)} ${message}`)
    .digest('hex')
    .slice(0, 32);
  const common = {id, cluster, sender, key, level: entry.level === progress.critical ? 'critical' : 'warning'} as const;
  const signed = (...lines: readonly string[]): string =>
    `${lines.join('\n')}\n\n${alertText(language, 'from', {host: sender})}`;
  if (message === progress.resolved) {
    const subject = subjectOf(cluster, alertText(language, 'over'), what);
    const time = formatDuration(entry.seenAt - entry.since);
    return {...common, state: 'resolved', subject, text: signed(alertText(language, 'ended', {what, time}))};
  }
  const text = signed(...delayNote(entry, letterhead, now), firing?.text ?? what);
  return {...common, state: 'firing', subject: what, ...firing, text};
}

function delayNote(entry: Entry, {language, zoneOffsetMinutes}: Letterhead, now: Instant): readonly string[] {
  const local = (at: Instant): string => formatDateTime(at + zoneOffsetMinutes * 60_000);
  const since = local(entry.since);
  if (entry.ended) return [alertText(language, 'late-ended', {since, until: local(entry.seenAt)})];
  const isLate = entry.delivered === progress.none && now - entry.recordedAt > lateMs;
  return isLate ? [alertText(language, 'late', {since})] : [];
}

function subjectOf(cluster: string, word: string, what: string): string {
  return `[${cluster}] ${word}: ${what}`.slice(0, 160);
}
