// Lists Slurm's compute nodes with their states, and accepts several nodes as a hostlist.

import {Button, Group, TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {formatBytes, formatCount} from '../../../src/base/core/quantity.ts';
import {type ComputeNode, listNodes} from '../../shared/api/jobs.ts';
import {useDebouncedText} from '../../shared/jobs/job-filter.ts';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useRoute} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {ActionButton} from './action-button.tsx';
import style from './compute-panel.module.css';
import {nodeLevel, nodeModes} from './offered-actions.ts';

const pageSize = 50;

export function ComputePanel(): ReactNode {
  const t = useTranslate();
  const [{search, offset}, show] = useState({search: '', offset: 0});
  const [typed, type] = useDebouncedText(search, (text) => show({search: text, offset: 0}));
  const resource = useResource(listNodes(search.trim(), offset, pageSize), 5);
  const page = resource.value;
  const aside = (
    <>
      {page !== null && resource.failure === null && (
        <span>{t('glance.nodes-of', {up: formatCount(page.available), total: formatCount(page.total)})}</span>
      )}
      <TextInput
        type="search"
        size="xs"
        aria-label={t('compute.search')}
        placeholder={t('compute.search')}
        value={typed}
        maxLength={256}
        onChange={(event) => type(event.currentTarget.value)}
      />
    </>
  );
  return (
    <Panel title={t('nodes.compute')} flush aside={aside}>
      <ResourceView resource={resource} lines={2}>
        {({nodes, matching, total}) => (
          <>
            {nodes.length === 0 ? (
              <EmptyState>{t(total === 0 ? 'nodes.none' : 'compute.no-match')}</EmptyState>
            ) : (
              <NodeTable nodes={nodes} isStale={resource.failure !== null} />
            )}
            {(offset > 0 || matching > pageSize) && (
              <Pager offset={offset} matching={matching} turn={(to) => show({search, offset: to})} />
            )}
          </>
        )}
      </ResourceView>
      <ByName />
    </Panel>
  );
}

/** A state that could not be refreshed is shown as unknown. */
function NodeTable({nodes, isStale}: {readonly nodes: readonly ComputeNode[]; readonly isStale: boolean}): ReactNode {
  const t = useTranslate();
  const share = (key: 'cpus' | 'gpus' | 'memoryMiB', format: (amount: number) => string) => ({
    nowrap: true,
    cell: (node: ComputeNode) => t('used.of', {used: format(node[key].used), requested: format(node[key].total)}),
  });
  const columns: readonly Column<ComputeNode>[] = [
    {title: t('nodes.name'), cell: ({name}) => <b>{name}</b>},
    {
      title: t('job.state'),
      cell: ({state, reason}) => (
        <div>
          <LevelMark level={nodeLevel(isStale ? undefined : state)} word={isStale ? t('level.unknown') : state} />
          <div className="quiet">{reason}</div>
        </div>
      ),
    },
    {title: t('job.partition'), cell: ({partitions}) => partitions.join(', ')},
    {title: t('job.cpus'), ...share('cpus', formatCount)},
    {title: t('job.memory'), ...share('memoryMiB', (mebibytes) => formatBytes(mebibytes * 2 ** 20))},
    ...(nodes.some(({gpus}) => gpus.total > 0) ? [{title: t('job.gpus'), ...share('gpus', formatCount)}] : []),
    {
      title: t('actions.title'),
      buttons: true,
      cell: ({name, state}) => <NodeButtons name={name} state={isStale ? undefined : state} />,
    },
  ];
  return <DataTable columns={columns} rows={nodes} keyOf={({name}) => name} />;
}

type PagerProps = {readonly offset: number; readonly matching: number; readonly turn: (offset: number) => void};

function Pager({offset, matching, turn}: PagerProps): ReactNode {
  const t = useTranslate();
  const last = Math.min(offset + pageSize, matching);
  return (
    <Group justify="flex-end" gap="xs" p="xs">
      {t('jobs.of', {first: formatCount(offset + 1), last: formatCount(last), total: formatCount(matching)})}
      <Button variant="default" size="compact-xs" disabled={offset === 0} onClick={() => turn(offset - pageSize)}>
        {t('compute.previous')}
      </Button>
      <Button variant="default" size="compact-xs" disabled={last === matching} onClick={() => turn(last)}>
        {t('compute.next')}
      </Button>
    </Group>
  );
}

function NodeButtons({name, state}: {readonly name: string; readonly state: string | undefined}): ReactNode {
  const t = useTranslate();
  return nodeModes(state).map((mode) => (
    <ActionButton key={mode} action="slurm-node" input={{nodes: name, mode}} label={t(`nodes.${mode}-of`, {name})}>
      {t(`nodes.${mode}`)}
    </ActionButton>
  ));
}

function ByName(): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const [nodes, setNodes] = useState('');
  const to = (mode: 'drain' | 'resume'): void =>
    go(`actions/slurm-node?${new URLSearchParams({nodes: nodes.trim(), mode})}`);
  return (
    <div className={style['several']}>
      <TextInput
        label={t('nodes.several')}
        placeholder={t('nodes.which')}
        value={nodes}
        onChange={(event) => setNodes(event.currentTarget.value)}
        spellCheck={false}
        autoCapitalize="none"
      />
      <Button variant="default" disabled={nodes.trim() === ''} onClick={() => to('drain')}>
        {t('nodes.drain')}
      </Button>
      <Button variant="default" disabled={nodes.trim() === ''} onClick={() => to('resume')}>
        {t('nodes.resume')}
      </Button>
    </div>
  );
}
