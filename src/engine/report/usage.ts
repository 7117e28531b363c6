// Sums the lines of sacct by month, account and user. It keeps only the sums, so its memory does not grow with the jobs.

import {cpuSecondsOf, secondsOf, tresValue} from '../../base/core/slurm/values.ts';
import {unreadableOutput} from '../workload/slurm-client.ts';

/** None of these can contain the delimiter. A job's name could. */
export const usageColumns = [
  ...['JobIDRaw', 'Account', 'User', 'AllocTRES', 'Eligible', 'Start', 'End'],
  ...['Suspended', 'TotalCPU', 'TimelimitRaw'],
];

/** `from` and `until` are in seconds since 1970. */
export type Month = {readonly name: string; readonly from: number; readonly until: number};

const zeroSums = () => ({
  /** The jobs that started in the period. A requeued job counts once for each start. */
  jobs: 0,
  cpuSeconds: 0,
  gpuSeconds: 0,
  waitSeconds: 0,
  longestWaitSeconds: 0,
  /** The next two cover the jobs that ended in the period and whose CPU time was measured. */
  usedCpuSeconds: 0,
  measuredCpuSeconds: 0,
  /** The next two cover the jobs that ended in the period and had a time limit. */
  limitedSeconds: 0,
  limitSeconds: 0,
});

export type UsageSums = ReturnType<typeof zeroSums>;
export type UsageRow = {readonly month: string; readonly account: string; readonly user: string} & UsageSums;

/** Collects one month, with one row for each pair of account and user. */
export class MonthUsage {
  readonly #month: Month;
  readonly #isRunaway: (id: string) => boolean;
  readonly #rows = new Map<string, UsageRow>();

  /** `isRunaway` is asked about each job that has started and has no end. */
  constructor(month: Month, isRunaway: (id: string) => boolean = () => false) {
    this.#month = month;
    this.#isRunaway = isRunaway;
  }

  rows(): readonly UsageRow[] {
    return [...this.#rows.values()];
  }

  /** A job is charged for the part of its run that lies in the month, as sreport does. */
  add(line: string): void {
    // The line of a job includes the CPU time of its steps, which follow it.
    if (line === '' || line.lastIndexOf('.', line.indexOf('|')) >= 0) return;
    const fields = line.split('|');
    if (fields.length !== usageColumns.length) throw unreadableOutput('sacct');
    const [id = '', account = '', user = '', tres = '', eligible, started, ended, suspended = '', cpuTime = '', limit] =
      fields;
    const {from, until} = this.#month;
    const start = Number(started);
    const cpus = Number(tresValue(tres, 'cpu'));
    const end = Number(ended) || Number.POSITIVE_INFINITY;
    if (!(start > 0 && cpus > 0) || start >= until || end < from) return;
    if (!Number.isFinite(end) && this.#isRunaway(id)) return;
    const row = this.#rowOf(account, user);
    const wallSeconds = Math.min(end, until) - start;
    // sacct gives only the total time of suspension, so it is spread evenly over the run.
    const pausedShare = Math.min(
      1,
      (secondsOf(suspended) ?? 0) / Math.max(1, Number.isFinite(end) ? end - start : wallSeconds),
    );
    const seconds = (Math.min(end, until) - Math.max(start, from)) * (1 - pausedShare);
    row.cpuSeconds += cpus * seconds;
    row.gpuSeconds += Number(tresValue(tres, 'gres/gpu')) * seconds;
    if (start >= from) {
      const waitSeconds = Math.max(0, start - (Number(eligible) || start));
      row.jobs += 1;
      row.waitSeconds += waitSeconds;
      row.longestWaitSeconds = Math.max(row.longestWaitSeconds, waitSeconds);
    }
    if (end >= until) return;
    const runSeconds = wallSeconds * (1 - pausedShare);
    const usedCpuSeconds = cpuSecondsOf(cpuTime) ?? 0;
    row.usedCpuSeconds += usedCpuSeconds;
    if (usedCpuSeconds > 0) row.measuredCpuSeconds += cpus * runSeconds;
    if (!(Number(limit) > 0)) return;
    row.limitedSeconds += runSeconds;
    row.limitSeconds += Number(limit) * 60;
  }

  #rowOf(account: string, user: string): UsageRow {
    const key = `${account}|${user}`;
    const known = this.#rows.get(key);
    if (known !== undefined) return known;
    const row = {month: this.#month.name, account, user, ...zeroSums()};
    this.#rows.set(key, row);
    return row;
  }
}

/** A value is null if no job contributes to it. */
export type UsageFigures = {
  readonly jobs: number;
  readonly cpuHours: number;
  readonly gpuHours: number;
  readonly meanWaitMinutes: number | null;
  readonly longestWaitMinutes: number | null;
  readonly cpuEfficiencyPercent: number | null;
  readonly timeLimitUsedPercent: number | null;
};

export function figuresOf(rows: readonly UsageSums[]): UsageFigures {
  const sum = (key: keyof UsageSums): number => rows.reduce((total, row) => total + row[key], 0);
  const ratio = (part: number, whole: number): number | null => (whole === 0 ? null : part / whole);
  const jobs = sum('jobs');
  return {
    jobs,
    cpuHours: sum('cpuSeconds') / 3600,
    gpuHours: sum('gpuSeconds') / 3600,
    meanWaitMinutes: ratio(sum('waitSeconds') / 60, jobs),
    longestWaitMinutes: jobs === 0 ? null : rows.reduce((most, row) => Math.max(most, row.longestWaitSeconds), 0) / 60,
    cpuEfficiencyPercent: ratio(100 * sum('usedCpuSeconds'), sum('measuredCpuSeconds')),
    timeLimitUsedPercent: ratio(100 * sum('limitedSeconds'), sum('limitSeconds')),
  };
}

export type NamedFigures = {readonly name: string} & UsageFigures;

/** The largest consumer of CPU time comes first. */
export function figuresBy(rows: readonly UsageRow[], key: 'account' | 'user'): readonly NamedFigures[] {
  return [...Map.groupBy(rows, (row) => row[key])]
    .map(([name, own]) => ({name, ...figuresOf(own)}))
    .sort((a, b) => b.cpuHours - a.cpuHours || a.name.localeCompare(b.name));
}
