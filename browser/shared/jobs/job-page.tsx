// The page of one job, with its attributes, output and controls.

import type {ReactNode} from 'react';
import type {Job} from '../api/jobs.ts';
import {getJob} from '../api/jobs.ts';
import {PageHead} from '../kit/page-head.tsx';
import {Panel} from '../kit/panel.tsx';
import {ResourceView} from '../kit/resource-view.tsx';
import {useResource} from '../resource/use-resource.ts';
import {Link} from '../route/router.tsx';
import {useSay} from '../words/use-words.tsx';
import {JobFacts} from './job-facts.tsx';
import {useOnJobEvent} from './job-list.tsx';
import {JobOrders} from './job-orders.tsx';
import {JobOutput} from './job-output.tsx';
import {JobState} from './job-state.tsx';

type JobPageProps = {
  readonly id: string;
  readonly canRead: (job: Job) => boolean;
  /** Replaces the default controls for the user's own jobs. */
  readonly orders?: (job: Job) => ReactNode;
};

export function OneJobPage({id, canRead, orders}: JobPageProps): ReactNode {
  const say = useSay();
  const resource = useResource(getJob(id), 15);
  useOnJobEvent(resource.again);
  const job = resource.value;
  return (
    <>
      <PageHead title={say('job.title', {id: job?.id ?? id})} lead={job === null ? undefined : job.name}>
        {job !== null && <JobState state={job.state} />}
        {job !== null && orders === undefined && canRead(job) && (
          <Link to={`apps/template?job=${encodeURIComponent(job.id)}`}>{say('template.of-job')}</Link>
        )}
        {job !== null && (orders === undefined ? <JobOrders job={job} done={resource.again} /> : orders(job))}
      </PageHead>
      <ResourceView resource={resource} lines={8}>
        {(found) => (
          <div className="stack">
            <Panel title={say('job.id')}>
              <JobFacts job={found} />
            </Panel>
            {canRead(found) && found.phase !== 'waiting' && <JobOutput job={found} />}
          </div>
        )}
      </ResourceView>
    </>
  );
}
