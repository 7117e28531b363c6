// Retries signing out until it succeeds. Otherwise the next person at this browser could still use the session.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useState} from 'react';
import type {Failure} from '../api/failure.ts';
import {failureText} from '../api/failure.ts';
import {Note} from '../kit/failure-note.tsx';
import {useSay} from '../words/use-words.tsx';
import {OutsideFrame} from './outside-frame.tsx';
import {endSession} from './sign-out.ts';

const retryMs = 3_000;

export function LeavingPage({left}: {readonly left: () => void}): ReactNode {
  const say = useSay();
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
    <OutsideFrame title={say('frame.sign-out')}>
      {failure === null ? (
        <p role="status">{say('leave.under-way')}</p>
      ) : (
        <>
          <Note level="critical">{say('leave.failed', {what: failureText(failure, say).what})}</Note>
          <p>{say('leave.stay')}</p>
          <Button onClick={() => setRound((count) => count + 1)}>{say('frame.again')}</Button>
        </>
      )}
    </OutsideFrame>
  );
}
