// The free CPUs and GPUs and the expected wait of each partition.

import type {ReactNode} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import {getCapacity, type PartitionCapacity} from '../../shared/api/capacity.ts';
import {useOnJobEvent} from '../../shared/jobs/job-list.tsx';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './my-overview.module.css';
import {waitText} from './wait-text.ts';

export function ResourcePanel(): ReactNode {
  const t = useTranslate();
  const resource = useResource(getCapacity(), 30);
  useOnJobEvent(resource.again);
  return (
    <Panel title={t('mine.resources')} flush>
      <ResourceView resource={resource} lines={3}>
        {(partitions) => <Partitions partitions={partitions} />}
      </ResourceView>
    </Panel>
  );
}

function Partitions({partitions}: {readonly partitions: readonly PartitionCapacity[]}): ReactNode {
  const t = useTranslate();
  if (partitions.length === 0) return <EmptyState>{t('mine.no-partitions')}</EmptyState>;
  const amount = ({free, total}: PartitionCapacity['cpus']): string =>
    total === 0 ? '–' : t('mine.free-of', {free: formatCount(free), total: formatCount(total)});
  const gpuColumn: Column<PartitionCapacity> = {
    title: t('mine.free-gpus'),
    nowrap: true,
    cell: ({gpus}) => amount(gpus),
  };
  const columns: readonly Column<PartitionCapacity>[] = [
    {
      title: t('job.partition'),
      cell: ({name, isDefault}) => (
        <>
          {name} {isDefault && <span className="quiet">({t('mine.default')})</span>}
        </>
      ),
    },
    {title: t('mine.free-cpus'), nowrap: true, cell: ({cpus}) => amount(cpus)},
    ...(partitions.some(({gpus}) => gpus.total > 0) ? [gpuColumn] : []),
    {title: t('mine.jobs-ahead'), cell: ({wait}) => (wait === null ? '–' : formatCount(wait.jobsAhead))},
    {title: t('mine.wait'), cell: (partition) => waitText(partition, t)},
  ];
  return (
    <>
      <DataTable columns={columns} rows={partitions} keyOf={({name}) => name} />
      <p className={style['footnote']}>{t('mine.wait-note')}</p>
    </>
  );
}
