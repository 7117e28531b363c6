// The keyboard shortcut help, opened with `?`.

import {Kbd} from '@mantine/core';
import type {ReactNode} from 'react';
import {Dialog} from '../kit/dialog.tsx';
import type {TextId} from '../words/catalogue.ts';
import {useTranslate} from '../words/use-words.tsx';
import style from './keys-dialog.module.css';
import type {PageEntry} from './page-entry.ts';

type KeysDialogProps = {readonly pages: readonly PageEntry[]; readonly close: () => void};

const general: readonly (readonly [readonly string[], TextId])[] = [
  [['/'], 'keys.filter'],
  [['shift', 'D'], 'keys.scheme'],
  [['?'], 'keys.help'],
  [['esc'], 'keys.leave'],
  [['tab'], 'keys.tab'],
];

export function KeysDialog({pages, close}: KeysDialogProps): ReactNode {
  const t = useTranslate();
  return (
    <Dialog title={t('keys.title')} close={close}>
      <dl className={style['keys']}>
        {pages.map(({word, title, key}) => (
          <div key={word}>
            <dt>
              <Kbd>g</Kbd> <Kbd>{key}</Kbd>
            </dt>
            <dd>{t(title)}</dd>
          </div>
        ))}
        {general.map(([keys, title]) => (
          <div key={title}>
            <dt>
              {keys.map((key) => (
                <Kbd key={key}>{key}</Kbd>
              ))}
            </dt>
            <dd>{t(title)}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
