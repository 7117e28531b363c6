// Shown when another user has signed in in this browser. It blocks the page and asks which account to continue with.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import type {Account} from '../api/session.ts';
import {Note} from '../kit/failure-note.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {OutsideFrame} from './outside-frame.tsx';

type OtherAccountPageProps = {
  /** The user who owned this tab. */
  readonly owner: Account;
  /** The user who is signed in now. */
  readonly other: Account;
  readonly goOn: () => void;
  readonly signIn: () => void;
};

export function OtherAccountPage({owner, other, goOn, signIn}: OtherAccountPageProps): ReactNode {
  const t = useTranslate();
  const names = {owner: owner.name, other: other.name};
  return (
    <OutsideFrame title={t('other.title')}>
      <Note level="warning">{t('other.what', names)}</Note>
      <div className="stack">
        <Button fullWidth onClick={goOn}>
          {t('other.go-on', names)}
        </Button>
        <Button fullWidth variant="default" onClick={signIn}>
          {t('other.sign-in', names)}
        </Button>
        <p className="quiet">{t('other.rule', names)}</p>
      </div>
    </OutsideFrame>
  );
}
