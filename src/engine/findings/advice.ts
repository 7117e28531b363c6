// What to do about a finding whose message does not say so itself.

import type {Finding} from '../../base/core/finding.ts';
import type {Language} from '../../base/core/message.ts';
import {remedyCommand} from '../../base/core/remedy.ts';
import {catalogue} from './catalogue.ts';

/** The complete advice, in Markdown. */
export function adviceText(code: string, language: Language): string | undefined {
  const advice = catalogue[code]?.advice;
  if (advice === undefined || !('remedy' in advice)) return advice?.[language];
  return [advice.check, advice.remedy].flatMap((part) => part?.[language] ?? []).join(' ');
}

/**
 * The remedy as a command, or else what to check. A finding may lack a remedy because the usual command would now be
 * refused or unsafe.
 */
export function nextStep({code, level, remedy}: Finding, language: Language): string | undefined {
  if (remedy !== undefined) return remedyCommand(remedy);
  const advice = catalogue[code]?.advice;
  if (level === 'info' || advice === undefined) return undefined;
  return ('remedy' in advice ? advice.check : advice)?.[language];
}
