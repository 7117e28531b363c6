// Shows a one-time password or a setup code until the administrator confirms that it has been noted.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {CommandLine} from '../kit/command-line.tsx';
import {Note} from '../kit/failure-note.tsx';
import {useTranslate} from '../words/use-words.tsx';

export type IssuedPassword = {readonly name: string; readonly password: string; readonly isSetupCode?: true};

export function OneTimePassword({
  given,
  noted,
}: {
  readonly given: IssuedPassword;
  readonly noted: () => void;
}): ReactNode {
  const t = useTranslate();
  return (
    <Note level="warning">
      <p style={{margin: '0 0 0.5rem'}}>
        {t(given.isSetupCode ? 'users.setup-code-of' : 'users.once', {name: given.name})}
      </p>
      <CommandLine command={given.password} />
      <Button variant="default" size="xs" mt="sm" onClick={noted}>
        {t('users.noted')}
      </Button>
    </Note>
  );
}
