// Builds the output of `status --json` (schema 1). Other programs depend on these field names.

import type {Finding} from '../../base/core/finding.ts';
import {currentStage} from '../../base/core/incident.ts';
import {storedJson} from '../../base/core/json.ts';
import {asPhrase, type Language, type Message} from '../../base/core/message.ts';
import {managedServices} from '../../base/core/service.ts';
import type {Judgement, ServiceVerdict} from '../../base/core/verdict.ts';
import {findingText} from '../findings/catalogue.ts';
import {incidentJson} from '../incidents/report.ts';
import {incidentSummary} from '../incidents/summary.ts';

/** The texts are always English, because programs read this output. */
export function statusJson(judgement: Judgement, evidenceAgeMs?: number): string {
  return JSON.stringify({...statusOf(judgement), evidenceAgeMs});
}

/** The same for the portal, with the Korean translation of each text. */
export function bilingualStatusJson(judgement: Judgement): string {
  return storedJson(statusOf(judgement));
}

function statusOf(judgement: Judgement): object {
  const {services} = judgement;
  const tolerance: Record<string, number | null> = {cluster: judgement.tolerance};
  for (const id of managedServices) tolerance[id] = services[id].tolerance;
  return {
    schema: 1,
    cluster: judgement.cluster,
    at: new Date(judgement.at).toISOString(),
    verdict: judgement.level,
    tolerance,
    ...(judgement.users && {users: judgement.users}),
    vip: {address: judgement.vip.address, owners: judgement.vip.owners},
    controllers: Object.fromEntries(
      Object.entries(judgement.controllers).map(([host, each]) => [
        host,
        {address: each.address, reach: each.reach, confirmed_lost: each.confirmedLost},
      ]),
    ),
    services: Object.fromEntries(Object.entries(services).map(([id, verdict]) => [id, serviceJson(verdict)])),
    findings: judgement.findings.map((finding) => ({
      code: finding.code,
      level: finding.level,
      where: finding.where,
      service: finding.service ?? null,
      what: findingText(finding, 'en'),
      evidence: finding.evidence === undefined ? '' : `${finding.evidence.command}\n${finding.evidence.raw}`,
      remedy: finding.remedy ?? null,
      params: finding.params,
      ...(finding.follows === undefined ? {} : {follows: finding.follows}),
      ...(finding.heads === undefined ? {} : {heads: finding.heads, story: storyOf(finding, judgement)}),
    })),
    ...(judgement.incidents === undefined
      ? {}
      : {incidents: judgement.incidents.filter((each) => currentStage(each) !== 'over').map(incidentJson)}),
  };
}

function serviceJson(verdict: ServiceVerdict): object {
  return {
    verdict: verdict.level,
    line: asPhrase(verdict.line),
    facts: verdict.facts,
    controllers: Object.fromEntries(
      Object.entries(verdict.controllers).map(([host, cell]) => [
        host,
        {
          reading: cell.reading,
          verdict: cell.level,
          word: asPhrase(cell.word),
          at: cell.at === null ? null : new Date(cell.at).toISOString(),
          facts: cell.facts,
        },
      ]),
    ),
  };
}

/** The incident summary in both languages. It omits the time of day, because the reader's time zone is unknown. */
function storyOf(head: Finding, judgement: Judgement): Message {
  const timeless = {...judgement, incidents: (judgement.incidents ?? []).map((each) => ({...each, witnessed: false}))};
  const line = (language: Language): string => incidentSummary(head, timeless, {language, zoneOffsetMinutes: 0});
  return {en: line('en'), ko: line('ko')};
}
