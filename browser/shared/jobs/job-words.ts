// Puts a job's request, its pending reason and its result into words.

import type {Language} from '../../../src/base/core/message.ts';
import {failureCause} from '../../../src/base/core/slurm/failure-cause.ts';
import {waitingReason} from '../../../src/base/text/job-reasons.ts';
import type {Job} from '../api/jobs.ts';
import type {Say} from '../words/use-words.tsx';

export function requestText({cpus, memory, gpus}: Job, say: Say): string {
  return [
    cpus === null ? [] : say(cpus === 1 ? 'request.one-cpu' : 'request.cpus', {count: cpus}),
    memory === null ? [] : say('request.memory', {memory}),
    gpus === 0 ? [] : say(gpus === 1 ? 'request.one-gpu' : 'request.gpus', {count: gpus}),
  ]
    .flat()
    .join(', ');
}

/** Slurm does not say which resource is short, so the whole request is named. */
export function reasonText(job: Job, say: Say, language: Language): string | null {
  if (job.phase !== 'waiting' || job.reason === null) return null;
  const reason = waitingReason(job.reason, language);
  if (job.reason.startsWith('Dependency') && job.dependency !== null)
    return `${reason}: ${job.dependency.replaceAll('(unfulfilled)', '')}`;
  return job.reason === 'Resources' ? `${reason}: ${requestText(job, say)}` : reason;
}

type Result = Pick<Job, 'state' | 'exitCode' | 'signal'> & {readonly hasRun: boolean};

/** Null for success. Slurm reports some of its own errors as signals, which would mislead. */
export function exitText(result: Result, say: Say): string | null {
  const cause = failureCause(result);
  if (cause === 'output' || cause === 'rejected') return say(`result.${cause}`);
  if (result.signal !== null) return say('result.signal', {signal: result.signal});
  return result.exitCode ? say('result.exit', {code: result.exitCode}) : null;
}

/** Like `exitText`, for a place that is labelled as the exit code. */
export function exitCodeText(result: Result, say: Say): string | null {
  const hasExited = result.hasRun && result.signal === null && ['COMPLETED', 'FAILED'].includes(result.state);
  return hasExited && result.exitCode !== null ? String(result.exitCode) : exitText(result, say);
}

/** Null for a whole array, whose tasks each have their own result. */
export function resultOf(job: Job): Result | null {
  return job.array === null ? {...job, hasRun: job.nodeList !== null} : null;
}
