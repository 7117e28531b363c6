// Localizes the findings in the cluster status with the console's catalog.

import type {Language} from '../../../src/base/core/message.ts';
import {catalogue, findingText} from '../../../src/engine/findings/catalogue.ts';
import type {FindingStatus} from '../api/status.ts';

/** A finding that this page's catalog does not know keeps the text that the cluster sent. */
export function localizedFinding(language: Language, finding: FindingStatus): string {
  const {code, where, params} = finding;
  if (catalogue[code] === undefined || language === 'en') return finding.what;
  return findingText({code, where, params}, language);
}

export function localizedRule(language: Language, code: string): string | undefined {
  return catalogue[code]?.rule?.[language];
}
