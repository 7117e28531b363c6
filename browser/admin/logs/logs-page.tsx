// Shows the controllers' systemd journals, with filters.

import {NativeSelect} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {priorityNames} from '../../../src/base/core/facts/log-line.ts';
import type {Logs} from '../../shared/api/logs.ts';
import {getLogs, logSpans} from '../../shared/api/logs.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {ChoiceRow} from '../../shared/kit/choice-row.tsx';
import {useCursorPages} from '../../shared/kit/cursor-pages.tsx';
import {Note} from '../../shared/kit/failure-note.tsx';
import {FilterField} from '../../shared/kit/filter-field.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useLive} from '../../shared/live/use-live.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './logs-page.module.css';

export function LogsPage(): ReactNode {
  const t = useTranslate();
  const [span, setSpan] = useState<(typeof logSpans)[number]>('recent');
  const [priority, setPriority] = useState(6);
  const [text, setText] = useState('');
  const [host, setHost] = useState('all');
  const {status} = useLive();
  const hosts = Object.keys(status?.controllers ?? {});
  const [unit, setUnit] = useState('');
  const filter = {span, priority, host, text: text.trim(), unit: unit.trim()};
  const pages = useCursorPages(filter);
  // A search reads the whole journal, so it is not repeated automatically.
  const isLive = pages.cursor === null && filter.text === '';
  const resource = useResource(getLogs({...filter, before: pages.cursor}), isLive ? 20 : undefined);
  return (
    <>
      <PageHead title={t('logs.page')} lead={t('logs.lead')}>
        <FilterField size="sm" label={t('logs.filter')} value={text} change={setText} />
        <FilterField size="sm" label={t('logs.unit-filter')} value={unit} change={setUnit} />
        <ChoiceRow
          label={t('charts.range')}
          options={logSpans}
          word={(one) => t(`logs.span-${one}`)}
          chosen={span}
          choose={setSpan}
        />
        <NativeSelect
          aria-label={t('logs.host')}
          value={host}
          onChange={(event) => setHost(event.currentTarget.value)}
          data={[{value: 'all', label: t('logs.all-hosts')}, ...hosts.map((name) => ({value: name, label: name}))]}
        />
        <NativeSelect
          aria-label={t('logs.level')}
          value={String(priority)}
          onChange={(event) => setPriority(Number(event.currentTarget.value))}
          data={priorityNames.map((name, index) => ({value: String(index), label: name}))}
        />
      </PageHead>
      <ResourceView resource={resource} lines={12}>
        {(logs) => <Lines logs={logs} buttons={pages.buttons(logs.next)} />}
      </ResourceView>
    </>
  );
}

/** Unreadable journals are listed above the lines, so that the result does not look complete. */
function Lines({logs: {host, lines, hosts}, buttons}: {readonly logs: Logs; readonly buttons: ReactNode}): ReactNode {
  const t = useTranslate();
  const lost = hosts.filter(({why}) => why !== null);
  const of = host === 'all' ? t('logs.all-hosts') : host;
  return (
    <div className="stack">
      {lost.map((one) => (
        <Note key={one.host} level="warning">
          {t('logs.unheard', {host: one.host, why: one.why ?? ''})}
        </Note>
      ))}
      <Panel title={t('logs.of', {host: of})} flush aside={buttons}>
        {lines.length === 0 ? <EmptyState>{t('logs.empty')}</EmptyState> : <LineTable lines={lines} />}
      </Panel>
    </div>
  );
}

function LineTable({lines}: Pick<Logs, 'lines'>): ReactNode {
  const t = useTranslate();
  return (
    <table className={`plain cards ${style['lines']}`}>
      <thead>
        <tr>
          <th scope="col">{t('logs.time')}</th>
          <th scope="col">{t('logs.host')}</th>
          <th scope="col">{t('logs.unit')}</th>
          <th scope="col">{t('logs.text')}</th>
        </tr>
      </thead>
      <tbody>
        {/* Lines can be identical, so only the position is a unique key. */}
        {lines.map((line, index) => (
          <tr key={index} data-priority={line.priority}>
            <td className="nowrap">{momentText(line.at)}</td>
            <td className="nowrap">{line.host}</td>
            <td className="nowrap">{line.unit}</td>
            <td>
              <span className={style['priority']}>{priorityNames[line.priority] ?? line.priority}</span> {line.text}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
