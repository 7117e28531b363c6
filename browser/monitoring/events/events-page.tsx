// The events page, with the stored alerts and the events that arrive while it is open.

import type {ReactNode} from 'react';
import {useEffect, useState} from 'react';
import {alertChoices, listAlerts} from '../../shared/api/acknowledgements.ts';
import {EventList} from '../../shared/events/event-list.tsx';
import {ChoiceRow} from '../../shared/kit/choice-row.tsx';
import {useCursorPages} from '../../shared/kit/cursor-pages.tsx';
import {FilterField} from '../../shared/kit/filter-field.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useLive} from '../../shared/live/use-live.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {OpenAlert} from './open-alert.tsx';

export function EventsPage(): ReactNode {
  const t = useTranslate();
  const {events} = useLive();
  const [filter, setFilter] = useState<{text: string; show: (typeof alertChoices)[number]}>({text: '', show: 'all'});
  const pages = useCursorPages(filter);
  const resource = useResource(listAlerts({...filter, before: pages.cursor}), 10);
  const {again} = resource;
  const newestAlert = events.find(({event}) => event.kind === 'alert')?.id;
  useEffect(() => {
    if (newestAlert !== undefined) again();
  }, [newestAlert, again]);
  return (
    <>
      <PageHead title={t('events.title')} lead={t('events.lead')}>
        <FilterField
          size="sm"
          label={t('events.filter')}
          value={filter.text}
          change={(text) => setFilter({...filter, text})}
        />
        <ChoiceRow
          label={t('events.alerts')}
          options={alertChoices}
          word={(one) => t(`events.show-${one}`)}
          chosen={filter.show}
          choose={(show) => setFilter({...filter, show})}
        />
      </PageHead>
      <div className="stack">
        <ResourceView resource={resource}>
          {({alerts, next}) => (
            <Panel
              title={t('events.alerts')}
              flush
              tone={alerts.some(({acknowledged}) => acknowledged === null) ? 'warning' : undefined}
              aside={pages.buttons(next)}
            >
              {alerts.length === 0 && <EmptyState>{t('events.no-alerts')}</EmptyState>}
              {alerts.map((alert) => (
                <OpenAlert key={alert.id} alert={alert} seen={alert.acknowledged} said={again} />
              ))}
            </Panel>
          )}
        </ResourceView>
        <Panel title={t('events.all')} flush>
          <EventList events={events} />
        </Panel>
      </div>
    </>
  );
}
