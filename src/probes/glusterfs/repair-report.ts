// Parses the report that the automatic repair leaves on each controller (programs/glusterfs/repair.sh).

import type {GlusterRepairFacts} from '../../base/core/facts/gluster.ts';
import {linesByFile} from '../read-kit.ts';

export const repairReportFile = '/run/hpcha/checks/gluster-repair';

/** The report is dated by the host's uptime, which does not jump when the clock is set. */
export const uptimeFile = '/proc/uptime';

/**
 * Takes the output of `grep -H '' REPORT /proc/uptime`. Returns undefined if there is no report, as on a cluster that
 * hpcha-tui did not deploy. A report that cannot be parsed counts as a failed check, never as zero entries.
 */
export function parseRepairReport(text: string): GlusterRepairFacts | undefined {
  const files = linesByFile(text);
  const lines = files.get(repairReportFile);
  if (lines === undefined) return undefined;
  const result = resultOf(lines, wholeNumber(files.get(uptimeFile)?.[0]?.split('.')[0]));
  return lines.includes('helper=1') ? {...result, hasHelper: true} : result;
}

function resultOf(lines: readonly string[], now: number | undefined): GlusterRepairFacts {
  if (lines.includes('result=skipped')) return {result: 'skipped'};
  if (lines.includes('result=holding')) return {result: 'holding'};
  const count = (key: string) => wholeNumber(lines.find((line) => line.startsWith(`${key}=`))?.slice(key.length + 1));
  const [writtenAt, unreadable, stalled, kept] = ['uptime', 'unreadable', 'stalled', 'kept'].map(count);
  const comparison = ['repaired', 'differing', 'uncompared'].flatMap((key) => (count(key) ? [[key, count(key)]] : []));
  if (!lines.includes('result=checked') || now === undefined || writtenAt === undefined) return {result: 'failed'};
  if (unreadable === undefined || stalled === undefined || kept === undefined) return {result: 'failed'};
  const ageSeconds = Math.max(0, now - writtenAt);
  return {result: 'checked', ageSeconds, unreadable, stalled, kept, ...Object.fromEntries(comparison)};
}

function wholeNumber(text: string | undefined): number | undefined {
  return text !== undefined && /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}
