// Collects a report from Slurm's accounting, the cluster history and the audit log.

import {toHpchaError} from '../../base/core/error.ts';
import {incidentEndTime} from '../../base/core/incident.ts';
import type {Text} from '../../base/core/message.ts';
import type {Instant} from '../../base/core/reading.ts';
import {readKnownJobIds} from '../../base/core/slurm/queue.ts';
import {stdoutOf} from '../../base/core/slurm/runner.ts';
import {t} from '../../base/text/phrases.ts';
import {defineCommand} from '../../probes/read-kit.ts';
import {availabilityIn, clusterIncidents} from '../incidents/merge-history.ts';
import {distinctVerifications} from '../incidents/record-history.ts';
import {toPastOperation} from '../runner/audit/past-operations.ts';
import {readAudit} from '../runner/audit/replicas.ts';
import {mergeAudit} from '../runner/audit/verify.ts';
import {readDisks} from '../workload/read-disks.ts';
import {onAnyController, type SlurmClient, type WorkloadSource} from '../workload/slurm-client.ts';
import {checkPeriod, type LocalMonth, monthsBetween, type PeriodOptions, periodBoundaries} from './period.ts';
import {readHistories} from './read-history.ts';
import {type RunSacct, readUsage, type UsageOptions} from './read-usage.ts';
import type {DrillResult, Report, Usage} from './report.ts';
import {type KnownJobs, RunawayJobs} from './runaway-jobs.ts';

/** `state` is the directory with this host's replica of the audit log. */
export type ReportSource = WorkloadSource & {readonly state: string};

export type ReportOptions = PeriodOptions & UsageOptions & {readonly isUsageOnly?: boolean};

const monthTimeoutMs = 15 * 60_000;

/** Rejects if no controller responds. Any other failure leaves out one part of the report. */
export async function readReport(source: ReportSource, options: ReportOptions, signal: AbortSignal): Promise<Report> {
  checkPeriod(options);
  const {months, zoneOffsetMinutes} = await onAnyController(source, signal, (slurm) => readCalendar(slurm, options));
  const [first, last] = [months[0], months.at(-1)];
  const isInPeriod = (at: Instant): boolean => at >= (first?.from ?? 0) * 1000 && at < (last?.until ?? 0) * 1000;
  const heading = {
    cluster: source.config.cluster.name,
    from: first?.start ?? '',
    to: last?.end ?? '',
    zoneOffsetMinutes,
    selection: [options.account, options.user].filter((name) => name !== undefined).join(' / '),
  };
  if (options.isUsageOnly === true) {
    const usage = await readAllUsage(source, months, options, signal);
    return {...heading, ...usage, availability: null, incidents: null, verifications: null, drills: null};
  }
  const [usage, {histories, problems}, drills] = await Promise.all([
    readAllUsage(source, months, options, signal),
    readHistories(source.config, source.transport, signal),
    readDrills(source, signal),
  ]);
  const hasHistory = histories.some(({periods}) => periods.length > 0);
  const ifRecorded = <T>(value: T): T | null => (hasHistory ? value : null);
  const verifications = distinctVerifications(histories.flatMap((history) => history.verifications));
  return {
    ...heading,
    ...usage,
    availability: ifRecorded(
      months.map(({name, from, until}) => ({
        month: name,
        ...availabilityIn(histories, {from: from * 1000, until: until * 1000}),
      })),
    ),
    incidents: ifRecorded(
      clusterIncidents(histories).filter((each) => isInPeriod(each.since) || isInPeriod(incidentEndTime(each) ?? 0)),
    ),
    verifications: ifRecorded(verifications.filter(({at}) => isInPeriod(at)).sort((a, b) => b.at - a.at)),
    drills: drills?.filter(({at}) => isInPeriod(at)) ?? null,
    problems: [
      ...usage.problems,
      ...problems,
      ...(hasHistory || problems.length > 0
        ? []
        : [t('the controllers have no history yet; their web services record it')]),
      ...(drills === null ? [t('the drills are missing, because the audit log was not read on any controller')] : []),
    ],
  };
}

