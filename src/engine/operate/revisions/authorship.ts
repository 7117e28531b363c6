// Says who changed what in each revision.

import type {EvidenceTable} from '../../../base/core/plan.ts';
import {abbreviateList, formatDateTime} from '../../../base/core/quantity.ts';
import {t} from '../../../base/text/phrases.ts';
import {changeLines, type SettingChange, settingChanges} from '../../config/revisions/settings.ts';
import type {History} from './history.ts';

export type LogEntry = {
  readonly revision: number;
  readonly author: string;
  readonly at: string;
  readonly action: string;
  readonly reason: string | null;
  readonly run: string;
  /** Without secrets. The first revision has none. */
  readonly changes: readonly string[];
};

export async function changesOf(history: History, number: number): Promise<readonly SettingChange[]> {
  const before = history.names.map((name) => Number.parseInt(name, 10)).findLast((each) => each < number);
  if (before === undefined) return [];
  const [old, now] = await Promise.all([history.read(before), history.read(number)]);
  return settingChanges(old.settings, now.settings);
}

/** The newest revisions after `after`, newest first. */
export async function logEntries(history: History, after: number, most: number): Promise<readonly LogEntry[]> {
  const numbers = history.names.map((name) => Number.parseInt(name, 10)).filter((number) => number > after);
  const entries: LogEntry[] = [];
  for (const revision of numbers.slice(-most).reverse()) {
    const {operator, startedAt, action, reason = null, opId} = (await history.read(revision)).run;
    const changes = changeLines(await changesOf(history, revision));
    entries.push({revision, author: operator, at: startedAt, action, reason, run: opId, changes});
  }
  return entries;
}

export function logTable(entries: readonly LogEntry[]): EvidenceTable {
  return {
    head: [t('revision'), t('applied at'), t('applied by'), t('changes')],
    rows: entries.map(({revision, at, author, reason, changes}) => [
      String(revision),
      formatDateTime(Date.parse(at)),
      author,
      abbreviateList(changes, 3) + (reason === null ? '' : ` (${reason})`),
    ]),
  };
}
