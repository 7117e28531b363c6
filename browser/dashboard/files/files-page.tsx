// The files page, which shows the user's roots, one directory, one file or the trash.

import type {ReactNode} from 'react';
import {useEffect, useState} from 'react';
import type {Root} from '../../shared/api/files.ts';
import {listRoots} from '../../shared/api/files.ts';
import {Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import type {Resource} from '../../shared/resource/use-resource.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link, useRoute} from '../../shared/route/router.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {FilePage} from './file-page.tsx';
import style from './files-page.module.css';
import {FolderPage} from './folder-page.tsx';
import {folderTo, viewOf} from './folder-place.ts';
import {TrashPage} from './trash-page.tsx';

export function FilesPage(): ReactNode {
  const t = useTranslate();
  const {query, words} = useRoute();
  const {account} = useSession();
  const path = query.get('path');
  const [isListed, setIsListed] = useState(false);
  // The roots load after the directory, because a user's first request starts a helper that only a few others can wait
  // for (docs/development/web-services.md#acting-as-a-user).
  const roots = useResource((isListed || path === null) && account.unix !== null ? listRoots() : null);
  useRetry(path === null ? null : roots);
  if (account.unix === null) return <Note level="warning">{t('profile.no-unix')}</Note>;
  if (words[1] === 'trash') return <TrashPage />;
  if (words[1] === 'view' && path !== null) return <FilePage key={path} path={path} />;
  if (path === null) return <Roots resource={roots} />;
  return <FolderPage key={path} view={viewOf(path, query)} roots={roots.value} listed={setIsListed} />;
}

const retryMs = 5000;

/** Retries a resource whose failure is not shown and so has no retry button. */
function useRetry(resource: Resource<unknown> | null): void {
  const [failure, again] = [resource?.failure ?? null, resource?.again];
  useEffect(() => {
    if (failure === null || again === undefined) return;
    const timer = setTimeout(again, retryMs);
    return () => clearTimeout(timer);
  }, [failure, again]);
}

/** A user with only one root is redirected to it. */
function Roots({resource}: {readonly resource: Resource<readonly Root[]>}): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const only = resource.value?.length === 1 ? resource.value[0] : undefined;
  useEffect(() => {
    if (only !== undefined) go(folderTo(only.path), {replace: true});
  }, [only, go]);
  return (
    <>
      <PageHead title={t('files.title')} />
      <ResourceView resource={resource}>
        {(roots) => (
          <Panel title={t('files.roots')}>
            <ul className={style['roots']}>
              {roots.map(({path, exists}) => (
                <li key={path}>{exists ? <Link to={folderTo(path)}>{path}</Link> : t('files.root-missing', {path})}</li>
              ))}
            </ul>
          </Panel>
        )}
      </ResourceView>
    </>
  );
}
