// The dialog that creates or edits a user: name, role and Unix account.

import {Button, Group, NativeSelect, TextInput} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import type {ApiRequest} from '../../shared/api/call-api.ts';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {Account} from '../../shared/api/session.ts';
import {role as roleSchema} from '../../shared/api/session.ts';
import type {CreatedUser} from '../../shared/api/users.ts';
import {addUser, changeUser} from '../../shared/api/users.ts';
import {Dialog} from '../../shared/kit/dialog.tsx';
import {FailureNote} from '../../shared/kit/failure-note.tsx';
import {fieldFaults} from '../../shared/kit/field-faults.ts';
import type {IssuedPassword} from '../../shared/session/one-time-password.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {UserOrders} from './user-orders.tsx';

const roles = ['user', 'operator', 'admin'] as const;

type UserDialogProps = {
  /** Null creates a new user. */
  readonly user: Account | null;
  readonly close: () => void;
  readonly done: (given: IssuedPassword | null) => void;
};

export function UserDialog({user, close, done}: UserDialogProps): ReactNode {
  const t = useTranslate();
  const [failure, setFailure] = useState<Failure | null>(null);
  const [busy, setBusy] = useState(false);
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    setBusy(true);
    const response = await callApi<CreatedUser | Account>(requestOf(user, fields));
    setBusy(false);
    if (response.kind === 'failed') setFailure(response.failure);
    else done(issuedPasswordIn(response.value));
  };
  const faults = fieldFaults(failure, ['name', 'displayName', 'unix'], {
    'user-exists': 'name',
    'unix-account-unfit': 'unix',
  });
  const title = user === null ? t('users.add') : t('users.edit-of', {name: user.name});
  return (
    <Dialog title={title} close={close}>
      <form className="stack" onSubmit={(event) => void submit(event)} autoComplete="off" noValidate>
        {user === null && (
          <TextInput
            name="name"
            label={t('users.name')}
            description={t('users.name-rule')}
            autoCapitalize="none"
            error={faults.at('name')}
            data-autofocus
          />
        )}
        <TextInput
          name="displayName"
          label={t('users.display')}
          defaultValue={user?.displayName ?? ''}
          error={faults.at('displayName')}
          maxLength={120}
        />
        <NativeSelect
          name="role"
          label={t('users.role')}
          defaultValue={user?.role ?? 'user'}
          data={roles.map((role) => ({value: role, label: t(`role.${role}`)}))}
        />
        <TextInput
          name="unix"
          label={t('users.unix')}
          description={t('users.unix-rule')}
          defaultValue={user?.unix ?? ''}
          error={faults.at('unix')}
          autoCapitalize="none"
        />
        {faults.rest !== null && <FailureNote failure={faults.rest} />}
        <Group justify="flex-end">
          <Button variant="default" onClick={close}>
            {t('frame.cancel')}
          </Button>
          <Button type="submit" loading={busy}>
            {t('frame.save')}
          </Button>
        </Group>
      </form>
      {user !== null && <UserOrders user={user} done={done} />}
    </Dialog>
  );
}

function requestOf(user: Account | null, fields: FormData): ApiRequest<CreatedUser | Account> {
  const text = (name: string): string => String(fields.get(name) ?? '').trim();
  const values = {
    displayName: text('displayName'),
    role: roleSchema.parse(text('role')),
    unix: text('unix') === '' ? null : text('unix'),
  };
  return user === null ? addUser({...values, name: text('name').toLowerCase()}) : changeUser(user, values);
}

function issuedPasswordIn(response: CreatedUser | Account): IssuedPassword | null {
  return 'oneTimePassword' in response ? {name: response.user.name, password: response.oneTimePassword} : null;
}
