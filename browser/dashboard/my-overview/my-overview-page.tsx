// A researcher's first page: their jobs, sessions and disk usage, the free resources and one line about the cluster.

import type {ReactNode} from 'react';
import {Note} from '../../shared/kit/failure-note.tsx';
import {LevelSign} from '../../shared/kit/level-mark.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {useFreshness, useLive} from '../../shared/live/use-live.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {LostJobsNotes} from '../jobs/lost-jobs-notes.tsx';
import {ActiveJobs} from './active-jobs.tsx';
import {DiskPanel} from './disk-panel.tsx';
import style from './my-overview.module.css';
import {OpenSessions} from './open-sessions.tsx';
import {ResourcePanel} from './resource-panel.tsx';

export function MyOverviewPage(): ReactNode {
  const t = useTranslate();
  const hasUnixAccount = useSession().account.unix !== null;
  return (
    <>
      <PageHead title={t('mine.title')} lead={<HealthLine />} />
      <div className="stack">
        {hasUnixAccount && <LostJobsNotes />}
        {hasUnixAccount ? <ActiveJobs /> : <Note level="warning">{t('profile.no-unix')}</Note>}
        {hasUnixAccount && <OpenSessions />}
        <div className={style['columns']}>
          <ResourcePanel />
          {hasUnixAccount && <DiskPanel />}
        </div>
      </div>
    </>
  );
}

/** A stale status is shown as unknown. */
function HealthLine(): ReactNode {
  const t = useTranslate();
  const {status} = useLive();
  const {kind} = useFreshness();
  const level = status !== null && kind === 'live' ? status.verdict : 'unknown';
  return (
    <span className={style['health']}>
      <LevelSign level={level} />
      {t(kind === 'waiting' ? 'live.first' : `mine.health.${level}`)}
    </span>
  );
}
