// The page of any user's job.

import type {ReactNode} from 'react';
import {OneJobPage} from '../../shared/jobs/job-page.tsx';
import {JobActions} from './job-actions.tsx';

export function AnyJobPage({id}: {readonly id: string}): ReactNode {
  return <OneJobPage key={id} id={id} orders={(job) => <JobActions job={job} />} />;
}
