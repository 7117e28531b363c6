// Guards every page. It identifies the user, shows the sign-in form if necessary, and tracks who owns the tab.

import type {ReactNode} from 'react';
import {Activity, useCallback, useEffect, useMemo, useRef, useState} from 'react';
import {callApi, onSessionEnd} from '../api/call-api.ts';
import type {Failure} from '../api/failure.ts';
import {statusOf} from '../api/failure.ts';
import type {Account} from '../api/session.ts';
import {account as accountSchema} from '../api/session.ts';
import {FailureNote} from '../kit/failure-note.tsx';
import {useRoute} from '../route/router.tsx';
import {useTranslate} from '../words/use-words.tsx';
import {FirstPassword} from './first-password.tsx';
import {LeavingPage} from './leaving-page.tsx';
import {LoginPage} from './login-page.tsx';
import {OneTimePassword} from './one-time-password.tsx';
import {OtherAccountPage} from './other-account-page.tsx';
import {OutsideFrame} from './outside-frame.tsx';
import {isSignOutPending, requestSignOut} from './sign-out.ts';
import {claimTab, resetTab} from './tab-owner.ts';
import {SessionContext} from './use-session.tsx';
import {useSessionWatch} from './use-session-watch.ts';

type Gate =
  | {readonly kind: 'looking'}
  | {readonly kind: 'out'; readonly ended: boolean}
  | {readonly kind: 'failed'; readonly failure: Failure}
  | {readonly kind: 'in'}
  /** A user other than the tab's owner is signed in. */
  | {readonly kind: 'other'; readonly account: Account}
  | {readonly kind: 'leaving'};

/**
 * While the session has expired or belongs to another user, the pages stay mounted but hidden and disconnected. The
 * same user gets all forms back unchanged. For another user the tab is reloaded.
 */
export function SessionGate({children}: {readonly children: ReactNode}): ReactNode {
  const {gate, owner, front, look, arrive, leave, showLogin} = useGate();
  const t = useTranslate();
  const [password, showOwnPassword] = useState<string | null>(null);
  const session = useMemo(
    () => (owner === null ? null : {account: owner, signOut: leave, showOwnPassword}),
    [owner, leave],
  );
  if (password !== null)
    return (
      <OutsideFrame title={t('users.reset')}>
        <OneTimePassword given={{name: owner?.name ?? '', password}} noted={front} />
      </OutsideFrame>
    );
  const isOpen = gate.kind === 'in' && owner?.mustChange === false;
  return (
    <>
      {gate.kind === 'looking' && <CheckingSession />}
      {gate.kind === 'failed' && <SessionCheckFailed failure={gate.failure} again={look} />}
      {gate.kind === 'out' && <LoginPage ended={gate.ended} entered={arrive} />}
      {gate.kind === 'leaving' && <LeavingPage left={front} />}
      {gate.kind === 'other' && owner !== null && (
        <OtherAccountPage owner={owner} other={gate.account} goOn={front} signIn={showLogin} />
      )}
      {gate.kind === 'in' && owner?.mustChange === true && (
        <FirstPassword account={owner} changed={look} leave={leave} />
      )}
      {owner?.mustChange === false && (
        <Activity mode={isOpen ? 'visible' : 'hidden'}>
          <SessionContext value={session}>{children}</SessionContext>
        </Activity>
      )}
    </>
  );
}

function useGate() {
  const {hrefOf} = useRoute();
  const [gate, setGate] = useState<Gate>(() => (isSignOutPending() ? {kind: 'leaving'} : {kind: 'looking'}));
  /** The user whose pages this document has shown. */
  const [owner, setOwner] = useState<Account | null>(null);
  const shown = useRef(owner);
  const address = useRef('');
  address.current = hrefOf('');
  const front = useCallback(() => resetTab(address.current), []);
  const showLogin = useCallback(() => setGate({kind: 'out', ended: false}), []);
  const leave = useCallback(() => {
    requestSignOut();
    setGate({kind: 'leaving'});
  }, []);
  const arrive = useCallback(
    (account: Account) => {
      if (!claimTab(account.id)) return front();
      shown.current = account;
      setOwner(account);
      setGate({kind: 'in'});
    },
    [front],
  );
  const lookAgain = useCallback(async () => {
    const response = await callApi({path: '/api/auth/me', schema: accountSchema, asAnybody: true});
    if (response.kind === 'ok') {
      const isOther = shown.current !== null && shown.current.id !== response.value.id;
      if (isOther) setGate({kind: 'other', account: response.value});
      else arrive(response.value);
    } else if (statusOf(response.failure) === 401) {
      setGate((now) => (now.kind === 'out' ? now : {kind: 'out', ended: shown.current !== null}));
    } else {
      // Open pages stay open, since the services prevent acting as another user.
      const {failure} = response;
      setGate((now) => (now.kind === 'looking' ? {kind: 'failed', failure} : now));
    }
  }, [arrive]);
  const look = useCallback(() => {
    setGate({kind: 'looking'});
    void lookAgain();
  }, [lookAgain]);
  useEffect(() => {
    if (!isSignOutPending()) void lookAgain();
  }, [lookAgain]);
  useEffect(
    () =>
      onSessionEnd((end) => {
        if (end === 'changed') void lookAgain();
        else setGate((now) => (now.kind === 'in' ? {kind: 'out', ended: true} : now));
      }),
    [lookAgain],
  );
  const isWatching = gate.kind !== 'looking' && gate.kind !== 'leaving';
  useSessionWatch(isWatching, {changed: lookAgain, leaving: leave, left: front});
  return {gate, owner, front, look, arrive, leave, showLogin};
}

function CheckingSession(): ReactNode {
  const t = useTranslate();
  return (
    <OutsideFrame title={t('login.title')}>
      <p role="status">{t('login.checking')}</p>
    </OutsideFrame>
  );
}

function SessionCheckFailed({failure, again}: {readonly failure: Failure; readonly again: () => void}): ReactNode {
  const t = useTranslate();
  return (
    <OutsideFrame title={t('login.title')}>
      <FailureNote failure={failure} again={again} />
    </OutsideFrame>
  );
}
