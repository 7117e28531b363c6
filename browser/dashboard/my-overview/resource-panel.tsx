// The free CPUs and GPUs and the expected wait of each partition.

import type {ReactNode} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import {getCapacity, type PartitionCapacity} from '../../shared/api/capacity.ts';
import {useOnJobEvent} from '../../shared/jobs/job-list.tsx';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useSay} from '../../shared/words/use-words.tsx';
import style from './my-overview.module.css';
import {waitText} from './wait-text.ts';

export function ResourcePanel(): ReactNode {
  const say = useSay();
  const resource = useResource(getCapacity(), 30);
  useOnJobEvent(resource.again);
  return (
    <Panel title={say('mine.resources')} flush>
      <ResourceView resource={resource} lines={3}>
        {(partitions) => <Partitions partitions={partitions} />}
      </ResourceView>
    </Panel>
  );
}

function Partitions({partitions}: {readonly partitions: readonly PartitionCapacity[]}): ReactNode {
  const say = useSay();
  if (partitions.length === 0) return <EmptyState>{say('mine.no-partitions')}</EmptyState>;
  const amount = ({free, total}: PartitionCapacity['cpus']): string =>
    total === 0 ? '–' : say('mine.free-of', {free: formatCount(free), total: formatCount(total)});
  const gpuColumn: Column<PartitionCapacity> = {
    title: say('mine.free-gpus'),
    nowrap: true,
    cell: ({gpus}) => amount(gpus),
  };
  const columns: readonly Column<PartitionCapacity>[] = [
    {
      title: say('job.partition'),
      cell: ({name, isDefault}) => (
        <>
          {name} {isDefault && <span className="quiet">({say('mine.default')})</span>}
        </>
      ),
    },
    {title: say('mine.free-cpus'), nowrap: true, cell: ({cpus}) => amount(cpus)},
    ...(partitions.some(({gpus}) => gpus.total > 0) ? [gpuColumn] : []),
    {title: say('mine.jobs-ahead'), cell: ({wait}) => (wait === null ? '–' : formatCount(wait.jobsAhead))},
    {title: say('mine.wait'), cell: (partition) => waitText(partition, say)},
  ];
  return (
    <>
      <DataTable columns={columns} rows={partitions} keyOf={({name}) => name} />
      <p className={style['footnote']}>{say('mine.wait-note')}</p>
    </>
  );
}
