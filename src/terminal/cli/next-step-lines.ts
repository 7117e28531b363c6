// The line under a finding that says what to do.

import type {Finding} from '../../base/core/finding.ts';
import type {Language} from '../../base/core/message.ts';
import {runText} from '../../base/text/commands.ts';
import {nextStep} from '../../engine/findings/advice.ts';

export function nextStepLines(finding: Finding, language: Language): readonly string[] {
  const step = nextStep(finding, language);
  return step === undefined ? [] : [`    ${runText(language, 'remedy')}: ${step}`];
}
