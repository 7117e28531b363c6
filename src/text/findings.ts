// The message catalogue: turns a finding's code and parameters into a sentence, in English or Korean.

import type {Finding} from '../core/finding.ts';
import {fill, type Language, type Messages, type Params, Phrase} from '../core/message.ts';
import {backupMessages, galeraMessages, recoverGaleraMessages} from './findings/galera.ts';
import {glusterMessages, operateStorageMessages} from './findings/gluster.ts';
import {hostMessages} from './findings/host.ts';
import {keepalivedMessages, moveVipMessages} from './findings/keepalived.ts';
import {adoptMessages, lifecycleMessages} from './findings/lifecycle.ts';
import {phaseMessages, phaseServiceMessages, siteMessages} from './findings/phases.ts';
import {redisMessages} from './findings/redis.ts';
import {drillMessages, runMessages} from './findings/runs.ts';
import {slurmMessages} from './findings/slurm.ts';
import {slurmLeaseMessages, slurmLeaseRefusals} from './findings/slurm-lease.ts';
import {switchServiceMessages} from './findings/switch-service.ts';
import {webMessages} from './findings/web.ts';

const messages = {
  ...hostMessages,
  ...glusterMessages,
  ...galeraMessages,
  ...redisMessages,
  ...slurmMessages,
  ...slurmLeaseMessages,
  ...slurmLeaseRefusals,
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

export type FindingMessages = typeof messages;

/** By any code: what was stored may have one that is no longer made. */
export const catalogue: Messages = messages;

/** The finding as a sentence. A code without a message prints its code and parameters. */
export function findingText(
  finding: {readonly code: string; readonly where: string; readonly params: Params},
  language: Language = 'en',
): string {
  const message = catalogue[finding.code];
  if (message === undefined) return `${finding.code} ${JSON.stringify(finding.params)}`;
  return fill(message, language, {host: finding.where, ...finding.params});
}

/** The finding as a part of another text. */
export function findingPhrase(finding: Finding): Phrase {
  return new Phrase(findingText(finding), () => findingText(finding, 'ko'));
}
