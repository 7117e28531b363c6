// The job that runs throughout a campaign and must survive every fault that spares its node.

import {HpchaError} from '../../base/core/error.ts';
import {
  asUser,
  attemptOn,
  type Campaign,
  failureOf,
  holdsWithin,
  JOB_NAME_PREFIX,
  LOCAL_DIRECTORY,
} from './campaign-context.ts';
import {readQueue} from './final-state.ts';
import type {LongJobCheck} from './history.ts';

export type LongJob = Pick<LongJobCheck, 'jobId' | 'node' | 'startedAt'>;

const START_MS = 120_000;
const EXIT_LOCKED = 75;

/**
 * The job's process holds a lock on this file. Unlike a PID, a lock cannot be inherited by another process after a
 * boot.
 */
const lockOf = (jobId: number | string): string => `${LOCAL_DIRECTORY}/long-job-${jobId}`;

async function processRuns(campaign: Campaign, {jobId, node}: LongJob): Promise<boolean> {
  const probe = ['flock', '--nonblock', '--conflict-exit-code', String(EXIT_LOCKED), lockOf(jobId), 'true'];
  return (await attemptOn(campaign, node, asUser(probe))).exitCode === EXIT_LOCKED;
}

export async function startLongJob(campaign: Campaign): Promise<LongJob> {
  const [node] = campaign.nodes;
  const startedAt = Date.now();
  const name = `${JOB_NAME_PREFIX}${campaign.id}-${startedAt - campaign.history.startedAt}-long`;
  const submit = [
    ...['sbatch', '--no-requeue', '--job-name', name, '--nodelist', node, '--mem', '16'],
    ...['--chdir', '/', '--output', '/dev/null', '--wrap', `exec flock ${lockOf('$SLURM_JOB_ID')} sleep infinity`],
  ];
  const seen = {jobId: 0, state: 'squeue failed'};
  // A submission that timed out may have been accepted, so the queue decides whether to submit again.
  const runs = async (): Promise<boolean> => {
    const queue = await readQueue(campaign);
    if ('error' in queue) return false;
    const queued = queue.items.find(({key}) => key === name);
    if (queued === undefined) {
      seen.state = `sbatch: ${failureOf(await attemptOn(campaign, node, asUser(submit)))}`;
      return false;
    }
    Object.assign(seen, queued);
    return queued.state === 'RUNNING' && processRuns(campaign, {jobId: queued.jobId, node, startedAt});
  };
  if (!(await holdsWithin(campaign, START_MS, runs, 1000))) {
    const what = `job ${name} did not start in ${START_MS / 1000} s (${seen.state})`;
    throw new HpchaError({code: 'timeout', where: node, what});
  }
  campaign.log(`job ${seen.jobId} runs on ${node}`);
  return {jobId: seen.jobId, node, startedAt};
}

/** Records the job's state in the history, and returns whether it still runs. */
export async function inspectLongJob(campaign: Campaign, job: LongJob): Promise<boolean> {
  const queue = await readQueue(campaign);
  const isTheJob = ({jobId, key}: {jobId: number; key: string}): boolean =>
    jobId === job.jobId && key.endsWith('-long');
  const state = 'items' in queue ? (queue.items.find(isTheJob)?.state ?? 'missing') : undefined;
  const check = {...job, at: Date.now(), processRuns: await processRuns(campaign, job), state};
  campaign.history.longJobChecks.push(check);
  const runs = check.processRuns && (state ?? 'RUNNING') === 'RUNNING';
  if (!runs) campaign.log(`job ${job.jobId} no longer runs (squeue: ${state ?? 'failed'})`);
  return runs;
}
