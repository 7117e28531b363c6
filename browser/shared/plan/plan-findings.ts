// Converts a plan's findings to the form used by the status, with their text from the catalog.

import type {Language} from '../../../src/base/core/message.ts';
import {findingText} from '../../../src/engine/findings/catalogue.ts';
import type {PlanFinding} from '../api/actions.ts';
import type {FindingStatus} from '../api/status.ts';

export function asFindings(findings: readonly PlanFinding[], language: Language): readonly FindingStatus[] {
  return findings.map((finding) => ({
    heads: null,
    follows: null,
    story: null,
    code: finding.code,
    level: finding.level,
    where: finding.where,
    service: finding.service,
    params: finding.params,
    remedy: finding.remedy,
    evidence: finding.evidence === null ? '' : `${finding.evidence.command}\n${finding.evidence.raw}`,
    what: textOf(finding, language),
  }));
}

function textOf({code, where, params}: PlanFinding, language: Language): string {
  const known = Object.entries(params).map(([key, value]) => [key, value === null ? '' : String(value)]);
  return findingText({code, where, params: Object.fromEntries(known)}, language);
}
