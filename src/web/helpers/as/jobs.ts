// Requests about jobs, carried out as the account: lists, submissions, orders and the end of an output.

import {setTimeout as sleep} from 'node:timers/promises';
import {isHeld, jobToOrder, parseJobId, type SlurmJobId, tasksToQuery} from '../../../core/slurm-job.ts';
import {begunLength, splitMotions, terminalText} from '../../../core/terminal-text.ts';
import {cleanText} from '../../../transport/output.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {parsePath, pathOf} from '../../files/path-rules.ts';
import {statisticsOf} from '../../jobs/active-jobs.ts';
import {askActive, askJob, askOwnJob, askStatistics, jobsOf, listJobs, pickJob} from '../../jobs/ask-jobs.ts';
import {CachedEnded} from '../../jobs/ended-jobs.ts';
import {type Job, longestScriptBytes, type SubmitOptions} from '../../jobs/job.ts';
import {runSlurm, type SlurmRun, slurmRefusal} from '../../jobs/run-slurm.ts';
import {checkScript, submitArgs, submittedId} from '../../jobs/sbatch-options.ts';
import type {WebSettings} from '../../settings.ts';
import {openFile} from './files/read-file.ts';
import {errnoOf, type Location} from './files/walk.ts';
import type {AsRequestOf} from './protocol.ts';
import type {UnixAccount} from './unix-account.ts';

// Submits, cancels, holds and releases as the account, and believes an order only when Slurm shows that it holds.

/** The script arrives as a body. Throws `script-unfit`, `job-refused` with sbatch's words, `submit-unknown`. */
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
    if (size > longestScriptBytes) throw new WebRefusal('script-unfit', {limit: longestScriptBytes});
    pieces.push(piece);
  }
  return Buffer.concat(pieces);
}

export type Order = 'cancel' | 'hold' | 'release';

/** Longer than slurmctld takes to note it; a job that takes longer to die is COMPLETING by then, which counts. */
const settleMs = 5000;
const pollMs = 200;

/**
 * Gives the order and looks until it holds. Slurm itself refuses it for a job of another user; asking first only makes the answer say
 * so. Throws `job-foreign`, `job-over`, `job-unheld`, `job-unsettled`.
 */
export async function orderJob(run: SlurmRun, id: string, order: Order): Promise<Job> {
  const before = await askOwnJob(run, id);
  if (before.phase === 'ended') throw new WebRefusal('job-over', {id, state: before.state});
  const asked = parseJobId(id);
  if (asked === null) throw new WebRefusal('job-unknown', {id});
  if (order !== 'cancel' && (before.phase !== 'waiting' || asked.step !== null)) {
    throw new WebRefusal('job-unheld', {id, state: before.state});
  }
  const target = await targetOf(run, asked, before, order);
  const output =
    order === 'cancel'
      ? await runSlurm(run, 'scancel', target.words)
      : await runSlurm(run, 'scontrol', [order, ...target.words]);
  if (output.code !== 0) throw slurmRefusal(output);
  // What is left of its job goes on: there is nothing to wait for.
  return asked.step === null ? settled(run, before, target.id, order) : askJob(run, id);
}

/** Resolves to the job as it is afterwards. Throws `job-foreign`, and Slurm's own refusal. */
async function changeJob(run: SlurmRun, request: AsRequestOf<'requeue' | 'limit'>): Promise<Job> {
  const {id} = request;
  const asked = parseJobId(id);
  if (asked === null) throw new WebRefusal('job-foreign', {id});
  await askOwnJob(run, id);
  const target = jobToOrder(asked) ?? asked.job;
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
  return askJob(run, id);
}

type Target = {readonly id: SlurmJobId; readonly words: readonly string[]};

/** What the order is for, in the words that every version of Slurm takes. */
async function targetOf(run: SlurmRun, asked: SlurmJobId, before: Job, order: Order): Promise<Target> {
  const {job, part} = asked;
  // While it waits, a heterogeneous job is one: Slurm refuses to cancel a component, and holding one holds all.
  const isOne = part.kind === 'component' && before.phase === 'waiting';
  const id: SlurmJobId = isOne ? {job, part: {kind: 'whole'}, step: null} : asked;
  const words = jobToOrder(id);
  if (order === 'cancel') return {id, words: words === null ? ['--state=PENDING', job] : [words]};
  const isArray = before.id.includes('_');
  if (words !== null && (id.part.kind !== 'whole' || !isArray)) return {id, words: [words]};
  // Of a whole array only what waits: scontrol reports an error for each task that has ended.
  const waiting = await waitingTasks(run, job);
  return waiting === null ? {id, words: [job]} : {id: waiting, words: [jobToOrder(waiting) ?? job]};
}

/** The tasks of an array that wait, all of them, whatever squeue leaves out of a list of jobs; null where all have begun. */
async function waitingTasks(run: SlurmRun, job: string): Promise<SlurmJobId | null> {
  const args = ['--noheader', '--states=PENDING', `--jobs=${job}`, '--format=%K'];
  const output = await runSlurm(run, 'squeue', args, {allTasks: true});
  if (output.code !== 0) throw slurmRefusal(output);
  const lists = output.stdout.split('\n').map((line) => parseJobId(`${job}_[${line.trim()}]`)?.part);
  const ranges = lists.flatMap((part) => (part?.kind === 'tasks' ? part.ranges : []));
  return ranges.length === 0 ? null : {job, part: {kind: 'tasks', ranges, isCut: false}, step: null};
}

