// The one-line summary of an incident, for the status and for alerts.

import type {Finding} from '../../base/core/finding.ts';
import type {Incident, RoleFailover} from '../../base/core/incident.ts';
import {currentStage, isPlannedIncident, latestOnset} from '../../base/core/incident.ts';
import {compareLevels} from '../../base/core/level.ts';
import type {Language} from '../../base/core/message.ts';
import {formatClock, formatDuration} from '../../base/core/quantity.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {word} from '../../base/text/cells.ts';
import {incidentText} from '../../base/text/incidents.ts';
import {findingText, relationsOf} from '../findings/catalogue.ts';

export type ReportLocale = {readonly language: Language; readonly zoneOffsetMinutes: number};

export function consequencesOf(id: string | undefined, {findings}: Pick<Judgement, 'findings'>): readonly Finding[] {
  return id === undefined ? [] : findings.filter(({follows}) => follows === id);
}

export function incidentOf({heads}: Finding, {incidents}: Pick<Judgement, 'incidents'>): Incident | undefined {
  return incidents?.find(({id}) => id === heads);
}

/** The causes and the unexplained findings, worst first. A cause has the severity of its worst consequence. */
export function headlines(judgement: Judgement): readonly Finding[] {
  const heads = judgement.findings.filter(({follows}) => follows === undefined);
  return heads
    .map((each) => ({...each, level: incidentOf(each, judgement)?.level ?? each.level}))
    .sort((a, b) => compareLevels(a.level, b.level));
}

/** What happened, what failed over, and what is still available. A finding without an incident is printed as it is. */
export function incidentSummary(head: Finding, judgement: Judgement, locale: ReportLocale): string {
  const {language} = locale;
  const incident = incidentOf(head, judgement);
  if (incident === undefined || incident.kind === 'finding') return findingText(head, language);
  const effects = consequencesOf(incident.id, judgement);
  const criticalEffect = effects.find(({level}) => level === 'critical');
  const moves =
    currentStage(incident) === 'holds' ? incident.moves.filter(({service}) => service === 'keepalived') : [];
  const relapses = isPlannedIncident(incident) ? 0 : incident.course.filter(({stage}) => stage === 'holds').length - 1;
  const sentences = [
    firstSentence(incident, head, effects, locale),
    ...(criticalEffect === undefined ? [] : [findingText(criticalEffect, language)]),
    ...(relapses > 1 ? [incidentText(language, 'again', {count: relapses})] : []),
    ...moves.map((move) => moveText(move, language)),
    ...(judgement.level === 'warning' && incident.kind !== 'path' ? availabilitySentences(judgement, language) : []),
  ];
  return `${sentences.map((sentence) => sentence.replace(/\.$/, '')).join('. ')}.`;
}

function firstSentence(
  incident: Incident,
  head: Finding,
  effects: readonly Finding[],
  {language, zoneOffsetMinutes}: ReportLocale,
): string {
  const what = findingText(head, language);
  const stage = currentStage(incident);
  const clock = formatClock(latestOnset(incident), zoneOffsetMinutes);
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

function mayBlockClients({code, level}: Finding): boolean {
  const {outageOf, interrupts = false} = relationsOf(code);
  return level !== 'info' && (interrupts || outageOf !== undefined);
}

function availabilitySentences({findings, tolerance, services: all}: Judgement, language: Language): readonly string[] {
  const services = servicesOf(findings.filter(mayBlockClients));
  const isComplete =
    Object.values(all).every(({line}) => line.en !== word('not-asked').en) &&
    !findings.some(({code}) => relationsOf(code).degrades);
  return [
    ...(services !== ''
      ? [incidentText(language, 'fails-over', {services})]
      : isComplete
        ? [incidentText(language, 'goes-on')]
        : []),
    ...(tolerance === 0 ? [incidentText(language, 'last')] : []),
  ];
}

export function moveText({withinMs, ...move}: RoleFailover, language: Language): string {
  return incidentText(language, move.service === 'keepalived' ? 'moved.keepalived' : 'moved', {
    ...move,
    time: formatDuration(withinMs),
  });
}
