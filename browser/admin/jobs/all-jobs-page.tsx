// Lists the jobs of all users. Changes go through an action and its plan, as in the console.

import type {ReactNode} from 'react';
import {getUsage} from '../../shared/api/jobs.ts';
import {JobList} from '../../shared/jobs/job-list.tsx';
import {DataTable} from '../../shared/kit/data-table.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {JobActions} from './job-actions.tsx';

export function AllJobsPage(): ReactNode {
  return (
    <div className="stack">
      <div>
        <JobList whose="all" actions={(job) => <JobActions job={job} />} />
      </div>
      <UsagePanel />
    </div>
  );
}

function UsagePanel(): ReactNode {
  const t = useTranslate();
  const {value} = useResource(getUsage(), 15);
  if (value === null || value.length === 0) return null;
  return (
    <Panel title={t('job.usage')} flush>
      <DataTable
        rows={value}
        keyOf={({user}) => user}
        columns={[
          {title: t('job.user'), cell: ({user}) => user},
          {title: t('glance.jobs'), cell: ({jobs}) => jobs},
          {title: t('job.cpus'), cell: ({cpus}) => cpus},
          {title: 'GPU', cell: ({gpus}) => gpus},
        ]}
      />
    </Panel>
  );
}
