// The full report of an incident, as text, as Markdown for a ticket, and as JSON.

import type {Incident} from '../../base/core/incident.ts';
import {currentStage, incidentEndTime, isPlannedIncident} from '../../base/core/incident.ts';
import type {Language} from '../../base/core/message.ts';
import {formatClock, formatDateTime, formatDuration} from '../../base/core/quantity.ts';
import type {Instant} from '../../base/core/reading.ts';
import {uiText} from '../../base/text/console.ts';
import {incidentText} from '../../base/text/incidents.ts';
import {findingText} from '../findings/catalogue.ts';
import type {ReportLocale} from './summary.ts';
import {moveText} from './summary.ts';

function gapLines({moves, outages}: Incident, {language, zoneOffsetMinutes}: ReportLocale): readonly string[] {
  const out = outages.map(({service, from, until}) =>
    incidentText(language, until === null ? 'outage.open' : 'outage', {
      service,
      clock: formatClock(from, zoneOffsetMinutes),
      time: formatDuration((until ?? from) - from),
    }),
  );
  return [...moves.map((move) => moveText(move, language)), ...out, incidentText(language, 'no-gap')];
}

/** The possible data loss, according to docs/development/services.md#loss-windows. */
function lossLines(incident: Incident, language: Language): readonly string[] {
  const {kind, witnessed, worst, moves} = incident;
  if (!witnessed || kind === 'blind') return [incidentText(language, 'lost.unknown')];
  const roles = (['redis', 'slurm', 'keepalived'] as const).filter((role) =>
    moves.some(({service}) => service === role),
  );
  const lines = [...roles, ...(worst === 'critical' ? (['critical'] as const) : [])].map((id) =>
    incidentText(language, `lost.${id}`),
  );
  return lines.length === 0 || isPlannedIncident(incident) ? [incidentText(language, 'lost.none')] : lines;
}

function preventionLines({kind, cause}: Incident, language: Language): readonly string[] {
  return kind === 'ordered' || kind === 'maintenance'
    ? []
    : [incidentText(language, `prevent.${kind}`, {host: cause.where, code: cause.code})];
}

/**
 * The start time, the severity and the duration. A record without an end may be left over from an observer that has
 * stopped, so only a caller that monitors the cluster can know that it `isOngoing`.
 */
export function summaryLine(
  incident: Incident,
  {language, zoneOffsetMinutes}: ReportLocale,
  isOngoing = false,
): string {
  const end = incidentEndTime(incident);
  const withoutEnd = incidentText(language, isOngoing ? 'ongoing' : 'open');
  const when = formatDateTime(incident.since + zoneOffsetMinutes * 60_000);
  const level = isPlannedIncident(incident)
    ? incidentText(language, 'ordered')
    : uiText(language, `level.${incident.worst}`);
  return `${when}  ${level}  ${end === null ? withoutEnd : formatDuration(end - incident.since)}`;
}

export function reportSections(
  incident: Incident,
  locale: ReportLocale,
): readonly {readonly title: string; readonly lines: readonly string[]}[] {
  const {language, zoneOffsetMinutes} = locale;
  const sections = [
    [
      'cause',
      [findingText(incident.cause, language), ...(incident.witnessed ? [] : [incidentText(language, 'unwitnessed')])],
    ],
    [
      'course',
      incident.course.map(
        ({at, stage}) => `${formatClock(at, zoneOffsetMinutes)} ${incidentText(language, `stage.${stage}`)}`,
      ),
    ],
    ['gaps', gapLines(incident, locale)],
    ['lost', lossLines(incident, language)],
    ['prevent', preventionLines(incident, language)],
    [
      'followed',
      incident.consequences.length === 0
        ? []
        : [[...new Set(incident.consequences.map((key) => key.split('@')[0]))].join(', ')],
    ],
  ] as const;
  return sections.flatMap(([id, lines]) =>
    lines.length === 0 ? [] : [{title: incidentText(language, `title.${id}`), lines}],
  );
}

export function reportLines(incident: Incident, locale: ReportLocale): readonly string[] {
  const sections = reportSections(incident, locale).flatMap(({title, lines}) => [
    title,
    ...lines.map((line) => `  ${line}`),
  ]);
  return [`${incident.id}  ${summaryLine(incident, locale)}`, ...sections];
}

/** Markdown characters are escaped, because the messages contain untrusted text from the controllers. */
export function incidentMarkdown(incident: Incident, locale: ReportLocale): readonly string[] {
  const item = (line: string): string => `- ${line.replaceAll(/[\\`*_[\]<>&]/g, '\\$&').replaceAll('\n', ' ')}`;
  const sections = reportSections(incident, locale).flatMap(({title, lines}) => [
    `### ${title}`,
    '',
    ...lines.map(item),
    '',
  ]);
  return [`## ${incident.id}`, '', summaryLine(incident, locale), '', ...sections];
}

export function incidentJson(incident: Incident): object {
  const iso = (at: Instant | null): string | null => (at === null ? null : new Date(at).toISOString());
  const {id, kind, cause, witnessed, level, worst, consequences} = incident;
  return {
    ...{id, kind, ordered: isPlannedIncident(incident), witnessed, level, worst, stage: currentStage(incident)},
    since: iso(incident.since),
    until: iso(incidentEndTime(incident)),
    cause: {code: cause.code, where: cause.where, what: findingText(cause, 'en')},
    course: incident.course.map(({at, stage}) => ({at: iso(at), stage})),
    moves: incident.moves.map(({withinMs, ...move}) => ({...move, within_ms: Math.round(withinMs)})),
    outages: incident.outages.map(({service, from, until}) => ({service, from: iso(from), until: iso(until)})),
    may_have_lost: lossLines(incident, 'en'),
    prevention: preventionLines(incident, 'en'),
    consequences,
  };
}
