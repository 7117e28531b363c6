// Retries signing out until it succeeds. Otherwise the next person at this browser could still use the session.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useState} from 'react';
import type {Failure} from '../api/failure.ts';
import {failureText} from '../api/failure.ts';
import {Note} from '../kit/failure-note.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {OutsideFrame} from './outside-frame.tsx';
import {endSession} from './sign-out.ts';

const retryMs = 3_000;

export function LeavingPage({left}: {readonly left: () => void}): ReactNode {
  const t = useTranslate();
  const [failure, setFailure] = useState<Failure | null>(null);
  const [round, setRound] = useState(0);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isGone = false;
    void endSession().then((end) => {
      if (isGone || end === 'changed') return;
      if (end === 'ended') return left();
      setFailure(end);
      timer = setTimeout(() => setRound((count) => count + 1), retryMs);
    });
    return () => {
      isGone = true;
      clearTimeout(timer);
    };
  }, [round, left]);
  return (
    <OutsideFrame title={t('frame.sign-out')}>
      {failure === null ? (
        <p role="status">{t('leave.under-way')}</p>
      ) : (
        <>
          <Note level="critical">{t('leave.failed', {what: failureText(failure, t).what})}</Note>
          <p>{t('leave.stay')}</p>
          <Button onClick={() => setRound((count) => count + 1)}>{t('frame.again')}</Button>
        </>
      )}
    </OutsideFrame>
  );
}
