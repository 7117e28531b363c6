// A prominent banner for stale data, so that a lost connection is never mistaken for a healthy cluster.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useFreshness, useLive, useRetry} from '../live/use-live.tsx';
import {useSay, useTimeWords} from '../words/use-words.tsx';
import style from './stale-banner.module.css';

export function StaleBanner(): ReactNode {
  const time = useTimeWords();
  const say = useSay();
  const {attempts, node, status} = useLive();
  const fresh = useFreshness();
  const retry = useRetry();
  // A brief network interruption is shown only in the status strip.
  if (fresh.kind !== 'stale' || (fresh.why === 'link' && fresh.ageMs < 4000)) return null;
  const age = time.age(fresh.ageMs);
  const body =
    fresh.why === 'looks' ? say('live.stale-server', {node: node ?? '?', age}) : say('live.stale-body', {attempts});
  return (
    <div className={style['banner']}>
      <p role="alert">
        <b>{status === null ? say('live.first-lost') : say('live.stale-title', {age})}</b> <span>{body}</span>
      </p>
      <Button variant="white" color="dark" size="xs" onClick={retry}>
        {say('frame.again')}
      </Button>
    </div>
  );
}
