// Findings of the cluster's JSON in the reader's language, from the same catalogue as the console's.

import type {Language} from '../../../src/core/message.ts';
import {catalogue, findingText} from '../../../src/text/findings.ts';
import {rules} from '../../../src/text/rules.ts';
import type {FindingStatus} from '../api/status.ts';

/** The finding as the console says it; what this page does not know yet is said as the cluster said it. */
export function spokenFinding(language: Language, finding: FindingStatus): string {
  const {code, where, params} = finding;
  if (catalogue[code] === undefined || language === 'en') return finding.what;
  return findingText({code, where, params}, language);
}

export function spokenRule(language: Language, code: string): string | undefined {
  return rules[code]?.[language];
}
