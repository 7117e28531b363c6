// The button and dialog that create a directory.

import {Button, Group, Modal, TextInput} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {inFolder, makeFolder} from '../../shared/api/files.ts';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';

export function NewFolder({folder, made}: {readonly folder: string; readonly made: () => void}): ReactNode {
  const t = useTranslate();
  const [asking, setAsking] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const close = (): void => {
    setAsking(false);
    setFailure(null);
  };
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget).get('name') ?? '').trim();
    if (name === '') return;
    const response = await callApi(makeFolder(inFolder(folder, name)));
    if (response.kind === 'failed') {
      setFailure(response.failure);
      return;
    }
    close();
    made();
  };
  return (
    <>
      <Button variant="default" onClick={() => setAsking(true)}>
        {t('files.new-folder')}
      </Button>
      <Modal
        opened={asking}
        onClose={close}
        title={t('files.new-folder')}
        closeButtonProps={{'aria-label': t('frame.close')}}
      >
        <form onSubmit={(event) => void submit(event)}>
          <TextInput name="name" label={t('files.folder-name')} maxLength={255} data-autofocus spellCheck={false} />
          {failure !== null && <FailureNote failure={failure} />}
          <Group justify="flex-end" mt="lg">
            <Button type="submit">{t('files.make')}</Button>
          </Group>
        </form>
      </Modal>
    </>
  );
}
