// What to do about each code whose message does not say so itself.

import type {Finding} from '../core/finding.ts';
import type {Language, Messages} from '../core/message.ts';
import {remedyCommand} from '../core/remedy.ts';
import {drillAdvice} from './advice/drills.ts';
import {galeraAdvice} from './advice/galera.ts';
import {glusterAdvice} from './advice/gluster.ts';
import {hostAdvice} from './advice/host.ts';
import {keepalivedAdvice} from './advice/keepalived.ts';
import {maintenanceAdvice} from './advice/maintenance.ts';
import {redisAdvice} from './advice/redis.ts';
import {slurmAdvice} from './advice/slurm.ts';
import {slurmLeaseAdvice} from './advice/slurm-lease.ts';
import {webAdvice} from './advice/web.ts';

export const advice: Messages = {
  ...galeraAdvice,
  ...glusterAdvice,
  ...hostAdvice,
  ...keepalivedAdvice,
  ...redisAdvice,
  ...slurmAdvice,
  ...slurmLeaseAdvice,
  ...webAdvice,
  ...maintenanceAdvice,
  ...drillAdvice,
};

/** The remedy as a command, or else what to check. */
export function nextStep({code, level, remedy}: Finding, language: Language): string | undefined {
  if (remedy !== undefined) return remedyCommand(remedy);
  return level === 'info' ? undefined : adviceBeforeCommands(code, language);
}

/** Every hpcha-tui command, except those that only diagnose and those for which the operator must choose the arguments. */
const possibleRemedy =
  /`hpcha-tui (?!status|health|logs|journal|runs list|drill report|test-alerts|slurm-node|settle-gluster-entry)/;

/**
 * The sentences before the first that names a possible remedy. The advice is the same in every state of the cluster,
 * and a finding may lack a remedy because that command would now be refused or unsafe.
 */
function adviceBeforeCommands(code: string, language: Language): string | undefined {
  const sentences = advice[code]?.[language].split(/(?<=\.) /) ?? [];
  const end = sentences.findIndex((sentence) => possibleRemedy.test(sentence));
  return (end === -1 ? sentences : sentences.slice(0, end)).join(' ') || undefined;
}
