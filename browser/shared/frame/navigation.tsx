// The sidebar, with the applications, their pages and the signed-in user.

import {ActionIcon, Kbd} from '@mantine/core';
import {IconKeyboard, IconLogout} from '@tabler/icons-react';
import type {ReactNode} from 'react';
import {hasRole} from '../api/session.ts';
import {useLive} from '../live/use-live.tsx';
import {Link, useRoute} from '../route/router.tsx';
import {useSession} from '../session/use-session.tsx';
import {useTranslate} from '../words/use-words.tsx';
import type {ApplicationName} from './applications.ts';
import {applications} from './applications.ts';
import {Mark} from './mark.tsx';
import style from './navigation.module.css';
import type {PageEntry} from './page-entry.ts';
import {LanguageButton, SchemeButton} from './preference-buttons.tsx';

type NavigationProps = {
  readonly application: ApplicationName;
  readonly pages: readonly PageEntry[];
  readonly followed: () => void;
  readonly showKeys: () => void;
};

export function Navigation({application, pages, followed, showKeys}: NavigationProps): ReactNode {
  const t = useTranslate();
  const {account} = useSession();
  const {status} = useLive();
  return (
    <div className={style['rail']}>
      <p className={style['brand']}>
        <Mark size={28} />
        <span className={style['names']}>
          <b>hpcha</b>
          <span>{status?.cluster ?? t('login.lead')}</span>
        </span>
      </p>
      <nav className={style['apps']} aria-label={t('frame.apps')}>
        {applications
          .filter(({role}) => hasRole(account.role, role))
          .map(({name, base, title}) => (
            <a key={name} href={base === '' ? '/' : base} aria-current={name === application ? 'true' : undefined}>
              {t(title)}
            </a>
          ))}
      </nav>
      <Pages pages={pages} followed={followed} />
      <Foot showKeys={showKeys} />
    </div>
  );
}

function Pages({pages, followed}: Pick<NavigationProps, 'pages' | 'followed'>): ReactNode {
  const t = useTranslate();
  const {words} = useRoute();
  const {account} = useSession();
  return (
    <nav className={style['pages']} aria-label={t('frame.navigation')}>
      {pages
        .filter(({role}) => role === undefined || hasRole(account.role, role))
        .map(({word, title, icon: Icon, key}) => (
          <Link key={word} to={word} current={(words[0] ?? '') === word} onFollow={followed}>
            <Icon size={17} stroke={1.7} aria-hidden />
            <span>{t(title)}</span>
            <Kbd className={style['key']} aria-hidden="true">
              g {key}
            </Kbd>
          </Link>
        ))}
    </nav>
  );
}

function Foot({showKeys}: Pick<NavigationProps, 'showKeys'>): ReactNode {
  const t = useTranslate();
  const {account, signOut} = useSession();
  return (
    <div className={style['foot']}>
      <div className={style['who']}>
        <span>
          <b>{account.name}</b>
          <span>{t(`role.${account.role}`)}</span>
        </span>
        <ActionIcon
          variant="subtle"
          color="gray"
          c="var(--quiet)"
          onClick={signOut}
          aria-label={t('frame.sign-out')}
          title={t('frame.sign-out')}
        >
          <IconLogout size={16} aria-hidden />
        </ActionIcon>
      </div>
      <div className={style['switches']}>
        <LanguageButton />
        <span className={style['spring']} />
        <ActionIcon
          variant="subtle"
          color="gray"
          c="var(--quiet)"
          onClick={showKeys}
          aria-label={t('frame.keys')}
          title={`${t('frame.keys')} (?)`}
        >
          <IconKeyboard size={17} aria-hidden />
        </ActionIcon>
        <SchemeButton />
      </div>
    </div>
  );
}
