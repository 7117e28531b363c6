// Explains why signing in with the external identity provider failed.

import {type ReactNode, useEffect, useState} from 'react';
import {
  type SignInFailure,
  signInFailureParameter,
  signInFailures,
} from '../../../src/base/core/web/sign-in-failure.ts';
import {Note} from '../kit/failure-note.tsx';
import {useTranslate} from '../words/use-words.tsx';

const texts = {
  failed: 'login.oidc-failed',
  'no-user': 'login.oidc-no-user',
  'no-group': 'login.oidc-no-group',
  'too-many-groups': 'login.oidc-too-many-groups',
  unverified: 'login.oidc-unverified',
  'last-admin': 'login.oidc-last-admin',
  unavailable: 'login.oidc-unavailable',
} as const satisfies Readonly<Record<SignInFailure, string>>;

/** Anyone can craft the URL, so only known reasons are accepted. */
export function outsideReason(search: string): SignInFailure | null {
  const given = new URLSearchParams(search).get(signInFailureParameter);
  return signInFailures.find((known) => known === given) ?? null;
}

/** Removes the reason from the URL after showing it, so that it is not bookmarked or shared. */
export function OutsideRefusal(): ReactNode {
  const t = useTranslate();
  const [reason] = useState(() => outsideReason(location.search));
  useEffect(() => {
    if (reason !== null) history.replaceState(history.state, '', location.pathname);
  }, [reason]);
  return reason === null ? null : <Note level="warning">{t(texts[reason])}</Note>;
}