async function readCalendar(
  {source, host, signal}: SlurmClient,
  options: PeriodOptions,
): Promise<{readonly months: readonly LocalMonth[]; readonly zoneOffsetMinutes: number}> {
  const date = async (...args: readonly string[]): Promise<string> =>
    (
      await source.transport.connection(host).reader.read(defineCommand('date', ['date', ...args]), signal)
    ).stdout.trim();
  const [now = '', sign, hours, minutes] = /^(\S+) ([+-])(\d\d)(\d\d)$/.exec(await date('+%FT%T %z'))?.slice(1) ?? [];
  const boundaries = periodBoundaries(options, now);
  const seconds: number[] = [];
  for (const boundary of boundaries) seconds.push(Number(await date('-d', boundary, '+%s')));
  const months = monthsBetween(boundaries, seconds);
  return {months, zoneOffsetMinutes: (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes))};
}

/** Directories belong to no Slurm account, so the report of an account has none. */
async function readAllUsage(
  source: WorkloadSource,
  months: readonly LocalMonth[],
  options: UsageOptions,
  signal: AbortSignal,
): Promise<Pick<Report, 'usage' | 'disks' | 'problems'>> {
  const [jobs, {disks, problems}] = await Promise.all([
    usageOrProblem(source, months, options, signal),
    options.account === undefined ? readDisks(source, signal) : {disks: null, problems: []},
  ]);
  const users = options.user?.split(',');
  const selected = disks?.filter(({kind, name}) => users === undefined || (kind === 'user' && users.includes(name)));
  return {usage: jobs.usage, disks: selected ?? null, problems: [...jobs.problems, ...problems]};
}

async function usageOrProblem(
  source: WorkloadSource,
  months: readonly LocalMonth[],
  options: UsageOptions,
  signal: AbortSignal,
): Promise<{readonly usage: Usage | null; readonly problems: readonly Text[]}> {
  const missing = (why: Text) => ({usage: null, problems: [t('the usage is missing: {why}', {why})]});
  const {slurm: slurmKeys, health} = source.config;
  if (!slurmKeys.accounting) return missing(t('this needs the accounting, but slurm.accounting is off'));
  try {
    return await onAnyController(source, signal, async (slurm) => {
      const runaways = new RunawayJobs(await readKnownJobs(slurm));
      const sacct: RunSacct = (args, onChunk) => stdoutOf(slurm, 'sacct', args, {timeoutMs: monthTimeoutMs, onChunk});
      const usage = await readUsage(sacct, months, {
        ...options,
        runaways,
        prices: slurmKeys.prices,
        checkingUser: health?.user,
      });
      return {usage, problems: runaways.problems()};
    });
  } catch (thrown) {
    const error = toHpchaError(thrown, 'report');
    if (error.code === 'usage' || error.code === 'cancelled' || error.code === 'bug') throw error;
    return missing(error.text);
  }
}

/** The accounting can be read while slurmctld is down. */
async function readKnownJobs(slurm: SlurmClient): Promise<KnownJobs> {
  // With PrivateData=jobs, squeue would hide running jobs that sacct lists.
  if (!slurm.source.maySudo) return {failure: t('it needs root privileges')};
  try {
    return {ids: await readKnownJobIds(slurm)};
  } catch (thrown) {
    const error = toHpchaError(thrown, slurm.host);
    if (error.code === 'cancelled' || error.code === 'bug') throw error;
    return {failure: error.text};
  }
}

/** Newest first. A drill that was cancelled or never began has no result. Returns null if no controller was read. */
async function readDrills(
  {config, transport, state, maySudo}: ReportSource,
  signal: AbortSignal,
): Promise<readonly DrillResult[] | null> {
  if (!maySudo) return null;
  const controllers = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
  const replicas = await readAudit(state, config.cluster.name, controllers, signal);
  if (!replicas.some(({name, text}) => text !== null && controllers.some(({host}) => host === name))) return null;
  return mergeAudit(replicas)
    .filter(({action, result, stop}) => action === 'drill' && result !== 'cancelled' && stop === null)
    .map(toPastOperation)
    .map(({at, runId, title, result}) => ({at, runId, title, passed: result === 'done'}))
    .toReversed();
}
