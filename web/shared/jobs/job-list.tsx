// A list of jobs with filters and pages; it looks again by itself, and at once when an event tells of a job.

import {Button, NativeSelect, TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect} from 'react';
import {formatCount} from '../../../src/core/quantity.ts';
import type {Job, JobPage} from '../api/jobs.ts';
import {askJobs, phases} from '../api/jobs.ts';
import {Asked} from '../kit/asked.tsx';
import {ChoiceRow} from '../kit/choice-row.tsx';
import {Note} from '../kit/failure-note.tsx';
import {PageHead} from '../kit/page-head.tsx';
import {Nothing, Panel} from '../kit/panel.tsx';
import {useLive} from '../live/use-live.tsx';
import {useResource} from '../resource/use-resource.ts';
import {useSay} from '../words/use-words.tsx';
import {dayChoices, filterOf, isAccount, pageSize, type ShownJobs, useShownJobs, useTyped} from './job-filter.ts';
import {JobTable} from './job-table.tsx';

const choices = ['all', ...phases] as const;

type JobListProps = {
  readonly whose: 'mine' | 'all';
  readonly actions?: (job: Job, again: () => void) => ReactNode;
  readonly aside?: ReactNode;
};

export function JobList({whose, actions, aside}: JobListProps): ReactNode {
  const say = useSay();
  const list = useShownJobs();
  const resource = useResource(askJobs(filterOf(list.shown, whose)), 30);
  useOnJobEvent(resource.again);
  const title = say(whose === 'mine' ? 'jobs.mine' : 'jobs.all');
  return (
    <>
      <PageHead title={title} lead={whose === 'all' ? say('jobs.all-lead') : undefined}>
        <Filters list={list} withUser={whose === 'all'} />
        {aside}
      </PageHead>
      <Asked resource={resource}>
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
      </Asked>
    </>
  );
}

function Filters({list: {shown, show}, withUser}: {readonly list: ShownJobs; readonly withUser: boolean}): ReactNode {
  const say = useSay();
  const [name, typeName] = useTyped(shown.name, (text) => show({name: text}));
  const [user, typeUser] = useTyped(shown.user, (text) => show({user: text.trim()}));
  return (
    <>
      <TextInput
        data-filter
        type="search"
        aria-label={say('jobs.filter')}
        placeholder={say('jobs.filter')}
        value={name}
        maxLength={256}
        onChange={(event) => typeName(event.currentTarget.value)}
      />
      {withUser && (
        <TextInput
          type="search"
          aria-label={say('jobs.filter-user')}
          placeholder={say('jobs.filter-user')}
          value={user}
          error={user !== '' && !isAccount(user.trim()) && say('jobs.user-rule')}
          onChange={(event) => typeUser(event.currentTarget.value)}
        />
      )}
      <ChoiceRow
        label={say('jobs.phase')}
        options={choices}
        word={(one) => say(one === 'all' ? 'frame.all' : `jobs.${one}`)}
        chosen={shown.phase}
        choose={(phase) => show({phase})}
      />
      {(shown.phase === 'all' || shown.phase === 'ended') && (
        <NativeSelect
          aria-label={say('jobs.days')}
          value={String(shown.days)}
          data={dayChoices.map((days) => ({value: String(days), label: say('jobs.last-days', {days})}))}
          onChange={(event) => show({days: Number(event.currentTarget.value)})}
        />
      )}
    </>
  );
}

function Missing({page, wanted}: {readonly page: JobPage; readonly wanted: number}): ReactNode {
  const say = useSay();
  return (
    <>
      {page.missing === 'accounting' && <Note level="warning">{say('jobs.no-accounting')}</Note>}
      {page.missing === 'queue' && <Note level="warning">{say('jobs.queue-cut')}</Note>}
      {page.days < wanted && <Note level="warning">{say('jobs.days-cut', {days: page.days})}</Note>}
    </>
  );
}

/** Why there is nothing, and where there may be more. */
function NoJobs({page, list: {shown, show}}: {readonly page: JobPage; readonly list: ShownJobs}): ReactNode {
  const say = useSay();
  const isPastEnd = page.total > 0;
  const lastPage = Math.ceil(page.total / pageSize);
  useEffect(() => {
    if (isPastEnd) show({page: lastPage});
  });
  const isFiltered = shown.name !== '' || shown.user !== '' || shown.phase !== 'all';
  if (shown.phase === 'waiting' || shown.phase === 'running') return <Nothing>{say('jobs.none')}</Nothing>;
  const more = dayChoices.find((days) => days > shown.days);
  return (
    <Nothing>
      {say(isFiltered ? 'jobs.none' : 'jobs.none-at-all')} {say('jobs.days-limit', {days: page.days})}
      {more !== undefined && page.days >= shown.days && (
        <>
          <br />
          <Button variant="default" size="xs" mt="xs" onClick={() => show({days: more})}>
            {say('jobs.search-days', {days: more})}
          </Button>
        </>
      )}
    </Nothing>
  );
}

function Pager({page, list: {shown, show}}: {readonly page: JobPage; readonly list: ShownJobs}): ReactNode {
  const say = useSay();
  if (page.jobs.length === 0) return null;
  const offset = (shown.page - 1) * pageSize;
  const last = offset + page.jobs.length;
  const [from, to, total] = [offset + 1, last, page.total].map(formatCount);
  return (
    <>
      <span>{say('jobs.of', {first: from ?? '', last: to ?? '', total: total ?? ''})}</span>
      {page.total > pageSize && (
        <Button.Group>
          <Button
            variant="default"
            size="compact-xs"
            disabled={shown.page === 1}
            onClick={() => show({page: shown.page - 1}, 'turn')}
          >
            {say('jobs.newer')}
          </Button>
          <Button
            variant="default"
            size="compact-xs"
            disabled={last >= page.total}
            onClick={() => show({page: shown.page + 1}, 'turn')}
          >
            {say('jobs.older')}
          </Button>
        </Button.Group>
      )}
    </>
  );
}

/** Calls when an event tells of a job, or when events may be missing: several at once are one reason. */
export function useOnJobEvent(call: () => void): void {
  const {events, gaps} = useLive();
  const newest = events.find(({event}) => event.kind === 'job')?.id ?? null;
  useEffect(() => {
    if (newest === null && gaps === 0) return;
    const timer = setTimeout(call, 300);
    return () => clearTimeout(timer);
  }, [newest, gaps, call]);
}
