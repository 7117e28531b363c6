// The layout of the pages that are shown before signing in.

import type {ReactNode} from 'react';
import {useEffect} from 'react';
import {Mark} from '../frame/mark.tsx';
import {LanguageButton, SchemeButton} from '../frame/preference-buttons.tsx';
import {useTranslate} from '../words/use-words.tsx';
import style from './outside-frame.module.css';

export function OutsideFrame({title, children}: {readonly title: string; readonly children: ReactNode}): ReactNode {
  const t = useTranslate();
  useEffect(() => {
    // This hides the title of the previous user's page.
    document.title = `${title} · hpcha`;
  }, [title]);
  return (
    <div className={style['place']}>
      <main className={style['card']}>
        <p className={style['brand']}>
          <Mark size={26} />
          <span>
            <b>hpcha</b>
            <span className={style['lead']}>{t('login.lead')}</span>
          </span>
        </p>
        <h1 className={style['title']}>{title}</h1>
        {children}
      </main>
      <footer className={style['foot']}>
        <LanguageButton />
        <SchemeButton />
      </footer>
    </div>
  );
}
