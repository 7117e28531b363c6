// The page of one job or array, with its result, attributes, usage, output and script.

import type {ReactNode} from 'react';
import {parseJobId} from '../../../src/base/core/slurm-job.ts';
import {getJob, type Job} from '../api/jobs.ts';
import {Note} from '../kit/failure-note.tsx';
import {PageHead} from '../kit/page-head.tsx';
import {Panel} from '../kit/panel.tsx';
import {ResourceView} from '../kit/resource-view.tsx';
import {useResource} from '../resource/use-resource.ts';
import {Link} from '../route/router.tsx';
import {useSession} from '../session/use-session.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {ArrayTasks} from './array-tasks.tsx';
import {JobFacts} from './job-facts.tsx';
import {JobFailure} from './job-failure.tsx';
import {useOnJobEvent} from './job-list.tsx';
import {JobOutput} from './job-output.tsx';
import {JobScript} from './job-script.tsx';
import {JobState, TaskCounts} from './job-state.tsx';
import {JobUsagePanel} from './job-usage.tsx';

type JobPageProps = {readonly id: string; readonly orders: (job: Job, reload: () => void) => ReactNode};

export function OneJobPage({id, orders}: JobPageProps): ReactNode {
  const t = useTranslate();
  const parsed = parseJobId(id);
  // A list of pending tasks changes whenever one starts, so it stands for its array.
  const resource = useResource(getJob(parsed?.part.kind === 'tasks' ? parsed.job : id), 15);
  useOnJobEvent(resource.again);
  const job = resource.value;
  const lead = job !== null && (
    <>
      {job.name} {job.array !== null && <TaskCounts array={job.array} />}
      {parsed?.part.kind === 'task' && <Link to={`jobs/${parsed.job}`}>{t('array.link', {id: parsed.job})}</Link>}
    </>
  );
  return (
    <>
      <PageHead title={t('job.title', {id: job?.id ?? id})} lead={lead || undefined}>
        {job !== null && <JobState state={job.state} />}
        {job !== null && orders(job, resource.again)}
      </PageHead>
      <ResourceView resource={resource} lines={8}>
        {(found) => <Details job={found} />}
      </ResourceView>
    </>
  );
}

/** The usage, the output and the script are read as the owner, so only the owner sees them. */
function Details({job}: {readonly job: Job}): ReactNode {
  const t = useTranslate();
  const isOwn = useSession().account.unix === job.user;
  const hasOwnRun = isOwn && job.phase !== 'waiting' && job.nodeList !== null;
  return (
    <>
      {job.array?.isPartial === true && <Note level="warning">{t('array.partial')}</Note>}
      <JobFailure job={job} />
      <div className="stack">
        {job.array !== null && <ArrayTasks id={job.id} outcomes={job.array.outcomes} />}
        <Panel title={t('job.id')}>
          <JobFacts job={job} />
        </Panel>
        {hasOwnRun && <JobUsagePanel key={job.phase} job={job} />}
        {hasOwnRun && <JobOutput job={job} />}
        {isOwn && <JobScript id={job.id} />}
      </div>
    </>
  );
}
