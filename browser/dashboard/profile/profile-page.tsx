// The profile page, with the account, the appearance settings, the password form and the second factor.

import {useMantineColorScheme} from '@mantine/core';
import type {ReactNode} from 'react';
import {ChoiceRow} from '../../shared/kit/choice-row.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {PasswordForm} from '../../shared/session/password-form.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './profile-page.module.css';
import {SecondFactorPanel} from './second-factor-panel.tsx';

export function ProfilePage(): ReactNode {
  const t = useTranslate();
  const {account} = useSession();
  return (
    <>
      <PageHead
        title={t('profile.title')}
        lead={t('frame.signed-in-as', {name: account.displayName || account.name})}
      />
      <div className={style['columns']}>
        <div className="stack">
          <Panel title={t('profile.title')}>
            <dl className={style['facts']}>
              <dt>{t('login.name')}</dt>
              <dd>{account.name}</dd>
              <dt>{t('profile.role')}</dt>
              <dd>{t(`role.${account.role}`)}</dd>
              <dt>{t('profile.unix')}</dt>
              <dd>{account.unix ?? t('profile.no-unix')}</dd>
            </dl>
          </Panel>
          <PreferencesPanel />
        </div>
        <div className="stack">
          <Panel title={t('password.button')}>
            {account.pam ? t('password.pam') : <PasswordForm name={account.name} />}
          </Panel>
          <SecondFactorPanel />
        </div>
      </div>
    </>
  );
}

function PreferencesPanel(): ReactNode {
  const t = useTranslate();
  const {language, choose} = useWords();
  const {colorScheme, setColorScheme} = useMantineColorScheme();
  return (
    <Panel title={t('profile.look')}>
      <dl className={style['facts']}>
        <dt>{t('profile.colours')}</dt>
        <dd>
          <ChoiceRow
            label={t('profile.colours')}
            options={['auto', 'dark', 'light'] as const}
            word={(one) => t(`profile.colours-${one}`)}
            chosen={colorScheme}
            choose={setColorScheme}
          />
        </dd>
        <dt>{t('profile.language')}</dt>
        <dd>
          <ChoiceRow
            label={t('profile.language')}
            options={['ko', 'en'] as const}
            word={(one) => (one === 'ko' ? '한국어' : 'English')}
            chosen={language}
            choose={choose}
          />
        </dd>
      </dl>
    </Panel>
  );
}
