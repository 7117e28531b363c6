// Shows a failure with its hint and a retry button.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import type {Failure} from '../api/failure.ts';
import {failureText} from '../api/failure.ts';
import {useTranslate} from '../words/use-words.tsx';
import style from './failure-note.module.css';
import {LevelSign} from './level-mark.tsx';

type FailureNoteProps = {readonly failure: Failure; readonly again?: (() => void) | undefined};

export function FailureNote({failure, again}: FailureNoteProps): ReactNode {
  const t = useTranslate();
  const {what, hint} = failureText(failure, t);
  return (
    <div className={style['note']} role="alert">
      <LevelSign level="critical" size={16} />
      <div>
        <p className={style['what']}>{what}</p>
        {hint !== null && <p className={style['hint']}>{t('frame.hint', {hint})}</p>}
        {again !== undefined && (
          <Button variant="default" size="xs" mt="xs" onClick={again}>
            {t('frame.again')}
          </Button>
        )}
      </div>
    </div>
  );
}

/** Shows a warning or a success message in the same style. */
export function Note({
  level,
  children,
}: {
  readonly level: 'ok' | 'warning' | 'critical' | 'unknown' | 'info';
  readonly children: ReactNode;
}): ReactNode {
  return (
    <div className={style['note']} data-level={level} role={level === 'ok' || level === 'info' ? 'status' : 'alert'}>
      <LevelSign level={level} size={16} />
      <div>{children}</div>
    </div>
  );
}
