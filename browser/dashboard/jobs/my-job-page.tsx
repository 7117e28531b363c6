// The page of one of the user's own jobs.

import type {ReactNode} from 'react';
import type {Job} from '../../shared/api/jobs.ts';
import {failedTaskCount} from '../../shared/jobs/job-failure.tsx';
import {JobOrders} from '../../shared/jobs/job-orders.tsx';
import {OneJobPage} from '../../shared/jobs/job-page.tsx';
import {Link} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {CopyLink, RunAgain} from './run-again.tsx';

export function MyJobPage({id}: {readonly id: string}): ReactNode {
  const t = useTranslate();
  const {account} = useSession();
  const orders = (job: Job, reload: () => void): ReactNode => (
    <>
      {job.user === account.unix && (
        <>
          <Link to={`apps/template?job=${encodeURIComponent(job.id)}`}>{t('template.of-job')}</Link>
          <CopyLink id={job.id} />
          {job.phase === 'ended' && <RunAgain id={job.id} />}
          {failedTaskCount(job) > 0 && <RunAgain id={job.id} onlyFailed />}
        </>
      )}
      <JobOrders job={job} done={reload} />
    </>
  );
  return <OneJobPage key={id} id={id} orders={orders} />;
}
