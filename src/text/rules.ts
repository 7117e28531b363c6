// Why a finding is a finding: the rule that judged it, in a sentence, and where it is written down.

import type {Finding} from '../core/finding.ts';
import type {Language, Message} from '../core/message.ts';
import {memberRules, postureRules} from './rules/cluster.ts';
import {controlRules, webRules} from './rules/control.ts';
import {galeraRules, glusterRules, redisRules, redisStateRules} from './rules/data-services.ts';
import {slurmLeaseRules} from './rules/slurm-lease.ts';

export const rules: Readonly<Record<string, Message>> = {
  ...galeraRules,
  ...glusterRules,
  ...redisRules,
  ...memberRules,
  ...redisStateRules,
  ...controlRules,
  ...slurmLeaseRules,
  ...postureRules,
  ...webRules,
};

/** The page of the repository that lists every rule; `scripts/findings-page.ts` writes it. */
export const rulesPage = 'docs/findings.md';

/** undefined: a code of no catalogue of findings (a refusal, a note), which says by itself when it is made. */
export function ruleText({code}: Finding, language: Language): string | undefined {
  return rules[code]?.[language];
}
