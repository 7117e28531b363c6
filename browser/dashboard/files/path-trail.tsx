// The breadcrumb of a directory, with a link for each level from the user's root down.

import type {ReactNode} from 'react';
import type {Root} from '../../shared/api/files.ts';
import {Link} from '../../shared/route/router.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import {EntryName} from './entry-name.tsx';
import {folderTo} from './folder-place.ts';
import style from './path-trail.module.css';

/** If `roots` is null because they are unavailable, the path is shown as plain text. */
export function PathTrail({path, roots}: {readonly path: string; readonly roots: readonly Root[] | null}): ReactNode {
  const t = useTranslate();
  const root = rootOf(path, roots ?? []);
  const names = path.slice(root.length).split('/').filter(Boolean);
  return (
    <nav className={style['trail']} aria-label={t('files.path')}>
      {(roots?.length ?? 0) > 1 && (
        <span className={style['roots']}>
          <Link to="files">{t('files.roots')}</Link>
        </span>
      )}
      {root !== '' && (names.length === 0 ? <b>{root}</b> : <Link to={folderTo(root)}>{root}</Link>)}
      {names.map((name, index) => {
        const here = `${root}/${names.slice(0, index + 1).join('/')}`;
        const shown = <EntryName name={name} />;
        const isLast = index === names.length - 1;
        return (
          <span key={here}>
            <span aria-hidden="true">/</span>
            {isLast ? <b>{shown}</b> : root === '' ? shown : <Link to={folderTo(here)}>{shown}</Link>}
          </span>
        );
      })}
    </nav>
  );
}

/** Returns the deepest root that contains the path, or an empty string. */
function rootOf(path: string, roots: readonly Root[]): string {
  const holding = roots.map((root) => root.path).filter((root) => path === root || path.startsWith(`${root}/`));
  return holding.sort((a, b) => b.length - a.length)[0] ?? '';
}
