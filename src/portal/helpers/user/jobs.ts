// Handles job requests as the user's Unix account: listing, submitting, controlling, and reading output.

import {cleanText} from '../../../base/core/clean-text.ts';
import type {Job} from '../../../base/core/job.ts';
import {formatSlurmTime} from '../../../base/core/quantity.ts';
import {readJobUsage} from '../../../base/core/slurm/job-usage.ts';
import {readPartitions} from '../../../base/core/slurm/partitions.ts';
import {jobsOf, pickJob} from '../../../base/core/slurm/pick-job.ts';
import {requestedSeconds} from '../../../base/core/slurm/values.ts';
import {isHeld, jobToControl, parseJobId, type SlurmJobId, tasksToQuery} from '../../../base/core/slurm-job.ts';
import {retry} from '../../../base/system/retry.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {pathOf} from '../../files/path-rules.ts';
import {CachedEnded} from '../../jobs/ended-jobs-cache.ts';
import {maxScriptBytes, type SubmitOptions} from '../../jobs/job.ts';
import {countJobs, statisticsOf} from '../../jobs/job-statistics.ts';
import {readOwnReport} from '../../jobs/own-report.ts';
import {listJobs, queryActiveJobs, queryDraft, queryJob, queryOwnJob, queryScript} from '../../jobs/query-jobs.ts';
import type {JobRequest} from '../../jobs/requests.ts';
import {runnerOf, runSlurm, type SlurmRun, slurmRefusal} from '../../jobs/run-slurm.ts';
import {checkScript, submitArgs, submittedId} from '../../jobs/sbatch-options.ts';
import type {WebSettings} from '../../settings.ts';
import type {Location} from './files/walk.ts';
import {tailOutput} from './job-output.ts';
import type {AsRequestOf} from './protocol.ts';
import type {UnixAccount} from './unix-account.ts';

/** The script arrives as the body. Throws `script-unfit`, `job-refused` with sbatch's message, or `submit-unknown`. */
export async function submitJob(
  run: SlurmRun,
  options: SubmitOptions,
  body: AsyncIterable<Buffer>,
  defaultDir: string,
): Promise<{id: string}> {
  const script = checkScript(await collect(body));
  return sbatch(run, submitArgs(options, script, defaultDir), script);
}

export async function sbatch(run: SlurmRun, args: readonly string[], script: string): Promise<{id: string}> {
  const output = await runSlurm(run, 'sbatch', args, {stdin: Buffer.from(script)});
  // slurmctld may have accepted a request whose response was lost.
  if (output.code !== 0 && /socket timed out|zero bytes/i.test(output.stderr)) throw new WebRefusal('submit-unknown');
  if (output.code !== 0) throw slurmRefusal(output);
  const id = submittedId(output.stdout);
  if (id === null) throw new WebRefusal('slurm-unreadable', {command: 'sbatch'});
  return {id};
}

async function collect(body: AsyncIterable<Buffer>): Promise<Buffer> {
  const pieces: Buffer[] = [];
  let size = 0;
  for await (const piece of body) {
    size += piece.length;
    if (size > maxScriptBytes) throw new WebRefusal('script-unfit', {limit: maxScriptBytes});
    pieces.push(piece);
  }
  return Buffer.concat(pieces);
}

export type JobControl = 'cancel' | 'hold' | 'release';

/**
 * Longer than slurmctld needs to apply a command. A job that is slow to exit is COMPLETING by then, which counts as
 * cancelled.
 */
const settleMs = 5000;
const pollMs = 200;

/**
 * Sends the command and polls until Slurm shows its effect. Slurm itself refuses another user's job, and the query
 * before it only improves the error. Throws `job-foreign`, `job-over`, `job-unheld` or `job-unsettled`.
 */
export async function controlJob(run: SlurmRun, id: string, order: JobControl): Promise<Job> {
  const before = await queryOwnJob(run, id);
  if (before.phase === 'ended') throw new WebRefusal('job-over', {id, state: before.state});
  const requested = parseJobId(id);
  if (requested === null) throw new WebRefusal('job-unknown', {id});
  const isPending = (before.array?.outcomes ?? [before]).some(({phase}) => phase === 'waiting');
  if (order !== 'cancel' && (!isPending || requested.step !== null)) {
    throw new WebRefusal('job-unheld', {id, state: before.state});
  }
  const target = await targetOf(run, requested, before, order);
  const output =
    order === 'cancel'
      ? await runSlurm(run, 'scancel', target.words)
      : await runSlurm(run, 'scontrol', [order, ...target.words]);
  if (output.code !== 0) throw slurmRefusal(output);
  // When only a step is cancelled, its job continues, so there is nothing to wait for.
  if (requested.step !== null) return queryJob(run, id);
  const after = await settled(run, before, target.id, order);
  return before.array === undefined ? after : queryJob(run, id);
}

/** Resolves to the updated job. Throws `job-foreign`, `limit-elapsed` or Slurm's own refusal. */
async function changeJob(run: SlurmRun, request: AsRequestOf<'requeue' | 'limit'>): Promise<Job> {
  const {id} = request;
  const requested = parseJobId(id);
  if (requested === null) throw new WebRefusal('job-foreign', {id});
  const {phase, elapsedSeconds} = await queryOwnJob(run, id);
  const limit = request.kind === 'limit' ? requestedSeconds(request.timeLimit ?? '') : null;
  if (limit !== null && phase === 'running' && limit <= (elapsedSeconds ?? 0))
    throw new WebRefusal('limit-elapsed', {id, elapsed: formatSlurmTime(elapsedSeconds ?? 0)});
  const target = jobToControl(requested) ?? requested.job;
  const args =
    request.kind === 'requeue'
      ? ['requeue', target.replace(/\+.*/, '')]
      : [
          'update',
          `JobId=${target}`,
          ...(request.timeLimit ? [`TimeLimit=${request.timeLimit}`] : []),
          ...(request.partition ? [`Partition=${request.partition}`] : []),
        ];
  const output = await runSlurm(run, 'scontrol', args);
  if (output.code !== 0) throw slurmRefusal(output);
  return queryJob(run, id);
}

