// Which held jobs are released at the end to prove that they can run.

import {acknowledged, type History, type QueuedJob} from '../history.ts';

const NEAR_FAULTS = 10;
const SPREAD = 4;

/**
 * The jobs acknowledged closest before a fault are the most likely to lack their script. A few more span the whole run.
 */
export function jobSample(history: History, queue: readonly QueuedJob[]): readonly QueuedJob[] {
  const pending = new Map(
    queue.filter(({state}) => state === 'PENDING').map((job) => [`${job.jobId} ${job.key}`, job]),
  );
  const survivors = acknowledged(history, 'held-job').flatMap(({jobId, key, end}) => {
    const job = pending.get(`${jobId} ${key}`);
    const leads = history.faults.map(({from}) => from - end).filter((lead) => lead >= 0);
    return job === undefined ? [] : [{job, lead: Math.min(Number.MAX_SAFE_INTEGER, ...leads)}];
  });
  const nearFaults = survivors.toSorted((a, b) => a.lead - b.lead).slice(0, NEAR_FAULTS);
  const spread = survivors.filter((_, position) => position % Math.ceil(survivors.length / SPREAD) === 0);
  return [...new Set([...nearFaults, ...spread])].map(({job}) => job);
}
