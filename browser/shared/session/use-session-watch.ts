// Detects within a second when another tab changes the shared session. It polls local data and sends no requests.

import {useEffect, useRef} from 'react';
import {ownSessionMark, sessionMark} from '../api/session-account.ts';
import {isSignOutPending, wasSignedOut} from './sign-out.ts';

type SessionListener = {
  /** A user has signed in or out. */
  readonly changed: () => void;
  /** A sign-out is pending. */
  readonly leaving: () => void;
  /** This tab's session was signed out. */
  readonly left: () => void;
};

const pollMs = 1_000;

export function useSessionWatch(isWatching: boolean, heard: SessionListener): void {
  const latest = useRef(heard);
  latest.current = heard;
  useEffect(() => {
    if (!isWatching) return;
    let seen = sessionMark();
    const look = (): void => {
      const mark = sessionMark();
      // A session that began and ended between two polls was never seen here.
      const hasLeft = wasSignedOut(seen) || wasSignedOut(ownSessionMark());
      if (isSignOutPending()) latest.current.leaving();
      else if (hasLeft) latest.current.left();
      else if (mark !== seen) latest.current.changed();
      seen = mark;
    };
    const timer = setInterval(look, pollMs);
    window.addEventListener('focus', look);
    document.addEventListener('visibilitychange', look);
    return () => {
      clearInterval(timer);
      window.removeEventListener('focus', look);
      document.removeEventListener('visibilitychange', look);
    };
  }, [isWatching]);
  useEffect(() => {
    // A page restored from the back-forward cache could show data from before a sign-out.
    const back = (event: PageTransitionEvent): void => {
      if (event.persisted) window.location.reload();
    };
    window.addEventListener('pageshow', back);
    return () => window.removeEventListener('pageshow', back);
  }, []);
}
