// The jobs of all users; what is done to one goes by an action with its plan, as in the terminal.

import type {ReactNode} from 'react';
import {askUsage} from '../../shared/api/jobs.ts';
import {JobList} from '../../shared/jobs/job-list.tsx';
import {DataTable} from '../../shared/kit/data-table.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useSay} from '../../shared/words/use-words.tsx';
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
  const say = useSay();
  const {value} = useResource(askUsage(), 15);
  if (value === null || value.length === 0) return null;
  return (
    <Panel title={say('job.usage')} flush>
      <DataTable
        rows={value}
        keyOf={({user}) => user}
        columns={[
          {title: say('job.user'), cell: ({user}) => user},
          {title: say('glance.jobs'), cell: ({jobs}) => jobs},
          {title: say('job.cpus'), cell: ({cpus}) => cpus},
          {title: 'GPU', cell: ({gpus}) => gpus},
        ]}
      />
    </Panel>
  );
}
