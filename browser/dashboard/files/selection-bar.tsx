// The buttons for the selected entries.

import {Button, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import {archiveStemOf} from '../../../src/base/core/web/file-types.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {Entry} from '../../shared/api/files.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {DownloadButton} from './download-button.tsx';

const actions = ['copy', 'move', 'pack', 'unpack', 'delete'] as const;

export type EntryAction = (typeof actions)[number];

type SelectionBarProps = {
  readonly entries: readonly Entry[];
  readonly start: (what: EntryAction) => void;
  readonly refused: (failure: Failure | null) => void;
};

export function SelectionBar({entries, start, refused}: SelectionBarProps): ReactNode {
  const t = useTranslate();
  const isArchive = entries.length === 1 && entries.every(({name}) => archiveStemOf(name) !== undefined);
  const title = t('files.selected', {count: entries.length});
  return (
    <Group gap="xs" role="group" aria-label={title}>
      <b>{title}</b>
      <DownloadButton entries={entries} refused={refused} />
      {actions
        .filter((what) => what !== 'unpack' || isArchive)
        .map((what) => (
          <Button key={what} variant="default" size="xs" onClick={() => start(what)}>
            {t(`files.${what}`)}
          </Button>
        ))}
    </Group>
  );
}
