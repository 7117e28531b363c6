// What to do about each code whose message does not say so itself.

import type {Finding} from '../core/finding.ts';
import type {Language, Message, Messages} from '../core/message.ts';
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
import type {Advice} from './findings.ts';

const table: Readonly<Record<string, Advice>> = {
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

/** The complete advice for each code. */
export const advice: Messages = Object.fromEntries(Object.entries(table).map(([code, entry]) => [code, joined(entry)]));

function joined(entry: Advice): Message {
  if (!('remedy' in entry)) return entry;
  const {check, remedy} = entry;
  return check === undefined ? remedy : {en: `${check.en} ${remedy.en}`, ko: `${check.ko} ${remedy.ko}`};
}

/**
 * The remedy as a command, or else what to check. A finding may lack a remedy because the usual command would now be
 * refused or unsafe.
 */
export function nextStep({code, level, remedy}: Finding, language: Language): string | undefined {
  if (remedy !== undefined) return remedyCommand(remedy);
  const entry = table[code];
  if (level === 'info' || entry === undefined) return undefined;
  return ('remedy' in entry ? entry.check : entry)?.[language];
}
