// Finds a job and its script in slurmctld or, once slurmctld has purged the job, in the accounting.

import type {Job} from '../job.ts';
import {jobToQuery, parseJobId, type SlurmJobId} from '../slurm-job.ts';
import {isAccountingOff, readEndedJobs, readSubmitLine, recordsOutputs} from './accounting.ts';
import {summarizeArray} from './arrays.ts';
import {outputsOfLine} from './output-path.ts';
import {jobsOf, pickJob} from './pick-job.ts';
import {readQueue} from './queue.ts';
import type {SlurmOptions, SlurmRunner} from './runner.ts';

export type FindOptions = {
  readonly hasAccounting?: boolean;
  /** A recent queue. It is read again if it lacks the job. */
  readonly queue?: readonly Job[];
  /** Also finds output paths that only the script names, which takes further commands. */
  readonly needsOutputs?: boolean;
};

/** The ID of an array gives one job for all its tasks. Those that slurmctld has purged come from the accounting. */
export async function findJob(
  slurm: SlurmRunner,
  requested: SlurmJobId,
  options: FindOptions = {},
): Promise<Job | null> {
  const {hasAccounting = true, queue = [], needsOutputs = false} = options;
  const job = jobToQuery(requested);
  // Rows do not show a SLUID, so only squeue can find one.
  const recent = job.startsWith('s') ? [] : jobsOf(queue, requested);
  const queued = recent.length > 0 ? recent : jobsOf((await readQueue(slurm, {job})).jobs, requested);
  const isWhole = requested.part.kind === 'whole' && !job.startsWith('s');
  const current = pickJob(queued, requested);
  if (current === null) {
    const ended = hasAccounting ? jobsOf(await readEndedJobs(slurm, {job}), requested) : [];
    const found = (isWhole ? summarizeArray(ended, false) : null) ?? pickJob(ended, requested);
    return found !== null && needsOutputs ? withScriptOutputs(slurm, found) : found;
  }
  // squeue can print the cancelled pending tasks of an array with the plain ID.
  const mayBeArray = queued.some(({taskList, state}) => taskList !== null || state === 'CANCELLED');
  if (!isWhole || !mayBeArray) return current;
  // The active tasks are still shown while the accounting is down, and the array is marked as partial.
  const ended = hasAccounting ? await readEndedJobs(slurm, {job}).catch(() => null) : null;
  return summarizeArray([...jobsOf(ended ?? [], requested), ...queued], ended === null) ?? current;
}

async function withScriptOutputs(slurm: SlurmRunner, job: Job): Promise<Job> {
  if (recordsOutputs(slurm) || job.array !== undefined) return job;
  const [line, script] = await Promise.all([readSubmitLine(slurm, recordedId(job)), readScript(slurm, job)]);
  return {...job, ...outputsOfLine(line ?? '', job, script ?? '')};
}

/** The ID of one accounting record of the job. For an array's own ID, sacct would print every task. */
export function recordedId({id, array}: Job): string {
  const started = array?.outcomes.find(({hasRun}) => hasRun);
  if (started !== undefined) return `${id}_${Number.parseInt(started.tasks, 10)}`;
  const parsed = parseJobId(id);
  return parsed === null ? id : jobToQuery(parsed);
}

/** sacct prints this before each script, and a newline after it. */
const scriptHeading = /\n?^Batch Script for \S+\n-{80}\n/m;

/**
 * Null if Slurm no longer has the script. The accounting has it only with AccountingStoreFlags=job_script, which Slurm
 * knows since 21.08. The text is not sanitised.
 */
export async function readScript(slurm: SlurmRunner, job: Job, options?: SlurmOptions): Promise<string | null> {
  const id = parseJobId(job.id)?.job ?? job.id;
  const current = await slurm.attempt('scontrol', ['write', 'batch_script', id, '-'], options);
  if (current.stdout.startsWith('#!')) return current.stdout;
  const stored = await slurm.attempt('sacct', ['--batch-script', `--jobs=${recordedId(job)}`], options);
  const scripts = stored.stdout.replace(/\n$/, '').split(scriptHeading);
  const script = scripts.find((text) => text.startsWith('#!'));
  if (script !== undefined) return script;
  if (job.phase !== 'ended') throw slurm.failure('scontrol', current);
  const cannotHaveIt = isAccountingOff(stored.stderr) || /unrecognized option/.test(stored.stderr);
  if (stored.exitCode !== 0 && !cannotHaveIt) throw slurm.failure('sacct', stored);
  return null;
}

/** Slurm keeps whole seconds, so the ID orders the jobs of one second. The tasks of an array keep their order. */
export function newestFirst(jobs: readonly Job[]): readonly Job[] {
  return jobs.toSorted((a, b) => {
    if (a.submittedAt === b.submittedAt) return Number.parseInt(b.id, 10) - Number.parseInt(a.id, 10);
    return (a.submittedAt ?? '') < (b.submittedAt ?? '') ? 1 : -1;
  });
}
