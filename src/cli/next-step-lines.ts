// The line under a finding that says what to do.

import type {Finding} from '../core/finding.ts';
import type {Language} from '../core/message.ts';
import {nextStep} from '../text/advice.ts';
import {runText} from '../text/commands.ts';

export function nextStepLines(finding: Finding, language: Language): readonly string[] {
  const step = nextStep(finding, language);
  return step === undefined ? [] : [`    ${runText(language, 'remedy')}: ${step}`];
}
