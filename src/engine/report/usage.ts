// Sums the lines of sacct by month, account and user. It keeps only the sums, so its memory does not grow with the jobs.

import {probeUser} from '../../base/core/probe-user.ts';
import {bytesOf, cpuSecondsOf, secondsOf, tresValue} from '../../base/core/slurm/values.ts';
import type {ClusterConfig} from '../config/schema.ts';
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
export type UsageRow = UsageSums & {
  readonly month: string;
  readonly account: string;
  readonly user: string;
  /** By licence name. */
  readonly licenseSeconds: Map<string, number>;
};

export type Prices = ClusterConfig['slurm']['prices'];

/** Collects one month, with one row for each pair of account and user. */
export class MonthUsage {
  readonly #month: Month;
  readonly #isRunaway: (id: string) => boolean;
  readonly #probeJobs: ReadonlySet<string>;
  readonly #rows = new Map<string, UsageRow>();

  /** `isRunaway` is asked about each job that has started and has no end. The user checks are not counted: their
   * own user's jobs, and `probeJobs`. */
  constructor(
    month: Month,
    isRunaway: (id: string) => boolean = () => false,
    probeJobs: ReadonlySet<string> = new Set(),
  ) {
    this.#month = month;
    this.#isRunaway = isRunaway;
    this.#probeJobs = probeJobs;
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
    if (user === probeUser.name || this.#probeJobs.has(id)) return;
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
    if (tres.includes('license/'))
      for (const [, name = '', seats] of tres.matchAll(/(?:^|,)license\/([^=,]+)=(\d+[KMG]?)/g))
        row.licenseSeconds.set(name, (row.licenseSeconds.get(name) ?? 0) + (bytesOf(seats ?? '') ?? 0) * seconds);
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
    const row = {month: this.#month.name, account, user, ...zeroSums(), licenseSeconds: new Map()};
    this.#rows.set(key, row);
    return row;
  }
}

/** A value is null if no job contributes to it. */
export type UsageFigures = {
  readonly jobs: number;
  readonly cpuHours: number;
  readonly gpuHours: number;
  /** By licence name. */
  readonly licenseHours: Readonly<Record<string, number>>;
  /** Null without prices. */
  readonly cost: number | null;
  readonly meanWaitMinutes: number | null;
  readonly longestWaitMinutes: number | null;
  readonly cpuEfficiencyPercent: number | null;
  readonly timeLimitUsedPercent: number | null;
};

export function figuresOf(rows: readonly UsageRow[], prices?: Prices): UsageFigures {
  const sum = (key: keyof UsageSums): number => rows.reduce((total, row) => total + row[key], 0);
  const ratio = (part: number, whole: number): number | null => (whole === 0 ? null : part / whole);
  const jobs = sum('jobs');
  const [cpuHours, gpuHours] = [sum('cpuSeconds') / 3600, sum('gpuSeconds') / 3600];
  const licenseHours = new Map<string, number>();
  for (const [name, seconds] of rows.flatMap((row) => [...row.licenseSeconds]))
    licenseHours.set(name, (licenseHours.get(name) ?? 0) + seconds / 3600);
  const {cpu_hour = 0, gpu_hour = 0, license_hour = {}} = prices ?? {};
  const cost = Object.entries(license_hour).reduce(
    (total, [name, price]) => total + price * (licenseHours.get(name) ?? 0),
    cpu_hour * cpuHours + gpu_hour * gpuHours,
  );
  return {
    jobs,
    cpuHours,
    gpuHours,
    licenseHours: Object.fromEntries(licenseHours),
    cost: prices === undefined ? null : cost,
    meanWaitMinutes: ratio(sum('waitSeconds') / 60, jobs),
    longestWaitMinutes: jobs === 0 ? null : rows.reduce((most, row) => Math.max(most, row.longestWaitSeconds), 0) / 60,
    cpuEfficiencyPercent: ratio(100 * sum('usedCpuSeconds'), sum('measuredCpuSeconds')),
    timeLimitUsedPercent: ratio(100 * sum('limitedSeconds'), sum('limitSeconds')),
  };
}

export type NamedFigures = {readonly name: string} & UsageFigures;

/** The largest consumer of CPU time comes first. */
export function figuresBy(
  rows: readonly UsageRow[],
  key: 'account' | 'user',
  prices?: Prices,
): readonly NamedFigures[] {
  return [...Map.groupBy(rows, (row) => row[key])]
    .map(([name, own]) => ({name, ...figuresOf(own, prices)}))
    .sort((a, b) => b.cpuHours - a.cpuHours || a.name.localeCompare(b.name));
}
