// The page that lists users and their roles.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import type {Account} from '../../shared/api/session.ts';
import {type ListedUser, listUsers} from '../../shared/api/users.ts';
import {momentText} from '../../shared/jobs/job-table.tsx';
import {useCursorPages} from '../../shared/kit/cursor-pages.tsx';
import {type Column, DataTable} from '../../shared/kit/data-table.tsx';
import {FilterField} from '../../shared/kit/filter-field.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {type IssuedPassword, OneTimePassword} from '../../shared/session/one-time-password.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {UserDialog} from './user-dialog.tsx';

type Open = {readonly kind: 'new'} | {readonly kind: 'edit'; readonly user: Account};

export function UsersPage(): ReactNode {
  const t = useTranslate();
  const [query, setQuery] = useState('');
  const pages = useCursorPages({query});
  const [open, setOpen] = useState<Open | null>(null);
  const [given, setGiven] = useState<IssuedPassword | null>(null);
  const resource = useResource(listUsers(query.trim().slice(0, 64), pages.cursor));
  const done = (password: IssuedPassword | null): void => {
    setOpen(null);
    if (password !== null) setGiven(password);
    resource.again();
  };
  return (
    <>
      <PageHead title={t('users.title')}>
        <FilterField size="sm" label={t('users.filter')} value={query} change={setQuery} />
        <Button onClick={() => setOpen({kind: 'new'})}>{t('users.add')}</Button>
      </PageHead>
      {given !== null && <OneTimePassword given={given} noted={() => setGiven(null)} />}
      <ResourceView resource={resource}>
        {({users, next}) => (
          <Panel title={t('users.title')} flush aside={pages.buttons(next)}>
            <UserTable users={users} edit={(user) => setOpen({kind: 'edit', user})} />
          </Panel>
        )}
      </ResourceView>
      {open !== null && (
        <UserDialog user={open.kind === 'edit' ? open.user : null} close={() => done(null)} done={done} />
      )}
    </>
  );
}

function UserTable({
  users,
  edit,
}: {
  readonly users: readonly ListedUser[];
  readonly edit: (user: Account) => void;
}): ReactNode {
  const t = useTranslate();
  const columns: readonly Column<ListedUser>[] = [
    {title: t('users.name'), cell: (user) => <UserName user={user} />},
    {title: t('users.role'), cell: ({role}) => t(`role.${role}`)},
    {title: t('users.unix'), cell: ({unix}) => unix ?? '–'},
    {title: t('users.state'), cell: (user) => <UserState user={user} />},
    {title: t('factor.title'), cell: ({secondFactor}) => t(secondFactor ? 'choice.on' : 'choice.off')},
    {
      title: t('users.last'),
      nowrap: true,
      cell: ({lastLoginAt}) => (lastLoginAt === null ? t('frame.never') : momentText(lastLoginAt)),
    },
    {
      title: t('actions.title'),
      buttons: true,
      cell: (user) => (
        <Button
          variant="default"
          size="compact-xs"
          onClick={() => edit(user)}
          aria-label={t('users.edit-of', {name: user.name})}
        >
          {t('users.edit')}
        </Button>
      ),
    },
  ];
  return <DataTable columns={columns} rows={users} keyOf={({id}) => id} />;
}

function UserName({user: {name, displayName}}: {readonly user: Account}): ReactNode {
  return (
    <>
      <b>{name}</b>
      {displayName !== '' && <span className="quiet"> {displayName}</span>}
    </>
  );
}

function UserState({user}: {readonly user: ListedUser}): ReactNode {
  const t = useTranslate();
  if (user.disabled) return <LevelMark level="none" word={t('users.disabled')} />;
  if (user.locked === true) return <LevelMark level="critical" word={t('users.locked')} />;
  if (user.locked === null) return <LevelMark level="unknown" />;
  if (user.mustChange) return <LevelMark level="warning" word={t('users.must-change')} />;
  return <LevelMark level="ok" word={t('users.active')} />;
}
