// Renders a resource in each of its states: loading, failed, loaded, or stale after a failed refresh.

import {Skeleton} from '@mantine/core';
import type {ReactNode} from 'react';
import {failureText} from '../api/failure.ts';
import {useSecond} from '../live/use-live.tsx';
import type {Resource} from '../resource/use-resource.ts';
import {useTimeWords, useTranslate} from '../words/use-words.tsx';
import {FailureNote, Note} from './failure-note.tsx';

type ResourceViewProps<T> = {
  readonly resource: Resource<T>;
  readonly children: (value: T) => ReactNode;
  /** The number of skeleton lines shown while loading. */
  readonly lines?: number;
};

export function ResourceView<T>({resource, children, lines = 4}: ResourceViewProps<T>): ReactNode {
  const t = useTranslate();
  const {value, failure, again} = resource;
  if (value !== null) {
    return (
      <>
        {failure !== null && <StaleNote resource={resource} />}
        {children(value)}
      </>
    );
  }
  if (failure !== null) return <FailureNote failure={failure} again={again} />;
  return (
    <div role="status" aria-label={t('frame.loading')} style={{padding: '0.4rem 1rem 1rem'}}>
      {Array.from({length: lines}, (_each, index) => (
        <Skeleton key={index} height={14} mt={10} width={`${92 - ((index * 23) % 40)}%`} />
      ))}
    </div>
  );
}

function StaleNote({resource}: {readonly resource: Resource<unknown>}): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const now = useSecond();
  if (resource.failure === null || resource.at === null) return null;
  const {what} = failureText(resource.failure, t);
  return <Note level="unknown">{t('frame.old-data', {what, age: time.age(Math.max(0, now - resource.at))})}</Note>;
}
