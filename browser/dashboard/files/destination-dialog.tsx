// The dialog that renames an entry or moves it to another path.

import {Button, Group, Modal, TextInput} from '@mantine/core';
import type {FocusEvent, FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {moveEntry} from '../../shared/api/files.ts';
import {useReturnedFocus} from '../../shared/kit/dialog.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {useSay} from '../../shared/words/use-words.tsx';
import type {EntryDialogProps} from './delete-dialog.tsx';

export function MoveDialog({entry, close, done}: EntryDialogProps): ReactNode {
  const say = useSay();
  useReturnedFocus();
  const [to, setTo] = useState(entry.name.normalize('NFC'));
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    setBusy(true);
    const response = await callApi(moveEntry(entry.path, to.trim()));
    setBusy(false);
    if (response.kind === 'ok') done();
    else setFailure(response.failure);
  };
  return (
    <Modal
      opened
      onClose={close}
      title={say('files.move-of', {name: entry.name})}
      size="lg"
      closeButtonProps={{'aria-label': say('frame.close')}}
    >
      <form onSubmit={(event) => void submit(event)}>
        <TextInput
          label={say('files.move-to')}
          description={say('files.move-rule')}
          value={to}
          onChange={(event) => setTo(event.currentTarget.value)}
          onFocus={selectStem}
          spellCheck={false}
          data-autofocus
        />
        {failure !== null && <FailureNote failure={failure} />}
        <Group justify="flex-end" mt="lg">
          <Button variant="default" onClick={close}>
            {say('frame.cancel')}
          </Button>
          <Button type="submit" loading={busy} disabled={[entry.name, entry.path, ''].includes(to.trim())}>
            {say('files.move')}
          </Button>
        </Group>
      </form>
    </Modal>
  );
}

/** Selects the name without its extension, as file managers do. */
function selectStem({currentTarget}: FocusEvent<HTMLInputElement>): void {
  const end = currentTarget.value.lastIndexOf('.');
  currentTarget.setSelectionRange(0, end > 0 ? end : currentTarget.value.length);
}
