// What the routes of the sign-in service depend on.

import type {WebContext} from '../app/web-app.ts';
import type {AttemptStore} from './attempts.ts';
import type {Pam} from './pam/helper-client.ts';
import type {Passwords} from './passwords.ts';
import type {SecondFactorStore} from './second-factor/factor.ts';
import type {SessionStore} from './session-store.ts';
import type {RefreshTokens, SignToken} from './tokens.ts';
import type {UnixAccounts} from './unix-accounts.ts';
import type {UserStore} from './user.ts';
import type {UserHistory} from './user-history.ts';

/** The dependencies of Auth's routes: stores, token functions and the hash queue. */
export type AuthDeps = {
  readonly context: WebContext;
  readonly users: UserStore;
  readonly history: UserHistory;
  readonly sessions: SessionStore;
  readonly attempts: AttemptStore;
  readonly accounts: UnixAccounts;
  readonly pam: Pam;
  readonly secondFactors: SecondFactorStore;
  readonly sign: SignToken;
  readonly refresh: RefreshTokens;
  readonly passwords: Passwords;
  /** A dummy password hash. An unknown name is checked against it, so that it takes as long as a known one. */
  readonly nobody: string;
};
