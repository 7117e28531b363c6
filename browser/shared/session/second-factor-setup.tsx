// Shows the key and the recovery codes of a new second factor, and turns it on once the user enters a valid code.

import {Button, CopyButton} from '@mantine/core';
import {QRCodeSVG} from 'qrcode.react';
import type {ReactNode} from 'react';
import {confirmSetup, type Setup} from '../api/second-factor.ts';
import type {Account} from '../api/session.ts';
import {CommandLine} from '../kit/command-line.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {CodeForm} from './code-form.tsx';
import style from './second-factor-setup.module.css';

type SetupProps = {readonly setup: Setup; readonly done: (account: Account) => void; readonly cancel: () => void};

export function SecondFactorSetup({setup, done, cancel}: SetupProps): ReactNode {
  const t = useTranslate();
  return (
    <div className={style['steps']}>
      <p>{t('factor.scan')}</p>
      {/* Scanners need a light margin of four modules, also on a dark page. */}
      <QRCodeSVG value={setup.uri} size={200} marginSize={4} title={t('factor.qr')} />
      <CommandLine command={setup.key.replace(/.{4}(?=.)/g, '$& ')} />
      <p>{t('factor.save')}</p>
      <ul className={style['codes']} aria-label={t('factor.recovery-codes')}>
        {setup.recoveryCodes.map((code) => (
          <li key={code}>
            <code>{code}</code>
          </li>
        ))}
      </ul>
      <CopyButton value={setup.recoveryCodes.join('\n')}>
        {({copied, copy}) => (
          <Button variant="default" size="xs" onClick={copy}>
            {t(copied ? 'frame.copied' : 'factor.copy-codes')}
          </Button>
        )}
      </CopyButton>
      <p>{t('factor.confirm')}</p>
      <CodeForm
        button={t('factor.turn-on')}
        requestFor={(code) => confirmSetup(setup, code)}
        done={({user}) => done(user)}
        cancel={cancel}
      />
    </div>
  );
}
