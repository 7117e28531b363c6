// Wraps content that depends on the live status. It waits for the first status and dims stale data.

import type {ReactNode} from 'react';
import type {Status} from '../api/status.ts';
import {Note} from '../kit/failure-note.tsx';
import {useFreshness, useLive} from '../live/use-live.tsx';
import {useTranslate} from '../words/use-words.tsx';

export function LiveBody({children}: {readonly children: (status: Status) => ReactNode}): ReactNode {
  const t = useTranslate();
  const {status, gap} = useLive();
  const fresh = useFreshness();
  if (status === null) {
    return <Note level="unknown">{t(fresh.kind === 'stale' ? 'live.first-lost' : 'live.first')}</Note>;
  }
  return (
    <>
      {gap !== null && <Note level="warning">{t('live.gap', {reason: gap})}</Note>}
      <div className={fresh.kind === 'stale' ? 'old' : undefined}>{children(status)}</div>
    </>
  );
}
