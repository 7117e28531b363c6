// Keeps the job list's filter in the URL, so that the back button, new tabs and bookmarks restore it.

import {useEffect, useRef, useState} from 'react';
import {unixNamePattern} from '../../../src/base/core/unix-name.ts';
import type {JobFilter} from '../api/jobs.ts';
import {phases} from '../api/jobs.ts';
import {useRoute} from '../route/router.tsx';

export const pageSize = 50;
/**
 * The choices for how far back to search. The shortest is the default, because longer accounting queries are slower.
 */
export const dayChoices = [7, 30, 90, 365] as const;

export const phaseChoices = ['all', ...phases, 'failed'] as const;

export type JobListView = {
  readonly phase: (typeof phaseChoices)[number];
  readonly name: string;
  /** A Unix account. An empty string selects all users, if the list includes other users. */
  readonly user: string;
  readonly days: number;
  /** The page number, starting at 1. */
  readonly page: number;
};

/** Invalid parameters are ignored. */
export function parseListView(query: URLSearchParams): JobListView {
  const page = Number(query.get('page'));
  return {
    phase: phaseChoices.find((phase) => phase === query.get('phase')) ?? 'all',
    name: (query.get('name') ?? '').slice(0, 256),
    user: (query.get('user') ?? '').slice(0, 32),
    days: dayChoices.find((days) => String(days) === query.get('days')) ?? dayChoices[0],
    page: Number.isInteger(page) && page > 0 && page <= 100_000 ? page : 1,
  };
}

/** Builds the query string, which is empty for the default filter. */
export function formatListView(shown: JobListView): string {
  const query = new URLSearchParams();
  if (shown.phase !== 'all') query.set('phase', shown.phase);
  if (shown.name !== '') query.set('name', shown.name);
  if (shown.user !== '') query.set('user', shown.user);
  if (shown.days !== dayChoices[0]) query.set('days', String(shown.days));
  if (shown.page !== 1) query.set('page', String(shown.page));
  const text = query.toString();
  return text === '' ? '' : `?${text}`;
}

/** Checks the syntax of a Unix account name, as the service does. */
export function isAccount(text: string): boolean {
  return unixNamePattern.test(text);
}

export function filterOf({phase, name, user, days, page}: JobListView, whose: 'mine' | 'all'): JobFilter {
  const who = whose === 'mine' ? 'me' : isAccount(user) ? user : 'all';
  return {phase, name, user: who, days, offset: (page - 1) * pageSize, limit: pageSize};
}

export type JobListState = {
  readonly shown: JobListView;
  /**
   * Changing the filter returns to the first page. `turn` adds a history entry. Otherwise the current one is replaced.
   */
  readonly show: (change: Partial<JobListView>, how?: 'turn') => void;
};

export function useJobListState(): JobListState {
  const {query, words, go} = useRoute();
  const shown = parseListView(query);
  return {
    shown,
    show: (change, how) =>
      go(`${words.join('/')}${formatListView({...shown, page: 1, ...change})}`, {replace: how !== 'turn'}),
  };
}

const typingMs = 300;

/** Debounces typed text before it goes into the URL. */
export function useDebouncedText(
  value: string,
  done: (text: string) => void,
): readonly [string, (text: string) => void] {
  const [typed, setTyped] = useState<string | null>(null);
  const latest = useRef(done);
  latest.current = done;
  useEffect(() => {
    if (typed === null) return;
    const timer = setTimeout(() => {
      setTyped(null);
      if (typed !== value) latest.current(typed);
    }, typingMs);
    return () => clearTimeout(timer);
  }, [typed, value]);
  return [typed ?? value, setTyped];
}
