// An incident in words: one line for whoever is woken, a report for the ticket, JSON for programs.

import type {Finding} from '../core/finding.ts';
import {compareLevels} from '../core/finding.ts';
import type {Incident, RoleMove} from '../core/incident.ts';
import {currentStage, endOf, isOrdered} from '../core/incident.ts';
import type {Language} from '../core/message.ts';
import {formatClock, formatDateTime, formatDuration} from '../core/quantity.ts';
import type {Instant} from '../core/reading.ts';
import type {Judgement} from '../core/verdict.ts';
import {word} from '../text/cells.ts';
import {uiText} from '../text/console.ts';
import {findingText} from '../text/findings.ts';
import {incidentText} from '../text/incidents.ts';
import {interruptions} from './causes.ts';

export type Voice = {readonly language: Language; readonly zoneOffsetMinutes: number};

export function consequencesOf(id: string | undefined, {findings}: Pick<Judgement, 'findings'>): readonly Finding[] {
  return id === undefined ? [] : findings.filter(({follows}) => follows === id);
}

export function incidentOf({heads}: Finding, {incidents}: Pick<Judgement, 'incidents'>): Incident | undefined {
  return incidents?.find(({id}) => id === heads);
}

/** Causes and what nothing explains, worst first; a cause is as bad as the worst that follows from it. */
export function headlines(judgement: Judgement): readonly Finding[] {
  const heads = judgement.findings.filter(({follows}) => follows === undefined);
  return heads
    .map((each) => ({...each, level: incidentOf(each, judgement)?.level ?? each.level}))
    .sort((a, b) => compareLevels(a.level, b.level));
}

/** What happened, what became of it, what still works and what may not happen now. A finding without a story is its own sentence. */
export function storyLine(head: Finding, judgement: Judgement, voice: Voice): string {
  const {language} = voice;
  const incident = incidentOf(head, judgement);
  if (incident === undefined || incident.kind === 'finding') return findingText(head, language);
  const effects = consequencesOf(incident.id, judgement);
  const grave = effects.find(({level}) => level === 'critical');
  const moves =
    currentStage(incident) === 'holds' ? incident.moves.filter(({service}) => service === 'keepalived') : [];
  const relapses = isOrdered(incident) ? 0 : incident.course.filter(({stage}) => stage === 'holds').length - 1;
  const sentences = [
    opening(incident, head, effects, voice),
    ...(grave === undefined ? [] : [findingText(grave, language)]),
    ...(relapses > 1 ? [incidentText(language, 'again', {count: relapses})] : []),
    ...moves.map((move) => moveText(move, language)),
    ...(judgement.level === 'warning' && incident.kind !== 'path' ? whatWorks(judgement, language) : []),
  ];
  return `${sentences.map((sentence) => sentence.replace(/\.$/, '')).join('. ')}.`;
}

function opening(
  incident: Incident,
  head: Finding,
  effects: readonly Finding[],
  {language, zoneOffsetMinutes}: Voice,
): string {
  const what = findingText(head, language);
  const stage = currentStage(incident);
  const clock = formatClock(incident.since, zoneOffsetMinutes);
  if (stage !== 'holds') {
    const services = servicesOf(effects.filter(({service}) => service !== 'host')) || head.where;
    return incidentText(language, 'waits', {what, stage: incidentText(language, `stage.${stage}`), services});
  }
  if (!incident.witnessed || (what.includes('. ') && head.code !== 'ControllerLost')) return what;
  return head.code === 'ControllerLost'
    ? incidentText(language, 'gone', {host: head.where, clock})
    : incidentText(language, 'since', {what, clock});
}

function servicesOf(findings: readonly Finding[]): string {
  return [...new Set(findings.flatMap(({service}) => service ?? []))].join(', ');
}

function whatWorks({findings, tolerance, services: all}: Judgement, language: Language): readonly string[] {
  const services = servicesOf(findings.filter(({code, level}) => level !== 'info' && interruptions.includes(code)));
  const isWhole =
    Object.values(all).every(({line}) => line.en !== word('not-asked').en) &&
    !findings.some(({code}) => code === 'SlurmAccountingDown');
  return [
    ...(services !== ''
      ? [incidentText(language, 'fails-over', {services})]
      : isWhole
        ? [incidentText(language, 'goes-on')]
        : []),
    ...(tolerance === 0 ? [incidentText(language, 'last')] : []),
  ];
}

