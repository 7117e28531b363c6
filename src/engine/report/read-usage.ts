// Reads the usage of a period from Slurm's accounting, with one call of sacct per month.

import {probeJobName} from '../../base/core/probe-user.ts';
import {LineSplitter} from '../transport/stream-buffers.ts';
import type {LocalMonth} from './period.ts';
import type {Usage} from './report.ts';
import type {RunawayJobs} from './runaway-jobs.ts';
import {figuresBy, figuresOf, MonthUsage, type Prices, type UsageRow, usageColumns} from './usage.ts';

/** Names that are separated by commas. */
export type Selection = {readonly user?: string | undefined; readonly account?: string | undefined};

export type UsageOptions = Selection & {
  /** Called before each month is read. `number` counts from 1. */
  readonly onMonth?: (progress: {readonly month: string; readonly number: number; readonly count: number}) => void;
};

/** Runs sacct and passes on its output. Rejects if it fails. */
export type RunSacct = (args: readonly string[], onChunk: (chunk: Buffer) => void) => Promise<unknown>;

type ReadOptions = UsageOptions & {
  readonly runaways?: RunawayJobs;
  readonly prices?: Prices;
  /** A user of the site who also runs the user checks. */
  readonly checkingUser?: string | undefined;
};

export async function readUsage(sacct: RunSacct, months: readonly LocalMonth[], options: ReadOptions): Promise<Usage> {
  let rows: readonly UsageRow[] = [];
  // sacct holds a whole result in memory, so the months are read one after the other.
  for (const [index, month] of months.entries()) {
    options.onMonth?.({month: month.name, number: index + 1, count: months.length});
    rows = rows.concat(await readMonth(sacct, month, options));
  }
  const {prices} = options;
  return {
    currency: prices?.currency ?? null,
    total: figuresOf(rows, prices),
    months: months.map(({name}) => ({
      name,
      ...figuresOf(
        rows.filter(({month}) => month === name),
        prices,
      ),
    })),
    accounts: figuresBy(rows, 'account', prices),
    users: figuresBy(rows, 'user', prices),
    details: rows.map((row) => ({month: row.month, account: row.account, user: row.user, ...figuresOf([row], prices)})),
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

/** A job's name can contain anything, so sacct selects by it and never prints it. */
async function readProbeJobs(sacct: RunSacct, {start, end}: LocalMonth, user?: string): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  if (user === undefined) return ids;
  const lines = new LineSplitter((line) => ids.add(line));
  const selection = [`--starttime=${start}`, `--endtime=${end}`, `--user=${user}`, `--name=${probeJobName}`];
  await sacct(['--noheader', '--parsable2', '--allocations', ...selection, '--format=JobIDRaw'], (chunk) =>
    lines.add(chunk),
  );
  lines.end();
  return ids;
}

async function readMonth(sacct: RunSacct, month: LocalMonth, options: ReadOptions): Promise<readonly UsageRow[]> {
  const probeJobs = await readProbeJobs(sacct, month, options.checkingUser);
  const usage = new MonthUsage(month, (id) => options.runaways?.isRunaway(id) ?? false, probeJobs);
  // An exception must not escape into the connection's event handler, so it is kept until sacct has exited.
  const failures: unknown[] = [];
  const lines = new LineSplitter((line) => {
    try {
      if (failures.length === 0) usage.add(line);
    } catch (thrown) {
      failures.push(thrown);
    }
  });
  await sacct(usageArgs(month, options), (chunk) => lines.add(chunk));
  lines.end();
  if (failures.length > 0) throw failures[0];
  return usage.rows();
}