async function settled(run: SlurmRun, before: Job, target: SlurmJobId, order: Order): Promise<Job> {
  const until = performance.now() + settleMs;
  for (;;) {
    // All rows: cancelling an array whose tasks wait and run shows as several.
    const rows = jobsOf((await askActive(run, {job: tasksToQuery(target)})).jobs, target);
    const open = rows.find((job) => !holds(job, order, target));
    if (open === undefined) return pickJob(rows, target) ?? {...before, state: 'CANCELLED', phase: 'ended'};
    if (performance.now() > until) throw new WebRefusal('job-unsettled', {id: before.id, state: open.state});
    await sleep(pollMs);
    run.signal.throwIfAborted();
  }
}

function holds(job: Job, order: Order, {part}: SlurmJobId): boolean {
  switch (order) {
    case 'cancel':
      // A list that was cut stands for what waits.
      if (part.kind === 'tasks' && part.isCut) return job.phase !== 'waiting';
      return job.phase === 'ended' || job.state === 'COMPLETING';
    // What has begun meanwhile has no say.
    case 'hold':
      return job.phase !== 'waiting' || isHeld(job.reason);
    case 'release':
      return job.phase !== 'waiting' || !isHeld(job.reason);
  }
}

// Reads the end of a job's output, or what came since the last look, as the account and inside of the user's roots.

export type OutputTail = {
  readonly path: string;
  /**
   * Without control characters and escape sequences; newlines and tabs stay. What wrote over itself is as a terminal shows it; asked for with
   * `motions`, all that was written is there with what moves the cursor, so that whoever follows the output can go on from it.
   */
  readonly text: string;
  /** First byte of `text` in the file, and the byte after its last: ask `from` there to go on. */
  readonly from: number;
  readonly to: number;
  readonly size: number;
  readonly state: string;
};

/** Throws `output-missing` where there is no such file (yet), `path-outside` where it lies outside of the user's roots. */
export async function tailOutput(run: SlurmRun, location: Location, asked: AsRequestOf<'tail'>): Promise<OutputTail> {
  const job = await askOwnJob(run, asked.id);
  const path = asked.stream === 'stdout' ? job.stdout : job.stderr;
  if (path === null) throw new WebRefusal('output-missing', {id: asked.id});
  const handle = await openFile(location, parsePath(path)).catch((thrown: unknown) => {
    if (errnoOf(thrown) === 'ENOENT') throw new WebRefusal('output-missing', {id: asked.id}, {cause: thrown});
    throw thrown;
  });
  try {
    const {size} = await handle.stat();
    // A file that became shorter was written anew.
    const from = asked.from === null || asked.from > size ? Math.max(0, size - asked.bytes) : asked.from;
    const wanted = Math.min(asked.bytes, size - from);
    const {bytesRead, buffer} = await handle.read(Buffer.alloc(wanted), 0, wanted, from);
    const whole = wholeCharacters(buffer.subarray(0, bytesRead), from + bytesRead < size || job.phase !== 'ended');
    const written = whole.toString('utf8');
    const begun = job.phase === 'ended' ? 0 : begunLength(written);
    const text = withMotions(begun === 0 ? written : written.slice(0, -begun));
    const to = from + whole.length - begun;
    return {path, text: asked.motions ? text : terminalText(text), from, to, size, state: job.state};
  } finally {
    await handle.close();
  }
}

function withMotions(text: string): string {
  return splitMotions(text)
    .map((part, index) => (index % 2 === 0 ? cleanText(part) : part))
    .join('');
}

/** Leaves a character that is not complete yet for the next look. */
function wholeCharacters(bytes: Buffer, more: boolean): Buffer {
  if (!more) return bytes;
  for (let back = 1; back <= Math.min(3, bytes.length); back += 1) {
    const byte = bytes[bytes.length - back] ?? 0;
    if (byte < 0x80) return bytes;
    if (byte >= 0xc0) {
      const needed = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
      return needed > back ? bytes.subarray(0, bytes.length - back) : bytes;
    }
  }
  return bytes;
}

export type JobRequest = AsRequestOf<
  'submit' | 'jobs' | 'job' | 'cancel' | 'hold' | 'release' | 'requeue' | 'limit' | 'tail' | 'stats'
>;

type Given = {
  readonly account: UnixAccount;
  readonly body: AsyncIterable<Buffer>;
  readonly signal: AbortSignal;
  readonly settings: WebSettings;
  readonly place: Location;
};

/** A process serves one account: a few filters are all that its pages have. */
const cachedEnded = new CachedEnded(() => performance.now(), {questions: 4, jobs: 20_000});

export async function carryOutJobs(request: JobRequest, given: Given): Promise<unknown> {
  const {enabled, bin} = given.settings.slurm;
  if (!enabled) throw new WebRefusal('slurm-off', {node: given.settings.node});
  const run: SlurmRun = {bin, account: given.account, signal: given.signal};
  switch (request.kind) {
    case 'submit':
      return submitJob(run, request.options, given.body, pathOf(given.place.roots[0] ?? []));
    case 'jobs':
      return listJobs(request.filter, {run, kept: cachedEnded});
    case 'job':
      return askJob(run, request.id);
    case 'cancel':
    case 'hold':
    case 'release':
      return orderJob(run, request.id, request.kind);
    case 'requeue':
    case 'limit':
      return changeJob(run, request);
    case 'tail':
      return tailOutput(run, given.place, request);
    case 'stats':
      return statisticsOf(await askStatistics(run), run.account.name);
  }
}
