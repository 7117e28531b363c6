// A prominent banner for stale data, so that a lost connection is never mistaken for a healthy cluster.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useFreshness, useLive, useRetry} from '../live/use-live.tsx';
import {useTimeWords, useTranslate} from '../words/use-words.tsx';
import style from './stale-banner.module.css';

export function StaleBanner(): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const {attempts, node, status} = useLive();
  const fresh = useFreshness();
  const retry = useRetry();
  // A brief network interruption is shown only in the status strip.
  if (fresh.kind !== 'stale' || (fresh.why === 'link' && fresh.ageMs < 4000)) return null;
  const age = time.age(fresh.ageMs);
  const body =
    fresh.why === 'looks' ? t('live.stale-server', {node: node ?? '?', age}) : t('live.stale-body', {attempts});
  return (
    <div className={style['banner']}>
      <p role="alert">
        <b>{status === null ? t('live.first-lost') : t('live.stale-title', {age})}</b> <span>{body}</span>
      </p>
      <Button variant="white" color="dark" size="xs" onClick={retry}>
        {t('frame.again')}
      </Button>
    </div>
  );
}
