// The message catalogue: turns a finding's code and parameters into a sentence, in English or Korean.

import type {Finding, FindingParams} from '../core/finding.ts';
import {fillTemplate, type Language, type Messages} from '../core/message.ts';
import {backupMessages, galeraMessages, recoverGaleraMessages} from './findings/galera.ts';
import {glusterMessages, operateStorageMessages} from './findings/gluster.ts';
import {hostMessages} from './findings/host.ts';
import {keepalivedMessages, moveVipMessages} from './findings/keepalived.ts';
import {adoptMessages, lifecycleMessages} from './findings/lifecycle.ts';
import {phaseMessages, phaseServiceMessages, siteMessages} from './findings/phases.ts';
import {redisMessages} from './findings/redis.ts';
import {drillMessages, runMessages} from './findings/runs.ts';
import {slurmMessages} from './findings/slurm.ts';
import {switchServiceMessages} from './findings/switch-service.ts';
import {webMessages} from './findings/web.ts';
import {translateStored} from './plans.ts';

export const catalogue: Messages = {
  ...hostMessages,
  ...glusterMessages,
  ...galeraMessages,
  ...redisMessages,
  ...slurmMessages,
  ...keepalivedMessages,
  ...webMessages,
  ...phaseMessages,
  ...phaseServiceMessages,
  ...runMessages,
  ...drillMessages,
  ...recoverGaleraMessages,
  ...moveVipMessages,
  ...switchServiceMessages,
  ...operateStorageMessages,
  ...backupMessages,
  ...adoptMessages,
  ...siteMessages,
  ...lifecycleMessages,
};

/** Holes that an action fills with words of its own, not with names or numbers. */
const worded = new Set(['why', 'state', 'role', 'title', 'reason', 'error', 'databases', 'result']);

/** The finding as a sentence. A code without a message prints its code and parameters. */
export function findingText(finding: Finding, language: Language = 'en'): string {
  const message = catalogue[finding.code];
  if (message === undefined) return `${finding.code} ${JSON.stringify(finding.params)}`;
  return fillTemplate(message[language], {host: finding.where, ...wordsOf(finding.params, language)});
}

function wordsOf(params: FindingParams, language: Language): FindingParams {
  if (language === 'en') return params;
  return Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'string' && worded.has(name) ? translateStored(value, language) : value,
    ]),
  );
}
