// The rule behind each finding: when it is raised, and with which severity. An English rule names each severity with a
// capital letter ("Warning if …"), and a Korean one before a colon. The reference reads the severities from there.

import type {Finding} from '../core/finding.ts';
import type {Language, Messages} from '../core/message.ts';
import {drillRules} from './rules/drills.ts';
import {galeraRules} from './rules/galera.ts';
import {glusterRules} from './rules/gluster.ts';
import {hostRules} from './rules/host.ts';
import {keepalivedRules} from './rules/keepalived.ts';
import {redisRules} from './rules/redis.ts';
import {slurmRules} from './rules/slurm.ts';
import {slurmLeaseRules} from './rules/slurm-lease.ts';
import {webRules} from './rules/web.ts';

export const rules: Messages = {
  ...galeraRules,
  ...glusterRules,
  ...hostRules,
  ...keepalivedRules,
  ...redisRules,
  ...slurmRules,
  ...slurmLeaseRules,
  ...webRules,
  ...drillRules,
};

/** The page of the manual that lists every code. `scripts/findings-page.ts` generates it. */
export const rulesPage = 'docs/reference/findings.md';

/** Returns undefined for a refusal or a notice, whose message already states its condition. */
export function ruleText({code}: Finding, language: Language): string | undefined {
  return rules[code]?.[language];
}
