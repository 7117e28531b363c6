// Pages through a list that the server filters, and for which it names the start of each next page.

import {Button, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {useTranslate} from '../words/use-words.tsx';

export type Cursor = string | number;

export type CursorPages = {
  /** Null for the first page. */
  readonly cursor: Cursor | null;
  readonly buttons: (next: Cursor | null) => ReactNode;
};

/** Returns to the first page whenever the filter changes. */
export function useCursorPages(filter: object): CursorPages {
  const t = useTranslate();
  const key = JSON.stringify(filter);
  const [visited, setVisited] = useState({key, cursors: [] as Cursor[]});
  if (visited.key !== key) setVisited({key, cursors: []});
  const button = (text: 'previous' | 'next', cursors: Cursor[] | null): ReactNode => (
    <Button
      variant="default"
      size="compact-sm"
      disabled={cursors === null}
      onClick={() => setVisited({key, cursors: cursors ?? []})}
    >
      {t(`files.page-${text}`)}
    </Button>
  );
  const {cursors} = visited;
  return {
    cursor: cursors.at(-1) ?? null,
    buttons: (next) =>
      (next !== null || cursors.length > 0) && (
        <Group gap="xs">
          {button('previous', cursors.length === 0 ? null : cursors.slice(0, -1))}
          {button('next', next === null ? null : [...cursors, next])}
        </Group>
      ),
  };
}
