// The layout of every application: sidebar, status strip, stale banner and the current page.

import {Drawer} from '@mantine/core';
import type {ReactNode} from 'react';
import {Suspense, useState} from 'react';
import {hasRole} from '../api/session.ts';
import {useReturnedFocus} from '../kit/dialog.tsx';
import {Note} from '../kit/failure-note.tsx';
import {PageHead} from '../kit/page-head.tsx';
import {Link, useRoute} from '../route/router.tsx';
import {useSession} from '../session/use-session.tsx';
import {useTranslate} from '../words/use-words.tsx';
import type {ApplicationName} from './applications.ts';
import {KeysDialog} from './keys-dialog.tsx';
import {Navigation} from './navigation.tsx';
import type {PageEntry} from './page-entry.ts';
import {PartBoundary} from './part-boundary.tsx';
import {useScheme} from './preference-buttons.tsx';
import style from './shell.module.css';
import {useShortcuts} from './shortcuts.ts';
import {StaleBanner} from './stale-banner.tsx';
import {StatusStrip} from './status-strip.tsx';

type ShellProps = {readonly application: ApplicationName; readonly pages: readonly PageEntry[]};

export function Shell({application, pages: allPages}: ShellProps): ReactNode {
  const t = useTranslate();
  const {role} = useSession().account;
  const pages = allPages.filter(({onlyFor}) => onlyFor?.includes(role) ?? true);
  const {go} = useRoute();
  const [menu, setMenu] = useState(false);
  const [keys, setKeys] = useState(false);
  const [, toggleScheme] = useScheme();
  useShortcuts({pages, go, toggleScheme, showKeys: () => setKeys(true)});
  const rail = (
    <Navigation
      application={application}
      pages={pages}
      followed={() => setMenu(false)}
      showKeys={() => setKeys(true)}
    />
  );
  return (
    <div className={style['shell']}>
      <a className={style['skip']} href="#content">
        {t('frame.skip')}
      </a>
      <aside className={style['rail']}>{rail}</aside>
      {menu && <MenuDrawer close={() => setMenu(false)}>{rail}</MenuDrawer>}
      <div className={style['main']}>
        <header className={style['top']}>
          <StatusStrip withDetails={role !== 'user' || application === 'monitoring'} openMenu={() => setMenu(true)} />
          <StaleBanner />
        </header>
        <main id="content" tabIndex={-1} className={style['content']}>
          <CurrentPage pages={pages} />
        </main>
      </div>
      {keys && <KeysDialog pages={pages} close={() => setKeys(false)} />}
    </div>
  );
}

/** Shows the sidebar as a drawer in narrow windows. */
function MenuDrawer({close, children}: {readonly close: () => void; readonly children: ReactNode}): ReactNode {
  const t = useTranslate();
  useReturnedFocus();
  return (
    <Drawer
      opened
      onClose={close}
      size="16rem"
      withCloseButton={false}
      title={t('frame.menu')}
      styles={{
        header: {display: 'none'},
        body: {padding: 0, minHeight: '100%', display: 'grid'},
        content: {display: 'grid'},
      }}
    >
      {children}
    </Drawer>
  );
}

function CurrentPage({pages}: {readonly pages: readonly PageEntry[]}): ReactNode {
  const t = useTranslate();
  const {words} = useRoute();
  const {account} = useSession();
  const [first = '', ...rest] = words;
  const page = pages.find(({word}) => word === first);
  if (page === undefined) {
    return <PageHead title={t('frame.not-found')} lead={<Link to="">{t('frame.to-front')}</Link>} />;
  }
  if (page.role !== undefined && !hasRole(account.role, page.role)) {
    const params = {role: t(`role.${page.role}`), own: t(`role.${account.role}`)};
    return (
      <>
        <PageHead title={t(page.title)} />
        <Note level="critical">{t('role.needs', params)}</Note>
      </>
    );
  }
  return (
    <PartBoundary key={words.join('/')}>
      <Suspense fallback={<p role="status">{t('frame.loading')}</p>}>{page.draw(rest)}</Suspense>
    </PartBoundary>
  );
}