function moveText({withinMs, ...move}: RoleMove, language: Language): string {
  return incidentText(language, move.service === 'keepalived' ? 'moved.keepalived' : 'moved', {
    ...move,
    time: formatDuration(withinMs),
  });
}

function gapLines({moves, outages}: Incident, {language, zoneOffsetMinutes}: Voice): readonly string[] {
  const out = outages.map(({service, from, until}) =>
    incidentText(language, until === null ? 'outage.open' : 'outage', {
      service,
      clock: formatClock(from, zoneOffsetMinutes),
      time: formatDuration((until ?? from) - from),
    }),
  );
  return [...moves.map((move) => moveText(move, language)), ...out, incidentText(language, 'no-gap')];
}

/** By the windows of docs/services.md#loss-windows. */
function lossLines(incident: Incident, language: Language): readonly string[] {
  const {kind, witnessed, worst, moves} = incident;
  if (!witnessed || kind === 'blind') return [incidentText(language, 'lost.unknown')];
  const roles = (['redis', 'slurm', 'keepalived'] as const).filter((role) =>
    moves.some(({service}) => service === role),
  );
  const lines = [...roles, ...(worst === 'critical' ? (['critical'] as const) : [])].map((id) =>
    incidentText(language, `lost.${id}`),
  );
  return lines.length === 0 || isOrdered(incident) ? [incidentText(language, 'lost.none')] : lines;
}

function preventionLines({kind, cause}: Incident, language: Language): readonly string[] {
  return kind === 'ordered' || kind === 'maintenance'
    ? []
    : [incidentText(language, `prevent.${kind}`, {host: cause.where, code: cause.code})];
}

/** When, how bad, how long. */
export function summaryLine(incident: Incident, {language, zoneOffsetMinutes}: Voice): string {
  const end = endOf(incident);
  const when = formatDateTime(incident.since + zoneOffsetMinutes * 60_000);
  const level = isOrdered(incident) ? incidentText(language, 'ordered') : uiText(language, `level.${incident.worst}`);
  return `${when}  ${level}  ${end === null ? incidentText(language, 'open') : formatDuration(end - incident.since)}`;
}

export function reportSections(
  incident: Incident,
  voice: Voice,
): readonly {readonly title: string; readonly lines: readonly string[]}[] {
  const {language, zoneOffsetMinutes} = voice;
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
    ['gaps', gapLines(incident, voice)],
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

export function reportLines(incident: Incident, voice: Voice): readonly string[] {
  const sections = reportSections(incident, voice).flatMap(({title, lines}) => [
    title,
    ...lines.map((line) => `  ${line}`),
  ]);
  return [`${incident.id}  ${summaryLine(incident, voice)}`, ...sections];
}

/** What controllers said stays text. */
export function incidentMarkdown(incident: Incident, voice: Voice): readonly string[] {
  const item = (line: string): string => `- ${line.replaceAll(/[\\`*_[\]<>&]/g, '\\$&').replaceAll('\n', ' ')}`;
  const sections = reportSections(incident, voice).flatMap(({title, lines}) => [
    `### ${title}`,
    '',
    ...lines.map(item),
    '',
  ]);
  return [`## ${incident.id}`, '', summaryLine(incident, voice), '', ...sections];
}

export function incidentJson(incident: Incident): object {
  const iso = (at: Instant | null): string | null => (at === null ? null : new Date(at).toISOString());
  const {id, kind, cause, witnessed, level, worst, consequences} = incident;
  return {
    ...{id, kind, ordered: isOrdered(incident), witnessed, level, worst, stage: currentStage(incident)},
    since: iso(incident.since),
    until: iso(endOf(incident)),
    cause: {code: cause.code, where: cause.where, what: findingText(cause, 'en')},
    course: incident.course.map(({at, stage}) => ({at: iso(at), stage})),
    moves: incident.moves.map(({withinMs, ...move}) => ({...move, within_ms: Math.round(withinMs)})),
    outages: incident.outages.map(({service, from, until}) => ({service, from: iso(from), until: iso(until)})),
    may_have_lost: lossLines(incident, 'en'),
    prevention: preventionLines(incident, 'en'),
    consequences,
  };
}
