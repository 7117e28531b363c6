// Confirms a deletion. Entries go to the trash, unless the user chooses to delete them permanently.

import {Button, Checkbox, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {deleteEntry} from '../../shared/api/files.ts';
import {Dialog} from '../../shared/kit/dialog.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {EntryName} from './entry-name.tsx';
import {type EntriesDialogProps, useEachEntry, useSubject} from './use-each-entry.tsx';

export function DeleteDialog(props: EntriesDialogProps): ReactNode {
  const {entries, close} = props;
  const t = useTranslate();
  const name = useSubject(entries);
  const [isPermanent, setPermanent] = useState(false);
  const {busy, failureNote, forEach} = useEachEntry(props);
  return (
    <Dialog title={t('files.delete')} close={close}>
      <p>{t(isPermanent ? 'files.delete-ask' : 'files.trash-ask', {name})}</p>
      {/* This distinguishes names that look identical. */}
      {name !== name.normalize('NFC') && (
        <p>
          <EntryName name={name} />
        </p>
      )}
      <Checkbox
        label={t('trash.purge')}
        checked={isPermanent}
        onChange={(event) => setPermanent(event.currentTarget.checked)}
      />
      {failureNote}
      <Group justify="flex-end" mt="lg">
        <Button variant="default" onClick={close} data-autofocus>
          {t('files.keep')}
        </Button>
        <Button color="red" loading={busy} onClick={() => void forEach(({path}) => deleteEntry(path, isPermanent))}>
          {t('files.delete')}
        </Button>
      </Group>
    </Dialog>
  );
}
