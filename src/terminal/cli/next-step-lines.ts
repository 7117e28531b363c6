// The line under a finding that says what to do.

import type {Finding} from '../../base/core/finding.ts';
import type {Language} from '../../base/core/message.ts';
import {nextStep} from '../../base/text/advice.ts';
import {runText} from '../../base/text/commands.ts';

export function nextStepLines(finding: Finding, language: Language): readonly string[] {
  const step = nextStep(finding, language);
  return step === undefined ? [] : [`    ${runText(language, 'remedy')}: ${step}`];
}
