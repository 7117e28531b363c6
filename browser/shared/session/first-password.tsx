// Makes a user replace a one-time password before any other page is shown.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import type {Account} from '../api/session.ts';
import {useTranslate} from '../words/use-words.tsx';
import {OutsideFrame} from './outside-frame.tsx';
import {PasswordForm} from './password-form.tsx';

type FirstPasswordProps = {readonly account: Account; readonly changed: () => void; readonly leave: () => void};

export function FirstPassword({account, changed, leave}: FirstPasswordProps): ReactNode {
  const t = useTranslate();
  return (
    <OutsideFrame title={t('first.title')}>
      <p className="quiet">{t('first.lead')}</p>
      <PasswordForm name={account.name} changed={changed} />
      <Button variant="subtle" mt="md" size="xs" onClick={leave}>
        {t('frame.sign-out')}
      </Button>
    </OutsideFrame>
  );
}
