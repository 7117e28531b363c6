// Shows this window's copy, pack and unpack tasks with their progress.

import {Button, Progress} from '@mantine/core';
import type {ReactNode} from 'react';
import {formatBytes} from '../../../src/base/core/quantity.ts';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {type Task, useTasks} from './task-list.ts';
import style from './upload-panel.module.css';

export function TaskPanel(): ReactNode {
  const t = useTranslate();
  const tasks = useTasks();
  if (tasks.length === 0) return null;
  const ended = tasks.filter(({result}) => result !== null);
  const clear = ended.length > 0 && (
    <Button variant="subtle" size="compact-xs" onClick={() => ended.map(({dismiss}) => dismiss())}>
      {t('uploads.dismiss')}
    </Button>
  );
  return (
    <Panel title={t('tasks.title')} aside={clear} flush>
      <ul className={style['list']}>
        {tasks.map((task) => (
          <OneTask key={task.id} task={task} />
        ))}
      </ul>
    </Panel>
  );
}

function OneTask({task: {what, subject, progress, result, dismiss}}: {readonly task: Task}): ReactNode {
  const t = useTranslate();
  const name = t(`files.${what}-of`, {name: subject});
  return (
    <li>
      <div className={style['what']}>
        <b>{name}</b>
        {result?.kind === 'ok' && <span className="quiet mono">{result.value}</span>}
      </div>
      {result === null && (
        <Button
          variant="subtle"
          color="gray"
          size="compact-xs"
          onClick={dismiss}
          aria-label={t('uploads.give-up-of', {name})}
        >
          {t('uploads.give-up')}
        </Button>
      )}
      {result === null && <TaskProgress name={name} progress={progress} />}
      {result?.kind === 'ok' && <LevelMark level="ok" word={t('uploads.done')} />}
      {result?.kind === 'failed' && (
        <div className={style['bar']}>
          <FailureNote failure={result.failure} />
          {result.failure.kind === 'network' && t('tasks.lost')}
        </div>
      )}
    </li>
  );
}

function TaskProgress({name, progress}: {readonly name: string; readonly progress: Task['progress']}): ReactNode {
  const t = useTranslate();
  if (progress === null) return <span className="quiet">{t('uploads.waiting')}</span>;
  const {doneBytes, totalBytes} = progress;
  if (totalBytes === null) return <span className="quiet">{t('tasks.written', {size: formatBytes(doneBytes)})}</span>;
  // An archive's headers make it larger than its content.
  const done = Math.min(doneBytes, totalBytes);
  return (
    <>
      <Progress
        value={(100 * done) / Math.max(1, totalBytes)}
        aria-label={t('uploads.progress', {name})}
        size="sm"
        className={style['bar'] ?? ''}
      />
      <span className="quiet">{t('uploads.of', {sent: formatBytes(done), size: formatBytes(totalBytes)})}</span>
    </>
  );
}
