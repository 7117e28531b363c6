// The input for a code of the authenticator app or a recovery code.

import {TextInput, type TextInputProps} from '@mantine/core';
import type {ReactNode} from 'react';
import {useTranslate} from '../words/use-words.tsx';

export function CodeField(props: Pick<TextInputProps, 'description' | 'error' | 'autoFocus'>): ReactNode {
  const t = useTranslate();
  return (
    <TextInput
      name="code"
      label={t('factor.code')}
      autoComplete="one-time-code"
      autoCapitalize="none"
      spellCheck={false}
      maxLength={64}
      {...props}
    />
  );
}

export function codeIn(form: HTMLFormElement): string {
  return String(new FormData(form).get('code') ?? '').trim();
}
