// A job list with filters and paging. It reloads periodically and after each job event.

import {Button, NativeSelect, TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import type {Job, JobPage} from '../api/jobs.ts';
import {listJobs} from '../api/jobs.ts';
import {ChoiceRow} from '../kit/choice-row.tsx';
import {Note} from '../kit/failure-note.tsx';
import {PageHead} from '../kit/page-head.tsx';
import {EmptyState, Panel} from '../kit/panel.tsx';
import {ResourceView} from '../kit/resource-view.tsx';
import {useLive} from '../live/use-live.tsx';
import {useResource} from '../resource/use-resource.ts';
import {useTranslate} from '../words/use-words.tsx';
import {
  dayChoices,
  filterOf,
  isAccount,
  type JobListState,
  pageSize,
  phaseChoices,
  useDebouncedText,
  useJobListState,
} from './job-filter.ts';
import {JobTable} from './job-table.tsx';

type JobListProps = {
  readonly whose: 'mine' | 'all';
  readonly actions?: (job: Job, again: () => void) => ReactNode;
  readonly aside?: ReactNode;
};

export function JobList({whose, actions, aside}: JobListProps): ReactNode {
  const t = useTranslate();
  const list = useJobListState();
  const resource = useResource(listJobs(filterOf(list.shown, whose)), 30);
  useOnJobEvent(resource.again);
  const title = t(whose === 'mine' ? 'jobs.mine' : 'jobs.all');
  return (
    <>
      <PageHead title={title} lead={whose === 'all' ? t('jobs.all-lead') : undefined}>
        <Filters list={list} withUser={whose === 'all'} />
        {aside}
      </PageHead>
      <ResourceView resource={resource}>
        {(page) => (
          <>
            <Missing page={page} wanted={list.shown.days} />
            <Panel title={title} flush aside={<Pager page={page} list={list} />}>
              {page.jobs.length === 0 ? (
                <NoJobs page={page} list={list} />
              ) : (
                <JobTable
                  jobs={page.jobs}
                  withUser={whose === 'all'}
                  {...(actions === undefined ? {} : {actions: (job: Job) => actions(job, resource.again)})}
                />
              )}
            </Panel>
          </>
        )}
      </ResourceView>
    </>
  );
}

function Filters({
  list: {shown, show},
  withUser,
}: {
  readonly list: JobListState;
  readonly withUser: boolean;
}): ReactNode {
  const t = useTranslate();
  const [name, typeName] = useDebouncedText(shown.name, (text) => show({name: text}));
  const [user, typeUser] = useDebouncedText(shown.user, (text) => show({user: text.trim()}));
  return (
    <>
      <TextInput
        data-filter
        type="search"
        aria-label={t('jobs.filter')}
        placeholder={t('jobs.filter')}
        value={name}
        maxLength={256}
        onChange={(event) => typeName(event.currentTarget.value)}
      />
      {withUser && (
        <TextInput
          type="search"
          aria-label={t('jobs.filter-user')}
          placeholder={t('jobs.filter-user')}
          value={user}
          error={user !== '' && !isAccount(user.trim()) && t('jobs.user-rule')}
          onChange={(event) => typeUser(event.currentTarget.value)}
        />
      )}
      <ChoiceRow
        label={t('jobs.phase')}
        options={phaseChoices}
        word={(one) => t(one === 'all' ? 'frame.all' : `jobs.${one}`)}
        chosen={shown.phase}
        choose={(phase) => show({phase})}
      />
      {shown.phase !== 'waiting' && shown.phase !== 'running' && (
        <NativeSelect
          aria-label={t('jobs.days')}
          value={String(shown.days)}
          data={dayChoices.map((days) => ({value: String(days), label: t('jobs.last-days', {days})}))}
          onChange={(event) => show({days: Number(event.currentTarget.value)})}
        />
      )}
    </>
  );
}

function Missing({page, wanted}: {readonly page: JobPage; readonly wanted: number}): ReactNode {
  const t = useTranslate();
  return (
    <>
      {page.missing === 'accounting' && <Note level="warning">{t('jobs.no-accounting')}</Note>}
      {page.missing === 'queue' && <Note level="warning">{t('jobs.queue-cut')}</Note>}
      {page.days < wanted && <Note level="warning">{t('jobs.days-cut', {days: page.days})}</Note>}
    </>
  );
}

/** Explains why the list is empty, and offers a wider search. */
function NoJobs({page, list: {shown, show}}: {readonly page: JobPage; readonly list: JobListState}): ReactNode {
  const t = useTranslate();
  const isPastEnd = page.total > 0;
  const lastPage = Math.ceil(page.total / pageSize);
  useEffect(() => {
    if (isPastEnd) show({page: lastPage});
  });
  const isFiltered = shown.name !== '' || shown.user !== '' || shown.phase !== 'all';
  if (shown.phase === 'waiting' || shown.phase === 'running') return <EmptyState>{t('jobs.none')}</EmptyState>;
  const more = dayChoices.find((days) => days > shown.days);
  return (
    <EmptyState>
      {t(isFiltered ? 'jobs.none' : 'jobs.none-at-all')} {t('jobs.days-limit', {days: page.days})}
      {more !== undefined && page.days >= shown.days && (
        <>
          <br />
          <Button variant="default" size="xs" mt="xs" onClick={() => show({days: more})}>
            {t('jobs.search-days', {days: more})}
          </Button>
        </>
      )}
    </EmptyState>
  );
}

function Pager({page, list: {shown, show}}: {readonly page: JobPage; readonly list: JobListState}): ReactNode {
  const t = useTranslate();
  if (page.jobs.length === 0) return null;
  const offset = (shown.page - 1) * pageSize;
  const last = offset + page.jobs.length;
  const [from, to, total] = [offset + 1, last, page.total].map(formatCount);
  return (
    <>
      <span>{t('jobs.of', {first: from ?? '', last: to ?? '', total: total ?? ''})}</span>
      {page.total > pageSize && (
        <Button.Group>
          <Button
            variant="default"
            size="compact-xs"
            disabled={shown.page === 1}
            onClick={() => show({page: shown.page - 1}, 'turn')}
          >
            {t('jobs.newer')}
          </Button>
          <Button
            variant="default"
            size="compact-xs"
            disabled={last >= page.total}
            onClick={() => show({page: shown.page + 1}, 'turn')}
          >
            {t('jobs.older')}
          </Button>
        </Button.Group>
      )}
    </>
  );
}

/** Calls back after a job event or a gap in the events. Bursts are debounced. */
export function useOnJobEvent(call: () => void): void {
  const {events, gaps} = useLive();
  const newest = events.find(({event}) => event.kind === 'job')?.id ?? null;
  useEffect(() => {
    if (newest === null && gaps === 0) return;
    const timer = setTimeout(call, 300);
    return () => clearTimeout(timer);
  }, [newest, gaps, call]);
}
