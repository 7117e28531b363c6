// Shows a job's attributes as label and value pairs, omitting unknown ones.

import type {ReactNode} from 'react';
import type {Job} from '../api/jobs.ts';
import type {TextId} from '../words/catalogue.ts';
import {useTranslate, useWords} from '../words/use-words.tsx';
import style from './job-facts.module.css';
import {momentText} from './job-table.tsx';
import {durationText, exitCodeText, reasonText, resultOf, timeText} from './job-words.ts';

export function JobFacts({job}: {readonly job: Job}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const result = resultOf(job);
  const exit = result && exitCodeText(result, t);
  const pairs: readonly (readonly [TextId, ReactNode])[] = [
    ['job.user', job.user],
    ['job.account', job.account],
    ['job.partition', job.partition],
    ['job.nodes', job.nodeList ?? job.nodes],
    ['job.cpus', job.cpus],
    ['job.memory', job.memory],
    ['job.gpus', job.gpus || null],
    job.phase === 'waiting'
      ? ['job.time-limit', job.timeLimitSeconds === null ? null : durationText(job.timeLimitSeconds, language)]
      : ['job.time', timeText(job, t, language)],
    ['job.reason', reasonText(job, t, language)],
    ['job.submitted', job.submittedAt === null ? null : momentText(job.submittedAt)],
    [
      job.phase === 'waiting' ? 'job.expected' : 'job.started',
      job.startedAt === null ? null : momentText(job.startedAt),
    ],
    ['job.ended', job.endedAt === null ? null : momentText(job.endedAt)],
    ['job.exit', exit],
    ['job.work-dir', job.workDir],
    ['job.comment', job.comment],
  ];
  return (
    <dl className={style['facts']}>
      {pairs
        .filter(([, value]) => value !== null)
        .map(([title, value]) => (
          <div key={title}>
            <dt>{t(title)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}
