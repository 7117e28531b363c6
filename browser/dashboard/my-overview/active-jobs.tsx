// The user's running jobs, and their pending jobs with the start time that Slurm expects.

import type {ReactNode} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import {type Job, type JobPage, type JobPhase, listJobs} from '../../shared/api/jobs.ts';
import {useOnJobEvent} from '../../shared/jobs/job-list.tsx';
import {JobStatus} from '../../shared/jobs/job-state.tsx';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {timeText} from '../../shared/jobs/job-words.ts';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {Note} from '../../shared/kit/failure-note.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {type Resource, useResource} from '../../shared/resource/use-resource.ts';
import {Link} from '../../shared/route/router.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './my-overview.module.css';

const jobsPerPhase = 5;

/** Each phase is fetched separately, so that many pending jobs do not hide the running ones. */
function useJobsIn(phase: JobPhase): Resource<JobPage> {
  const resource = useResource(listJobs({phase, name: '', user: 'me', days: 1, offset: 0, limit: jobsPerPhase}), 30);
  useOnJobEvent(resource.again);
  return resource;
}

export function ActiveJobs(): ReactNode {
  const t = useTranslate();
  const [running, pending] = [useJobsIn('running'), useJobsIn('waiting')];
  const both: Resource<readonly JobPage[]> = {
    value: running.value && pending.value && [running.value, pending.value],
    at: running.failure === null ? pending.at : running.at,
    failure: running.failure ?? pending.failure,
    loading: running.loading || pending.loading,
    again: () => {
      running.again();
      pending.again();
    },
  };
  const total = both.value?.reduce((sum, page) => sum + page.total, 0) ?? 0;
  const hasMore = both.value?.some((page) => page.total > page.jobs.length);
  return (
    <Panel
      title={t('mine.jobs')}
      flush
      aside={hasMore ? <Link to="jobs">{t('mine.show-all', {count: formatCount(total)})}</Link> : undefined}
    >
      <ResourceView resource={both} lines={2}>
        {(pages) => (
          <>
            {pages.some(({missing}) => missing === 'queue') && <Note level="warning">{t('jobs.queue-cut')}</Note>}
            <Jobs jobs={pages.flatMap(({jobs}) => jobs)} />
          </>
        )}
      </ResourceView>
    </Panel>
  );
}

function Jobs({jobs}: {readonly jobs: readonly Job[]}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  if (jobs.length === 0) return <EmptyState>{t('mine.no-jobs')}</EmptyState>;
  const timeOf = (job: Job): string => {
    if (job.phase !== 'waiting') return timeText(job, t, language);
    return job.startedAt === null ? t('mine.no-start') : t('apps.expected', {time: momentText(job.startedAt)});
  };
  const columns: readonly Column<Job>[] = [
    {
      title: t('job.id'),
      nowrap: true,
      cell: ({id}) => <Link to={`jobs/${encodeURIComponent(id)}`}>{id}</Link>,
    },
    {title: t('job.name'), cell: ({name}) => <span className={style['long']}>{name}</span>},
    {title: t('job.state'), cell: (job) => <JobStatus job={job} />},
    {title: t('job.partition'), nowrap: true, cell: ({partition}) => partition ?? '–'},
    {title: t('job.time'), nowrap: true, cell: timeOf},
  ];
  // A job that starts between the two requests is in both responses.
  const rows = jobs.filter(({id}, index) => jobs.findIndex((other) => other.id === id) === index);
  return <DataTable columns={columns} rows={rows} keyOf={({id}) => id} />;
}
