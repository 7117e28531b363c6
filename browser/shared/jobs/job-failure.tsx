// Says why a job failed, and what to change.

import type {ReactNode} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import {failureCause, isFailure} from '../../../src/base/core/slurm/failure-cause.ts';
import type {ArrayOutcome, Job} from '../api/jobs.ts';
import {Note} from '../kit/failure-note.tsx';
import {useTranslate, useWords} from '../words/use-words.tsx';
import {durationText, requestText, resultOf} from './job-words.ts';

export function countTasks(outcomes: readonly ArrayOutcome[]): number {
  return outcomes.reduce((sum, {count}) => sum + count, 0);
}

export function failedTaskCount({array}: Job): number {
  return countTasks(array?.outcomes.filter(({state}) => isFailure(state)) ?? []);
}

export function JobFailure({job}: {readonly job: Job}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  if (job.array !== null && failedTaskCount(job) > 0) {
    const counts = {count: formatCount(failedTaskCount(job)), total: formatCount(countTasks(job.array.outcomes))};
    return <Note level="critical">{t('array.failed', counts)}</Note>;
  }
  const result = resultOf(job);
  const cause = result && failureCause(result);
  if (cause === null) return null;
  return (
    <Note level="critical">
      {t(`cause.${cause}`, {
        memory: job.memory ?? '–',
        limit: job.timeLimitSeconds === null ? '–' : durationText(job.timeLimitSeconds, language),
        nodes: job.nodeList ?? '–',
        request: requestText(job, t),
        path: [...new Set([job.stdout, job.stderr])].filter((path) => path !== null).join(', '),
        signal: job.signal ?? '–',
        code: job.exitCode ?? '–',
      })}
    </Note>
  );
}