type Target = {readonly id: SlurmJobId; readonly words: readonly string[]};

/** The target of the command, as arguments that every Slurm version accepts. */
async function targetOf(run: SlurmRun, requested: SlurmJobId, before: Job, order: JobControl): Promise<Target> {
  const {job, part} = requested;
  // A pending heterogeneous job is one unit: Slurm refuses to cancel a component, and holding one holds all.
  const isOne = part.kind === 'component' && before.phase === 'waiting';
  const id: SlurmJobId = isOne ? {job, part: {kind: 'whole'}, step: null} : requested;
  const words = jobToControl(id);
  if (order === 'cancel') return {id, words: words === null ? ['--state=PENDING', job] : [words]};
  const isArray = before.taskList !== null || before.array !== undefined;
  if (words !== null && (id.part.kind !== 'whole' || !isArray)) return {id, words: [words]};
  // For a whole array, name only the pending tasks, because scontrol reports an error for each finished one.
  const waiting = await waitingTasks(run, job);
  return waiting === null ? {id, words: [job]} : {id: waiting, words: [jobToControl(waiting) ?? job]};
}

/** All pending tasks of an array, including those that squeue omits from a job list. Null if none is pending. */
async function waitingTasks(run: SlurmRun, job: string): Promise<SlurmJobId | null> {
  const args = ['--noheader', '--states=PENDING', `--jobs=${job}`, '--format=%K'];
  const output = await runSlurm(run, 'squeue', args, {allTasks: true});
  if (output.code !== 0) throw slurmRefusal(output);
  const lists = output.stdout.split('\n').map((line) => parseJobId(`${job}_[${line.trim()}]`)?.part);
  const ranges = lists.flatMap((part) => (part?.kind === 'tasks' ? part.ranges : []));
  return ranges.length === 0 ? null : {job, part: {kind: 'tasks', ranges, isCut: false}, step: null};
}

async function settled(run: SlurmRun, before: Job, target: SlurmJobId, order: JobControl): Promise<Job> {
  // Check every row, because an array with pending and running tasks has several.
  const unsettled = (rows: readonly Job[]): Job | undefined => rows.find((job) => !holds(job, order, target));
  const rows = await retry(async () => jobsOf((await queryActiveJobs(run, {job: tasksToQuery(target)})).jobs, target), {
    until: (found) => unsettled(found) === undefined,
    pauseMs: pollMs,
    timeoutMs: settleMs,
    signal: run.signal,
  });
  const open = unsettled(rows);
  if (open !== undefined) throw new WebRefusal('job-unsettled', {id: before.id, state: open.state});
  return pickJob(rows, target) ?? {...before, state: 'CANCELLED', phase: 'ended'};
}

function holds(job: Job, order: JobControl, {part}: SlurmJobId): boolean {
  switch (order) {
    case 'cancel':
      // A truncated task list stands for the pending tasks.
      if (part.kind === 'tasks' && part.isCut) return job.phase !== 'waiting';
      return job.phase === 'ended' || job.state === 'COMPLETING';
    // A task that has started in the meantime is ignored.
    case 'hold':
      return job.phase !== 'waiting' || isHeld(job.reason);
    case 'release':
      return job.phase !== 'waiting' || !isHeld(job.reason);
  }
}

type JobsDeps = {
  readonly account: UnixAccount;
  readonly body: AsyncIterable<Buffer>;
  readonly signal: AbortSignal;
  readonly settings: WebSettings;
  readonly place: Location;
};

/** A process serves one account, whose pages use only a few filters. */
const cachedEnded = new CachedEnded(() => performance.now(), {questions: 4, jobs: 20_000});

export async function handleJobRequest(request: JobRequest, given: JobsDeps): Promise<unknown> {
  const {enabled, bin} = given.settings.slurm;
  if (!enabled) throw new WebRefusal('slurm-off', {node: given.settings.node});
  const run: SlurmRun = {bin, account: given.account, signal: given.signal};
  const home = pathOf(given.place.roots[0] ?? []);
  switch (request.kind) {
    case 'submit':
      return submitJob(run, request.options, given.body, home);
    case 'jobs':
      return listJobs(request.filter, {run, kept: cachedEnded});
    case 'job':
      return queryJob(run, request.id);
    case 'job-script':
      return {script: cleanText(await queryScript(run, await queryOwnJob(run, request.id)))};
    case 'job-usage':
      return readJobUsage(runnerOf(run), await queryOwnJob(run, request.id), {hasAccounting: true});
    case 'job-draft':
      return queryDraft(run, await queryOwnJob(run, request.id), home, request.onlyFailed);
    case 'cancel':
    case 'hold':
    case 'release':
      return controlJob(run, request.id, request.kind);
    case 'requeue':
    case 'limit':
      return changeJob(run, request);
    case 'tail':
      return tailOutput(run, given.place, request);
    case 'stats':
      return statisticsOf(await countJobs(runnerOf(run)), run.account.name);
    case 'partitions':
      return readPartitions(runnerOf(run));
    case 'report':
      return readOwnReport(run, given.settings.cluster, request);
  }
}
