// Reads the usage of a period from Slurm's accounting, with one call of sacct per month.

import {LineSplitter} from '../transport/stream-buffers.ts';
import type {SlurmClient} from '../workload/slurm-client.ts';
import type {Usage} from './report.ts';
import {figuresBy, figuresOf, type Month, MonthUsage, type UsageRow, usageColumns} from './usage.ts';

/** Names that are separated by commas. */
export type Selection = {readonly user?: string | undefined; readonly account?: string | undefined};

/** `start` and `end` are the limits in the controllers' local time. */
export type LocalMonth = Month & {readonly start: string; readonly end: string};

const monthTimeoutMs = 15 * 60_000;

export async function readUsage(
  slurm: SlurmClient,
  months: readonly LocalMonth[],
  selection: Selection,
): Promise<Usage> {
  let rows: readonly UsageRow[] = [];
  // sacct holds a whole result in memory, so the months are read one after the other.
  for (const month of months) rows = rows.concat(await readMonth(slurm, month, selection));
  return {
    total: figuresOf(rows),
    months: months.map(({name}) => ({name, ...figuresOf(rows.filter(({month}) => month === name))})),
    accounts: figuresBy(rows, 'account'),
    users: figuresBy(rows, 'user'),
    details: rows.map((row) => ({month: row.month, account: row.account, user: row.user, ...figuresOf([row])})),
  };
}

/** `--duplicates` includes the earlier runs of a requeued job. Without the steps, sacct reports no CPU time. */
export function usageArgs(
  {start, end}: Pick<LocalMonth, 'start' | 'end'>,
  {user, account}: Selection,
): readonly string[] {
  return [
    ...['--noheader', '--parsable2', '--duplicates', `--starttime=${start}`, `--endtime=${end}`],
    user === undefined ? '--allusers' : `--user=${user}`,
    ...(account === undefined ? [] : [`--accounts=${account}`]),
    `--format=${usageColumns.join(',')}`,
  ];
}

async function readMonth(slurm: SlurmClient, month: LocalMonth, selection: Selection): Promise<readonly UsageRow[]> {
  const usage = new MonthUsage(month);
  // An exception must not escape into the connection's event handler, so it is kept until sacct has exited.
  const failures: unknown[] = [];
  const lines = new LineSplitter((line) => {
    try {
      if (failures.length === 0) usage.add(line);
    } catch (thrown) {
      failures.push(thrown);
    }
  });
  await slurm.run('sacct', usageArgs(month, selection), {
    timeoutMs: monthTimeoutMs,
    onChunk: (chunk) => lines.add(chunk),
  });
  lines.end();
  if (failures.length > 0) throw failures[0];
  return usage.rows();
}
