// The message catalogue: turns a finding's code and parameters into text, in English or Korean.

import type {Finding} from '../core/finding.ts';
import {fillPlaceholders, type Language, type Message, type Params, Phrase} from '../core/message.ts';
import {adoptMessages} from './findings/adopt.ts';
import {backupMessages} from './findings/backup.ts';
import {doctorMessages} from './findings/doctor.ts';
import {drillMessages} from './findings/drills.ts';
import {galeraMessages} from './findings/galera.ts';
import {galeraOperationMessages} from './findings/galera-operations.ts';
import {galeraRecoveryMessages} from './findings/galera-recovery.ts';
import {galeraSetupMessages} from './findings/galera-setup.ts';
import {glusterMessages} from './findings/gluster.ts';
import {glusterOperationMessages} from './findings/gluster-operations.ts';
import {hostMessages} from './findings/host.ts';
import {hostSetupMessages} from './findings/host-setup.ts';
import {keepalivedMessages} from './findings/keepalived.ts';
import {lifecycleMessages} from './findings/lifecycle.ts';
import {maintenanceMessages} from './findings/maintenance.ts';
import {powerMessages} from './findings/power.ts';
import {redisMessages} from './findings/redis.ts';
import {redisOperationMessages} from './findings/redis-operations.ts';
import {runMessages} from './findings/runs.ts';
import {slurmMessages} from './findings/slurm.ts';
import {slurmLeaseMessages} from './findings/slurm-lease.ts';
import {slurmOperationMessages} from './findings/slurm-operations.ts';
import {slurmSetupMessages} from './findings/slurm-setup.ts';
import {userMessages} from './findings/users.ts';
import {vipOperationMessages} from './findings/vip-operations.ts';
import {webMessages} from './findings/web.ts';
import {webOperationMessages} from './findings/web-operations.ts';
import type {FindingMessage} from './message-kinds.ts';

const messages = {
  ...galeraMessages,
  ...glusterMessages,
  ...hostMessages,
  ...keepalivedMessages,
  ...redisMessages,
  ...slurmMessages,
  ...slurmLeaseMessages,
  ...webMessages,
  ...galeraRecoveryMessages,
  ...galeraOperationMessages,
  ...galeraSetupMessages,
  ...glusterOperationMessages,
  ...redisOperationMessages,
  ...slurmSetupMessages,
  ...slurmOperationMessages,
  ...vipOperationMessages,
  ...webOperationMessages,
  ...hostSetupMessages,
  ...userMessages,
  ...doctorMessages,
  ...maintenanceMessages,
  ...lifecycleMessages,
  ...powerMessages,
  ...adoptMessages,
  ...backupMessages,
  ...runMessages,
  ...drillMessages,
};

export type FindingMessages = typeof messages;

/** A table of further texts for some of the codes. The compiler rejects a code that is not in the catalogue. */
export type MessagesByCode = {readonly [Code in keyof FindingMessages]?: Message};

/**
 * Advice that names a command which the diagnosis may withhold has two parts. `check` holds in every state of the
 * cluster, and `remedy` has the sentences with that command.
 */
export type Advice = Message | {readonly check?: Message; readonly remedy: Message};
export type AdviceByCode = {readonly [Code in keyof FindingMessages]?: Advice};

/** Indexed by any string, because a stored finding may have a code that this version no longer raises. */
export const catalogue: Readonly<Record<string, FindingMessage>> = messages;

/** The message of a finding. A code without a message prints its code and parameters. */
export function findingText(
  finding: {readonly code: string; readonly where: string; readonly params: Params},
  language: Language = 'en',
): string {
  const message = catalogue[finding.code];
  if (message === undefined) return `${finding.code} ${JSON.stringify(finding.params)}`;
  return fillPlaceholders(message, language, {host: finding.where, ...finding.params});
}

/** The message of a finding in both languages, for use inside another text. */
export function findingPhrase(finding: Finding): Phrase {
  return new Phrase(findingText(finding), () => findingText(finding, 'ko'));
}
