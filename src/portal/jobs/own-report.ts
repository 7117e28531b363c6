// Builds the report of one user's own usage. It runs as that user, so it works with Slurm's PrivateData too.

import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import {translate} from '../../base/core/message.ts';
import {readKnownJobIds} from '../../base/core/slurm/queue.ts';
import {stdoutOf} from '../../base/core/slurm/runner.ts';
import {documentOf} from '../../engine/report/document.ts';
import {monthsBetween, periodBoundaries} from '../../engine/report/period.ts';
import {type RunSacct, readUsage} from '../../engine/report/read-usage.ts';
import {type KnownJobs, RunawayJobs} from '../../engine/report/runaway-jobs.ts';
import type {ReportDocument} from '../../engine/report/tables.ts';
import type {ReportQuery} from '../app/report-query.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {runnerOf, type SlurmRun} from './run-slurm.ts';

export async function readOwnReport(run: SlurmRun, cluster: string, query: ReportQuery): Promise<ReportDocument> {
  const now = new Date();
  const zoneOffsetMinutes = -now.getTimezoneOffset();
  const boundaries = boundariesOrRefusal(query, new Date(now.getTime() + zoneOffsetMinutes * 60_000));
  // A date without a zone is parsed as local time, which is how sacct reads it.
  const months = monthsBetween(
    boundaries,
    boundaries.map((boundary) => Date.parse(boundary) / 1000),
  );
  const sacct: RunSacct = (args, onChunk) => stdoutOf(runnerOf(run), 'sacct', args, {onChunk});
  const user = run.account.name;
  const runaways = new RunawayJobs(await readKnownJobs(run));
  const usage = await readUsage(sacct, months, {user, runaways}).catch((thrown: unknown) => {
    throw thrown instanceof HpchaError && thrown.code === 'parse' ? runnerOf(run).unreadable('sacct') : thrown;
  });
  const report = {
    cluster,
    from: boundaries[0] ?? '',
    to: boundaries.at(-1) ?? '',
    zoneOffsetMinutes,
    selection: user,
    usage,
    availability: null,
    incidents: null,
    verifications: null,
    drills: null,
    problems: runaways.problems(),
  };
  return documentOf(report, query.language);
}

/** The accounting can be read while slurmctld is down. */
async function readKnownJobs(run: SlurmRun): Promise<KnownJobs> {
  try {
    return {ids: await readKnownJobIds(runnerOf(run), run.account.name)};
  } catch (thrown) {
    if (!(thrown instanceof WebRefusal)) throw thrown;
    return {failure: thrown.message};
  }
}

function boundariesOrRefusal(query: ReportQuery, wallClock: Date): readonly string[] {
  try {
    return periodBoundaries(query, wallClock.toISOString().slice(0, 19));
  } catch (thrown) {
    const {code, what} = toHpchaError(thrown, 'report');
    throw code === 'usage' ? new WebRefusal('report-period', {why: translate(what, query.language)}) : thrown;
  }
}
