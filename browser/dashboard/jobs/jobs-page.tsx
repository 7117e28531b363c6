// The page that lists the user's own jobs.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {JobList} from '../../shared/jobs/job-list.tsx';
import {JobOrders} from '../../shared/jobs/job-orders.tsx';
import {Note} from '../../shared/kit/failure-note.tsx';
import {useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';

export function JobsPage(): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const {account} = useSession();
  if (account.unix === null) return <Note level="warning">{t('profile.no-unix')}</Note>;
  return (
    <JobList
      whose="mine"
      actions={(job, again) => <JobOrders job={job} done={again} small />}
      aside={<Button onClick={() => go('submit')}>{t('submit.title')}</Button>}
    />
  );
}
