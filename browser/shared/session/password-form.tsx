// The form for changing a password, with client-side validation.

import {Button, PasswordInput} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import {callApi} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';
import {ignoredBody} from '../api/schema.ts';
import {FailureNote, Note} from '../kit/failure-note.tsx';
import {fieldFaults} from '../kit/field-faults.ts';
import type {Translate} from '../words/use-words.tsx';
import {useTranslate} from '../words/use-words.tsx';

/** The auth service enforces this too. Checking here saves a request. */
const minPasswordLength = 12;

type PasswordFormProps = {readonly name: string; readonly changed?: () => void};

export function PasswordForm({name, changed}: PasswordFormProps): ReactNode {
  const t = useTranslate();
  const [fault, setFault] = useState<Fault | null>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  const [isDone, setDone] = useState(false);
  const [busy, setBusy] = useState(false);

  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const form = event.currentTarget;
    const fields = new FormData(form);
    const of = (field: string): string => String(fields.get(field) ?? '');
    const wrong = faultOf(of('old'), of('new'), of('again'), t);
    setFault(wrong);
    setFailure(null);
    setDone(false);
    if (wrong !== null) return;
    setBusy(true);
    const response = await callApi({
      path: '/api/auth/password',
      method: 'POST',
      body: {current: of('old'), next: of('new')},
      schema: ignoredBody,
    });
    setBusy(false);
    if (response.kind === 'failed') return setFailure(response.failure);
    form.reset();
    setDone(true);
    changed?.();
  };

  const refused = fieldFaults(failure, ['old', 'new'], {'password-wrong': 'old', 'password-weak': 'new'});
  const at = (field: Fault['field']): string | undefined => (fault?.field === field ? fault.text : refused.at(field));

  return (
    <form className="stack" onSubmit={(event) => void submit(event)} noValidate>
      {isDone && <Note level="ok">{t('password.done')}</Note>}
      {refused.rest !== null && <FailureNote failure={refused.rest} />}
      <input type="text" name="name" autoComplete="username" value={name} readOnly hidden />
      <PasswordInput name="old" label={t('password.old')} error={at('old')} autoComplete="current-password" />
      <PasswordInput
        name="new"
        label={t('password.new')}
        description={t('password.rule', {count: minPasswordLength})}
        error={at('new')}
        autoComplete="new-password"
      />
      <PasswordInput name="again" label={t('password.again')} error={at('again')} autoComplete="new-password" />
      <div>
        <Button type="submit" loading={busy}>
          {t('password.button')}
        </Button>
      </div>
    </form>
  );
}

type Fault = {readonly field: 'old' | 'new' | 'again'; readonly text: string};

function faultOf(old: string, next: string, again: string, t: Translate): Fault | null {
  if ([...next].length < minPasswordLength)
    return {field: 'new', text: t('password.short', {count: minPasswordLength})};
  if (next !== again) return {field: 'again', text: t('password.differ')};
  return next === old ? {field: 'new', text: t('password.same')} : null;
}
