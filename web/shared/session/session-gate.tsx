// The gate before every page: who is asking, the way in for those whom nobody knows yet, and whose the pages in this tab are.

import type {ReactNode} from 'react';
import {Activity, useCallback, useEffect, useMemo, useRef, useState} from 'react';
import {ask, onSessionEnd} from '../api/ask.ts';
import type {Failure} from '../api/failure.ts';
import {statusOf} from '../api/failure.ts';
import type {Account} from '../api/session.ts';
import {account as accountSchema} from '../api/session.ts';
import {FailureNote} from '../kit/failure-note.tsx';
import {useRoute} from '../route/router.tsx';
import {useSay} from '../words/use-words.tsx';
import {FirstPassword} from './first-password.tsx';
import {LeavingPage} from './leaving-page.tsx';
import {LoginPage} from './login-page.tsx';
import {OtherAccountPage} from './other-account-page.tsx';
import {OutsideFrame} from './outside-frame.tsx';
import {isLeaving, wishToLeave} from './sign-out.ts';
import {beginAnew, takeTab} from './tab-owner.ts';
import {SessionContext} from './use-session.tsx';
import {useSessionWatch} from './use-session-watch.ts';

type Gate =
  | {readonly kind: 'looking'}
  | {readonly kind: 'out'; readonly ended: boolean}
  | {readonly kind: 'failed'; readonly failure: Failure}
  | {readonly kind: 'in'}
  /** Another user than the one of these pages is signed in in this browser. */
  | {readonly kind: 'other'; readonly account: Account}
  | {readonly kind: 'leaving'};

/**
 * While the session is over or another user's the pages stay as they are, out of sight and without a connection: the same user finds every
 * form as it was left. For another one the tab begins anew.
 */
export function SessionGate({children}: {readonly children: ReactNode}): ReactNode {
  const {gate, owner, front, look, arrive, leave, showLogin} = useGate();
  const session = useMemo(() => (owner === null ? null : {account: owner, signOut: leave}), [owner, leave]);
  const isOpen = gate.kind === 'in' && owner?.mustChange === false;
  return (
    <>
      {gate.kind === 'looking' && <Looking />}
      {gate.kind === 'failed' && <LookFailed failure={gate.failure} again={look} />}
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
  const [gate, setGate] = useState<Gate>(() => (isLeaving() ? {kind: 'leaving'} : {kind: 'looking'}));
  /** Whose pages this document has shown. */
  const [owner, setOwner] = useState<Account | null>(null);
  const shown = useRef(owner);
  const address = useRef('');
  address.current = hrefOf('');
  const front = useCallback(() => beginAnew(address.current), []);
  const showLogin = useCallback(() => setGate({kind: 'out', ended: false}), []);
  const leave = useCallback(() => {
    wishToLeave();
    setGate({kind: 'leaving'});
  }, []);
  const arrive = useCallback(
    (account: Account) => {
      if (!takeTab(account.id)) return front();
      shown.current = account;
      setOwner(account);
      setGate({kind: 'in'});
    },
    [front],
  );
  const lookAgain = useCallback(async () => {
    const answer = await ask({path: '/api/auth/me', schema: accountSchema, asAnybody: true});
    if (answer.kind === 'ok') {
      const isOther = shown.current !== null && shown.current.id !== answer.value.id;
      if (isOther) setGate({kind: 'other', account: answer.value});
      else arrive(answer.value);
    } else if (statusOf(answer.failure) === 401) {
      setGate((now) => (now.kind === 'out' ? now : {kind: 'out', ended: shown.current !== null}));
    } else {
      // Pages that are open stay so: the services let nobody do anything as somebody else.
      const {failure} = answer;
      setGate((now) => (now.kind === 'looking' ? {kind: 'failed', failure} : now));
    }
  }, [arrive]);
  const look = useCallback(() => {
    setGate({kind: 'looking'});
    void lookAgain();
  }, [lookAgain]);
  useEffect(() => {
    if (!isLeaving()) void lookAgain();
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

function Looking(): ReactNode {
  const say = useSay();
  return (
    <OutsideFrame title={say('login.title')}>
      <p role="status">{say('login.checking')}</p>
    </OutsideFrame>
  );
}

function LookFailed({failure, again}: {readonly failure: Failure; readonly again: () => void}): ReactNode {
  const say = useSay();
  return (
    <OutsideFrame title={say('login.title')}>
      <FailureNote failure={failure} again={again} />
    </OutsideFrame>
  );
}
