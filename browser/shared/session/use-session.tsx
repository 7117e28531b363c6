// Provides the signed-in user to the components inside SessionGate.

import {createContext, useContext} from 'react';
import type {Account} from '../api/session.ts';

export type Session = {readonly account: Account; readonly signOut: () => void};

export const SessionContext = createContext<Session | null>(null);

/** This can be used only inside SessionGate, which renders its children only for a signed-in user. */
export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('useSession stands outside of SessionGate');
  return session;
}
