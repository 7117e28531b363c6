// Puts a job's times, its request, its pending reason and its result into words.

import type {Language} from '../../../src/base/core/message.ts';
import {formatSeconds} from '../../../src/base/core/quantity.ts';
import {failureCause} from '../../../src/base/core/slurm/failure-cause.ts';
import {waitingReason} from '../../../src/base/text/job-reasons.ts';
import type {Job} from '../api/jobs.ts';
import {inLocalUnits} from '../words/local-units.ts';
import type {Translate} from '../words/use-words.tsx';

/** Slurm counts whole seconds. */
export function durationText(seconds: number, language: Language): string {
  return inLocalUnits(formatSeconds(seconds * 1000), language);
}

/** The elapsed time, and the limit while the job runs. */
export function timeText({phase, elapsedSeconds, timeLimitSeconds}: Job, t: Translate, language: Language): string {
  if (elapsedSeconds === null || phase === 'waiting') return '–';
  const elapsed = durationText(elapsedSeconds, language);
  if (phase !== 'running' || timeLimitSeconds === null) return elapsed;
  return t('job.time-of', {elapsed, limit: durationText(timeLimitSeconds, language)});
}

export function requestText({cpus, memory, gpus}: Job, t: Translate): string {
  return [
    cpus === null ? [] : t(cpus === 1 ? 'request.one-cpu' : 'request.cpus', {count: cpus}),
    memory === null ? [] : t('request.memory', {memory}),
    gpus === 0 ? [] : t(gpus === 1 ? 'request.one-gpu' : 'request.gpus', {count: gpus}),
  ]
    .flat()
    .join(', ');
}

/** Slurm does not say which resource is short, so the whole request is named. */
export function reasonText(job: Job, t: Translate, language: Language): string | null {
  if (job.phase !== 'waiting' || job.reason === null) return null;
  const reason = waitingReason(job.reason, language);
  if (job.reason.startsWith('Dependency') && job.dependency !== null)
    return `${reason}: ${job.dependency.replaceAll('(unfulfilled)', '')}`;
  return job.reason === 'Resources' ? `${reason}: ${requestText(job, t)}` : reason;
}

type Result = Pick<Job, 'state' | 'exitCode' | 'signal'> & {readonly hasRun: boolean};

/** Null for success. Slurm reports some of its own errors as signals, which would mislead. */
export function exitText(result: Result, t: Translate): string | null {
  const cause = failureCause(result);
  if (cause === 'output' || cause === 'rejected') return t(`result.${cause}`);
  if (cause === 'memory') return null;
  if (result.signal !== null) return t('result.signal', {signal: result.signal});
  return result.exitCode ? t('result.exit', {code: result.exitCode}) : null;
}

/** Like `exitText`, for a place that is labelled as the exit code. */
export function exitCodeText(result: Result, t: Translate): string | null {
  const hasExited = result.hasRun && result.signal === null && ['COMPLETED', 'FAILED'].includes(result.state);
  return hasExited && result.exitCode !== null ? String(result.exitCode) : exitText(result, t);
}

/** Null for a whole array, whose tasks each have their own result. */
export function resultOf(job: Job): Result | null {
  return job.array === null ? {...job, hasRun: job.nodeList !== null} : null;
}
