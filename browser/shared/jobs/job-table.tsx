// Shows jobs as a table, or as cards on a phone.

import type {ReactNode} from 'react';
import {formatMoment} from '../../../src/base/core/quantity.ts';
import type {Job} from '../api/jobs.ts';
import {localOffset} from '../events/local-time.ts';
import {type Column, DataTable} from '../kit/data-table.tsx';
import {Link} from '../route/router.tsx';
import {useTranslate, useWords} from '../words/use-words.tsx';
import {JobStatus} from './job-state.tsx';
import {timeText} from './job-words.ts';

type JobTableProps = {
  readonly jobs: readonly Job[];
  readonly withUser?: boolean;
  readonly actions?: (job: Job) => ReactNode;
};

export function JobTable({jobs, withUser, actions}: JobTableProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const columns: readonly Column<Job>[] = [
    {
      title: t('job.id'),
      nowrap: true,
      cell: ({id}) => <Link to={`jobs/${encodeURIComponent(id)}`}>{id}</Link>,
    },
    {title: t('job.name'), cell: ({name}) => name},
    ...(withUser === true ? [{title: t('job.user'), cell: ({user}: Job) => user}] : []),
    {title: t('job.state'), cell: (job) => <JobStatus job={job} />},
    {title: t('job.partition'), nowrap: true, cell: ({partition}) => partition ?? '–'},
    {title: t('job.cpus'), cell: ({cpus}) => cpus ?? '–'},
    {
      title: t('job.time'),
      nowrap: true,
      cell: (job) => timeText(job, t, language),
    },
    {title: t('job.submitted'), nowrap: true, cell: ({submittedAt}) => momentText(submittedAt)},
    ...(actions === undefined ? [] : [{title: t('actions.title'), buttons: true, cell: actions}]),
  ];
  return <DataTable columns={columns} rows={jobs} keyOf={({id}) => id} />;
}

export function momentText(at: number | null): string {
  return at === null ? '–' : formatMoment(at, Date.now(), localOffset(at));
}
