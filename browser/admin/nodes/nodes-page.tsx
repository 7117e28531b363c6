// Lists the controllers and compute nodes, with buttons that lead to the plans for maintenance and draining.

import type {ReactNode} from 'react';
import {translate} from '../../../src/base/core/message.ts';
import type {Status} from '../../shared/api/status.ts';
import {LiveBody} from '../../shared/frame/live-body.tsx';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {ActionButton} from './action-button.tsx';
import {ComputePanel} from './compute-panel.tsx';
import {maintenanceModes} from './offered-actions.ts';

export function NodesPage(): ReactNode {
  const t = useTranslate();
  return (
    <>
      <PageHead title={t('nodes.title')} lead={t('nodes.lead')} />
      <LiveBody>
        {(status) => (
          <div className="stack">
            <Panel title={t('nodes.controllers')} flush>
              <Controllers status={status} />
            </Panel>
            <ComputePanel />
          </div>
        )}
      </LiveBody>
    </>
  );
}

function Controllers({status}: {readonly status: Status}): ReactNode {
  const t = useTranslate();
  const columns: readonly Column<Controller>[] = [
    {
      title: t('nodes.name'),
      cell: ({host}) => (
        <>
          <b>{host}</b>
          {status.vip.owners.includes(host) && <span className="quiet"> VIP</span>}
        </>
      ),
    },
    {title: t('nodes.address'), nowrap: true, cell: ({address}) => address},
    {title: t('job.state'), cell: (controller) => <Reach controller={controller} />},
    {title: t('nodes.services'), cell: ({host}) => <HostServices host={host} status={status} />},
    {title: t('actions.title'), buttons: true, cell: ({host}) => <Maintenance host={host} status={status} />},
  ];
  const rows = Object.entries(status.controllers).map(([host, controller]) => ({host, ...controller}));
  return <DataTable columns={columns} rows={rows} keyOf={({host}) => host} />;
}

type Controller = Status['controllers'][string] & {readonly host: string};

function Reach({controller: {reach, confirmed_lost}}: {readonly controller: Controller}): ReactNode {
  const t = useTranslate();
  if (reach === 'seen') return <LevelMark level="ok" word={t('nodes.answers')} />;
  const word = t(confirmed_lost ? 'glance.confirmed-lost' : 'glance.no-answer');
  return <LevelMark level={confirmed_lost ? 'critical' : 'unknown'} word={word} />;
}

const maintenanceWords = {on: 'nodes.out', off: 'nodes.back'} as const;

function Maintenance({host, status}: {readonly host: string; readonly status: Status}): ReactNode {
  const t = useTranslate();
  return maintenanceModes(status, host).map((mode) => (
    <ActionButton
      key={mode}
      action="maintenance"
      input={{host, mode}}
      label={t(`${maintenanceWords[mode]}-of`, {name: host})}
    >
      {t(maintenanceWords[mode])}
    </ActionButton>
  ));
}

/** Lists only the unhealthy services. The matrix shows all of them. */
function HostServices({host, status}: {readonly host: string; readonly status: Status}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const cells = Object.entries(status.services).flatMap(([name, service]) => {
    const cell = service.controllers[host];
    return cell === undefined || cell.verdict === 'none' ? [] : [{name, cell}];
  });
  const bad = cells.filter(({cell}) => cell.verdict !== 'ok');
  if (bad.length === 0) return <LevelMark level="ok" word={`${cells.length} ${t('level.ok')}`} />;
  return bad.map(({name, cell}) => (
    <div key={name}>
      <LevelMark level={cell.verdict} word={`${name}: ${translate(cell.word, language)}`} />
    </div>
  ));
}
