// No job is lost, killed or run twice, and no job ID is issued twice.

import {acknowledged, type FinalState, type History, timeOf} from '../history.ts';
import {unreadable, type Violation, violationOf} from './violation.ts';

/** A held job that was acknowledged must still be pending under the same ID and name. */
export function checkQueue(history: History, {queue}: FinalState): readonly Violation[] {
  if ('error' in queue) return [unreadable('the job queue', queue)];
  const pending = new Map(queue.items.filter(({state}) => state === 'PENDING').map(({jobId, key}) => [jobId, key]));
  const missing = acknowledged(history, 'held-job').filter(({jobId, key}) => pending.get(jobId ?? 0) !== key);
  return violationOf(
    'lost-job',
    'jobs that were acknowledged are not in the queue',
    missing.map(({jobId, end}) => `${jobId} (${timeOf(history, end)})`),
  );
}

export function checkJobIds(history: History): readonly Violation[] {
  const byId = Map.groupBy(acknowledged(history, 'held-job', 'short-job'), ({jobId}) => jobId);
  const reused = [...byId].filter(([, jobs]) => jobs.length > 1);
  return violationOf(
    'job-id-reused',
    'job IDs were issued twice',
    reused.map(([jobId, jobs]) => `${jobId} (${jobs.map(({end}) => timeOf(history, end)).join(', ')})`),
  );
}

/** All jobs are submitted with --no-requeue, so not even the failure of a compute node may repeat a start. */
export function checkJobStarts(history: History, {jobStarts, released}: FinalState): readonly Violation[] {
  const unread = jobStarts.flatMap((read) => ('error' in read ? [unreadable('the log of job starts', read)] : []));
  if (unread.length > 0) return unread;
  const starts = jobStarts.flatMap((read) => ('items' in read ? read.items : [])).toSorted((a, b) => a.at - b.at);
  const repeated = [...Map.groupBy(starts, ({jobId, key}) => `${jobId} ${key}`)].filter(([, runs]) => runs.length > 1);
  const neverStarted = released.filter((job) => !starts.some(({jobId, key}) => jobId === job.jobId && key === job.key));
  return [
    ...violationOf(
      'job-ran-twice',
      'jobs ran more than once',
      repeated.map(([job, runs]) => `${job} (${runs.map(({at}) => timeOf(history, at)).join(', ')})`),
    ),
    ...violationOf(
      'job-cannot-run',
      'released jobs did not run their script',
      neverStarted.map(({jobId}) => String(jobId)),
    ),
  ];
}

export function checkLongJob(history: History): readonly Violation[] {
  const killed = history.longJobChecks.filter(({node, startedAt, at, processRuns, state}) => {
    const nodeWasHit = history.faults.some(
      ({hosts, from, until}) => hosts.includes(node) && until >= startedAt && from <= at,
    );
    const leftQueue = state !== undefined && state !== 'RUNNING';
    return !nodeWasHit && (!processRuns || leftQueue);
  });
  return violationOf(
    'running-job-killed',
    'a running job on a healthy node did not survive',
    killed.map(
      ({jobId, at, processRuns, state}) =>
        `${jobId} at ${timeOf(history, at)} (process: ${processRuns ? 'running' : 'killed'}, squeue: ${state ?? 'failed'})`,
    ),
  );
}
