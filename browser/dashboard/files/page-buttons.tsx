// The paging buttons of a directory.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {formatCount} from '../../../src/base/core/quantity.ts';
import {pageSize} from '../../shared/api/files.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './folder-page.module.css';

type PageButtonsProps = {readonly page: number; readonly reachable: number; readonly go: (page: number) => void};

export function PageButtons({page, reachable, go}: PageButtonsProps): ReactNode {
  const t = useTranslate();
  const last = Math.ceil(reachable / pageSize);
  if (last <= 1 && page === 1) return null;
  const [from, to] = [(page - 1) * pageSize + 1, Math.min(page * pageSize, reachable)];
  const button = (text: 'first' | 'previous' | 'next' | 'last', target: number, isOff: boolean): ReactNode => (
    <Button variant="default" size="compact-sm" disabled={isOff} onClick={() => go(target)}>
      {t(`files.page-${text}`)}
    </Button>
  );
  return (
    <nav className={style['pages']} aria-label={t('files.pages')}>
      <span role="status">
        {t('files.of', {from: formatCount(from), to: formatCount(to), total: formatCount(reachable)})}
      </span>
      {button('first', 1, page === 1)}
      {button('previous', Math.min(page - 1, last), page === 1)}
      {button('next', page + 1, page >= last)}
      {button('last', last, page >= last)}
    </nav>
  );
}
