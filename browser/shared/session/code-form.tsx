// The form that sends a code for a sign-in or for the setup of a second factor.

import {Button, Group} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import type {ApiRequest} from '../api/call-api.ts';
import {FailureNote} from '../kit/failure-note.tsx';
import {useMutation} from '../resource/use-mutation.ts';
import {useTranslate} from '../words/use-words.tsx';
import {CodeField, codeIn} from './code-field.tsx';

type CodeFormProps<T> = {
  readonly button: string;
  readonly autoFocus?: boolean;
  readonly requestFor: (code: string) => ApiRequest<T>;
  readonly done: (response: T) => void;
  readonly cancel: () => void;
};

export function CodeForm<T>({button, autoFocus = false, requestFor, done, cancel}: CodeFormProps<T>): ReactNode {
  const t = useTranslate();
  const {busy, failure, order} = useMutation();
  const [isEmpty, setEmpty] = useState(false);
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const form = event.currentTarget;
    const code = codeIn(form);
    setEmpty(code === '');
    if (code === '') return;
    form.reset();
    await order(requestFor(code), done);
  };
  return (
    <form className="stack" onSubmit={(event) => void submit(event)} noValidate>
      {failure !== null && <FailureNote failure={failure} />}
      <CodeField autoFocus={autoFocus} error={isEmpty && t('factor.code-needed')} />
      <Group gap="xs">
        <Button type="submit" loading={busy}>
          {button}
        </Button>
        <Button variant="default" onClick={cancel}>
          {t('frame.cancel')}
        </Button>
      </Group>
    </form>
  );
}
