// Shows a file name with invisible characters made visible and decomposed (macOS) names marked, so that different names
// never look the same.

import type {ReactNode} from 'react';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './entry-name.module.css';

/**
 * Matches control and format characters (except the joiners used by scripts and emoji), unusual spaces, and leading or
 * trailing spaces.
 */
const unseen = /([\p{Cc}\p{Zl}\p{Zp}]|(?!\u200c|\u200d)\p{Cf}|(?! )\p{Zs}|^ +| +$)/u;

export function EntryName({name}: {readonly name: string}): ReactNode {
  const t = useTranslate();
  const parts = name.split(unseen);
  return (
    <>
      {parts.map((part, index) =>
        index % 2 === 0 ? part : <code key={`${index}-${part}`}>{[...part].map(codeOf).join('')}</code>,
      )}
      {name !== name.normalize('NFC') && (
        <span className={style['mark']} title={t('files.decomposed-why')}>
          {t('files.decomposed')}
        </span>
      )}
    </>
  );
}

function codeOf(letter: string): string {
  if (letter === ' ') return '␣';
  return `‹U+${(letter.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}›`;
}
