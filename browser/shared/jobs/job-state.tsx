// Shows a job's state with a symbol, a label and a color.

import type {ReactNode} from 'react';
import type {FindingLevel} from '../../../src/base/core/level.ts';
import {formatCount} from '../../../src/base/core/quantity.ts';
import type {Job} from '../api/jobs.ts';
import {LevelMark} from '../kit/level-mark.tsx';
import {textIfAny} from '../words/catalogue.ts';
import {useTranslate, useWords} from '../words/use-words.tsx';
import {countTasks} from './job-failure.tsx';
import {exitText, reasonText, resultOf} from './job-words.ts';

const levels: Readonly<Record<string, FindingLevel>> = {
  COMPLETED: 'ok',
  FAILED: 'critical',
  NODE_FAIL: 'critical',
  OUT_OF_MEMORY: 'critical',
  BOOT_FAIL: 'critical',
  TIMEOUT: 'warning',
  CANCELLED: 'warning',
  DEADLINE: 'warning',
  PREEMPTED: 'warning',
  GONE: 'unknown',
  UNKNOWN: 'unknown',
};

export function jobStateLevel(state: string): FindingLevel {
  return levels[state] ?? 'info';
}

export function JobState({state}: {readonly state: string}): ReactNode {
  const {language} = useWords();
  return <LevelMark level={jobStateLevel(state)} word={jobStateWord(state, language)} />;
}

/** The state, and below it the counts of an array, the pending reason or the exit code. */
export function JobStatus({job}: {readonly job: Job}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const result = resultOf(job);
  return (
    <div>
      <JobState state={job.state} />
      <div className="quiet">{job.array !== null && <TaskCounts array={job.array} />}</div>
      <div className="quiet">{reasonText(job, t, language) ?? (result && exitText(result, t))}</div>
    </div>
  );
}

export function TaskCounts({array: {outcomes, isPartial}}: {readonly array: NonNullable<Job['array']>}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const counts = [...new Set(outcomes.map(({state}) => state))].map((state) => {
    const count = formatCount(countTasks(outcomes.filter((outcome) => outcome.state === state)));
    return t('array.in-state', {count, state: jobStateWord(state, language)});
  });
  return `(${[...counts, ...(isPartial ? [t('array.incomplete')] : [])].join(', ')})`;
}

/** States without a translation are shown as Slurm names them. */
export function jobStateWord(state: string, language: 'en' | 'ko'): string {
  return textIfAny(language, `job.state.${state}`) ?? state.toLowerCase().replaceAll('_', ' ');
}
