// Provides the signed-in user to the components inside SessionGate.

import {createContext, useContext} from 'react';
import type {Account} from '../api/session.ts';

export type Session = {
  readonly account: Account;
  readonly signOut: () => void;
  /** Shows the user's own new one-time password in place of all pages, until it has been noted. */
  readonly showOwnPassword: (password: string) => void;
};

export const SessionContext = createContext<Session | null>(null);

/** This can be used only inside SessionGate, which renders its children only for a signed-in user. */
export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('useSession stands outside of SessionGate');
  return session;
}
