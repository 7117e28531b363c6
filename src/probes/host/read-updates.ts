// Parses the summary that programs/upgrade/report-updates.sh keeps on each controller. The probe never runs apt itself.

import type {UpdateFacts, UpdateGroup} from '../../base/core/facts/updates.ts';
import type {Instant} from '../../base/core/reading.ts';
import {defineCommand} from '../read-kit.ts';

/** Exit code 1 means that the service has not written it. */
export const updateSummaryCommand = defineCommand('update-summary', ['cat', '/run/hpcha-updates/summary'], {
  acceptedExitCodes: [0, 1],
});

const number = '(\\d{1,11})';
const text = '([^|]*)';
const fields = ['1', '([\\w,[\\]-]+)', number, number, number, number, number, text, text, number, text, '\\.'];
const groupLine = new RegExp(`^${fields.join('\\|')}$`);

/** Returns undefined if there is no summary. The hosts of a line that cannot be parsed count as not having reported. */
export function parseUpdateSummary(summary: string): UpdateFacts | undefined {
  const [head = '', ...lines] = summary.split('\n');
  const collectingSince = instantOf(/^started\|(\d{1,11})$/.exec(head)?.[1]);
  return collectingSince === null ? undefined : {collectingSince, groups: lines.flatMap(parseGroup)};
}

function parseGroup(line: string): readonly UpdateGroup[] {
  const [, hosts, at, lists, updates, security, since, packages, error, rebootSince, reasons] =
    groupLine.exec(line) ?? [];
  const reportedAt = instantOf(at);
  if (hosts === undefined || reportedAt === null) return [];
  return [
    {
      hosts,
      reportedAt,
      listsAt: instantOf(lists),
      updates: Number(updates),
      securityUpdates: Number(security),
      securitySince: instantOf(since),
      securityPackages: packages?.match(/\S+/g) ?? [],
      error: error || null,
      rebootSince: instantOf(rebootSince),
      rebootReasons: reasons?.match(/\S+/g) ?? [],
    },
  ];
}

function instantOf(seconds = '0'): Instant | null {
  return Number(seconds) * 1000 || null;
}
