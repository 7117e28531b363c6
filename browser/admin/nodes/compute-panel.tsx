// Lists the configured compute nodes, and accepts any other node by name or Slurm hostlist.

import {Button, TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {type ComputeNode, computeNodes, getConfig} from '../../shared/api/config.ts';
import {listNodeStates, type NodeState} from '../../shared/api/jobs.ts';
import {hasRole} from '../../shared/api/session.ts';
import type {Status} from '../../shared/api/status.ts';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useSay} from '../../shared/words/use-words.tsx';
import {ActionButton} from './action-button.tsx';
import style from './compute-panel.module.css';
import {nodeLevel, nodeModes} from './offered-actions.ts';

export function ComputePanel({status}: {readonly status: Status}): ReactNode {
  const say = useSay();
  const {account} = useSession();
  const {nodesTotal, nodesDown} = status.services['slurm']?.facts ?? {nodesTotal: null, nodesDown: null};
  const known = typeof nodesTotal === 'number' && typeof nodesDown === 'number';
  return (
    <Panel
      title={say('nodes.compute')}
      flush
      aside={known ? <span>{say('glance.nodes-of', {up: nodesTotal - nodesDown, total: nodesTotal})}</span> : undefined}
    >
      {/* Only administrators may read the configuration. */}
      {hasRole(account.role, 'admin') && <NamedNodes />}
      <ByName />
    </Panel>
  );
}

function NamedNodes(): ReactNode {
  const say = useSay();
  const resource = useResource(getConfig());
  const {value, failure} = useResource(listNodeStates(), 5);
  // A state that could not be refreshed is shown as unknown.
  const states = new Map((failure === null ? value : null)?.map((node) => [node.name, node]));
  const columns: readonly Column<ComputeNode>[] = [
    {title: say('nodes.name'), cell: ({hostname}) => <b>{hostname}</b>},
    {title: say('nodes.address'), nowrap: true, cell: ({address}) => address},
    {title: say('job.state'), cell: ({hostname}) => <State node={states.get(hostname)} />},
    {
      title: say('actions.title'),
      buttons: true,
      cell: ({hostname}) => <NodeButtons name={hostname} state={states.get(hostname)?.state} />,
    },
  ];
  return (
    <ResourceView resource={resource} lines={2}>
      {(config) => {
        const nodes = computeNodes(config);
        if (nodes.length === 0) return <EmptyState>{say('nodes.none')}</EmptyState>;
        return <DataTable headless columns={columns} rows={nodes} keyOf={({hostname}) => hostname} />;
      }}
    </ResourceView>
  );
}

function State({node}: {readonly node: NodeState | undefined}): ReactNode {
  const say = useSay();
  return (
    <>
      <LevelMark level={nodeLevel(node?.state)} word={node?.state ?? say('level.unknown')} />
      {node?.reason && <span className="quiet"> {node.reason}</span>}
    </>
  );
}

function NodeButtons({name, state}: {readonly name: string; readonly state: string | undefined}): ReactNode {
  const say = useSay();
  return nodeModes(state).map((mode) => (
    <ActionButton key={mode} action="slurm-node" input={{nodes: name, mode}} label={say(`nodes.${mode}-of`, {name})}>
      {say(`nodes.${mode}`)}
    </ActionButton>
  ));
}

function ByName(): ReactNode {
  const say = useSay();
  const {go} = useRoute();
  const [nodes, setNodes] = useState('');
  const to = (mode: 'drain' | 'resume'): void =>
    go(`actions/slurm-node?${new URLSearchParams({nodes: nodes.trim(), mode})}`);
  return (
    <div className={style['several']}>
      <TextInput
        label={say('nodes.several')}
        placeholder={say('nodes.which')}
        value={nodes}
        onChange={(event) => setNodes(event.currentTarget.value)}
        spellCheck={false}
        autoCapitalize="none"
      />
      <Button variant="default" disabled={nodes.trim() === ''} onClick={() => to('drain')}>
        {say('nodes.drain')}
      </Button>
      <Button variant="default" disabled={nodes.trim() === ''} onClick={() => to('resume')}>
        {say('nodes.resume')}
      </Button>
    </div>
  );
}
