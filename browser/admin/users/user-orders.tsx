// The other operations on a user. Irreversible ones require confirmation.

import {Button, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import type {ApiRequest} from '../../shared/api/call-api.ts';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {Account} from '../../shared/api/session.ts';
import {changeUser, issueSetupCode, removeUser, resetPassword, userCommand} from '../../shared/api/users.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import type {IssuedPassword} from '../../shared/session/one-time-password.tsx';
import {useSession} from '../../shared/session/use-session.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './user-orders.module.css';

type UserOrdersProps = {readonly user: Account; readonly done: (given: IssuedPassword | null) => void};

export function UserOrders({user, done}: UserOrdersProps): ReactNode {
  const t = useTranslate();
  const {account, showOwnPassword} = useSession();
  const isSelf = account.id === user.id;
  const [failure, setFailure] = useState<Failure | null>(null);
  const [asking, setAsking] = useState<'reset' | 'reset-factor' | 'remove' | null>(null);
  const [said, setSaid] = useState(false);
  const carryOut = async <T,>(request: ApiRequest<T>, then: (value: T) => void): Promise<void> => {
    setSaid(false);
    const response = await callApi(request);
    if (response.kind === 'failed') setFailure(response.failure);
    else then(response.value);
  };
  const reset = (): void =>
    void carryOut(resetPassword(user.id), ({oneTimePassword}) => {
      // The reset ends the administrator's own session, which hides this page.
      if (isSelf) showOwnPassword(oneTimePassword);
      else done({name: user.name, password: oneTimePassword});
    });
  const setupCode = (): void =>
    void carryOut(issueSetupCode(user.id), (code) =>
      done({name: user.name, password: code.setupCode, isSetupCode: true}),
    );
  const plain = (order: 'sign-out' | 'unlock'): void => void carryOut(userCommand(user.id, order), () => setSaid(true));
  const confirmed = {
    reset,
    'reset-factor': () => void carryOut(userCommand(user.id, 'reset-second-factor'), () => done(null)),
    remove: () => void carryOut(removeUser(user.id), () => done(null)),
  };
  return (
    <div className={style['orders']}>
      {said && <Note level="ok">{t('users.done')}</Note>}
      {failure !== null && <FailureNote failure={failure} />}
      <Group gap="xs">
        <Button variant="default" size="xs" onClick={() => plain('unlock')}>
          {t('users.unlock')}
        </Button>
        <Button variant="default" size="xs" onClick={() => plain('sign-out')}>
          {t('users.sign-out')}
        </Button>
        <Button variant="default" size="xs" onClick={() => setAsking('reset')}>
          {t('users.reset')}
        </Button>
        <Button variant="default" size="xs" onClick={() => setAsking('reset-factor')}>
          {t('users.reset-factor')}
        </Button>
        <Button variant="default" size="xs" onClick={setupCode}>
          {t('users.setup-code')}
        </Button>
        {!isSelf && (
          <>
            <Button
              variant="default"
              size="xs"
              onClick={() => void carryOut(changeUser(user, {disabled: !user.disabled}), () => done(null))}
            >
              {t(user.disabled ? 'users.enable' : 'users.disable')}
            </Button>
            <Button variant="default" size="xs" onClick={() => setAsking('remove')}>
              {t('users.remove')}
            </Button>
          </>
        )}
      </Group>
      {asking !== null && (
        <Note level="warning">
          <p style={{margin: '0 0 0.6rem'}}>{t(`users.${asking}-ask`, {name: user.name})}</p>
          <Group gap="xs">
            <Button variant="default" size="xs" onClick={() => setAsking(null)}>
              {t('frame.cancel')}
            </Button>
            <Button color="red" size="xs" onClick={confirmed[asking]}>
              {t(`users.${asking}`)}
            </Button>
          </Group>
        </Note>
      )}
    </div>
  );
}
