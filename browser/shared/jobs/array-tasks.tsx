// The tasks of an array: a table of their results, and a grid that links to each task.

import {NativeSelect} from '@mantine/core';
import {type ReactNode, useMemo, useState} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import {isFailure} from '../../../src/base/core/slurm/failure-cause.ts';
import {tasksIn} from '../../../src/base/core/slurm-job.ts';
import type {ArrayOutcome} from '../api/jobs.ts';
import {ChoiceRow} from '../kit/choice-row.tsx';
import {type Column, DataTable} from '../kit/data-table.tsx';
import {LevelSign} from '../kit/level-mark.tsx';
import {Panel} from '../kit/panel.tsx';
import {Link} from '../route/router.tsx';
import {useTranslate, useWords} from '../words/use-words.tsx';
import style from './array-tasks.module.css';
import {JobState, jobStateLevel, jobStateWord} from './job-state.tsx';
import {exitCodeText, exitText} from './job-words.ts';

/** An array can have millions of tasks, so the grid shows one range at a time. */
const tasksPerRange = 500;
const maxListLength = 80;
const selections = ['all', 'failed'] as const;

type Task = {readonly task: number; readonly outcome: ArrayOutcome};

export function ArrayTasks({
  id,
  outcomes,
}: {
  readonly id: string;
  readonly outcomes: readonly ArrayOutcome[];
}): ReactNode {
  const t = useTranslate();
  const [selection, select] = useState<(typeof selections)[number]>('all');
  const [chosenRange, chooseRange] = useState(0);
  const ranges = useMemo(() => {
    const tasks = outcomes
      .filter(({state}) => selection === 'all' || isFailure(state))
      .flatMap((outcome) => tasksIn(outcome.tasks).map((task) => ({task, outcome})))
      .sort((a, b) => a.task - b.task);
    return Array.from({length: Math.ceil(tasks.length / tasksPerRange)}, (_, index) =>
      tasks.slice(index * tasksPerRange, (index + 1) * tasksPerRange),
    );
  }, [outcomes, selection]);
  const range = chosenRange < ranges.length ? chosenRange : 0;
  const columns: readonly Column<ArrayOutcome>[] = [
    {title: t('job.state'), cell: ({state}) => <JobState state={state} />},
    {title: t('job.exit'), cell: (outcome) => exitCodeText(outcome, t) ?? '–'},
    {title: t('array.count'), cell: ({count}) => formatCount(count)},
    {
      title: t('array.tasks'),
      cell: ({tasks}) => (tasks.length > maxListLength ? tasks.slice(0, maxListLength).replace(/[^,]*$/, '…') : tasks),
    },
  ];
  const aside = (
    <>
      {ranges.length > 1 && (
        <NativeSelect
          size="xs"
          aria-label={t('array.range')}
          value={String(range)}
          onChange={(event) => chooseRange(Number(event.currentTarget.value))}
          data={ranges.map((tasks, index) => ({
            value: String(index),
            label: `${tasks[0]?.task}–${tasks.at(-1)?.task}`,
          }))}
        />
      )}
      {outcomes.some(({state}) => isFailure(state)) && (
        <ChoiceRow
          label={t('array.range')}
          options={selections}
          word={(one) => t(one === 'all' ? 'frame.all' : 'jobs.failed')}
          chosen={selection}
          choose={select}
        />
      )}
    </>
  );
  return (
    <Panel title={t('array.tasks')} aside={aside} flush>
      <DataTable columns={columns} rows={outcomes} keyOf={({tasks}) => tasks} />
      <ul className={style['grid']}>
        {ranges[range]?.map((each) => (
          <TaskCell key={each.task} id={id} {...each} />
        ))}
      </ul>
    </Panel>
  );
}

/** Slurm has a record of its own only for a task that has started. */
function TaskCell({id, task, outcome}: Task & {readonly id: string}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const result = [jobStateWord(outcome.state, language), exitText(outcome, t) ?? []].flat().join(', ');
  const label = t('array.task', {task, result});
  const level = outcome.phase === 'waiting' ? 'none' : jobStateLevel(outcome.state);
  const content = (
    <>
      <LevelSign level={level} size={11} />
      {task}
    </>
  );
  return (
    <li data-level={level} title={label}>
      {outcome.hasRun ? (
        <Link to={`jobs/${id}_${task}`} label={label}>
          {content}
        </Link>
      ) : (
        <span role="img" aria-label={label}>
          {content}
        </span>
      )}
    </li>
  );
}
