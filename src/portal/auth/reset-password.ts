// Gives a user a one-time password, removes the second factor and revokes the user's sessions.

import {type HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import type {AttemptStore} from './attempts.ts';
import type {SecondFactorStore} from './second-factor/factor.ts';
import type {SessionStore} from './session-store.ts';
import {type OutsideSource, outsideSourceOf, type SignInSettings, type UserStore} from './user.ts';

export type ResetDeps = {
  readonly users: Pick<UserStore, 'byName' | 'setPassword'>;
  readonly secondFactors: Pick<SecondFactorStore, 'remove'>;
  readonly sessions: Pick<SessionStore, 'raiseEpoch'>;
  readonly attempts: Pick<AttemptStore, 'lift'>;
  readonly settings: SignInSettings;
  readonly hash: (password: Secret) => Promise<string>;
};

export type Reset =
  | {readonly kind: 'unknown'}
  /** The account was disabled deliberately, and a password reset does not enable it. */
  | {readonly kind: 'disabled'}
  | {readonly kind: 'outside'; readonly source: OutsideSource}
  /** `redis` is the error that prevented revoking the sessions and unlocking the account immediately, or null. */
  | {readonly kind: 'reset'; readonly redis: HpchaError | null};

/**
 * Rejects if the database is down. If only Redis is down, the password is still changed, and existing tokens stay valid
 * until they expire.
 */
export async function resetPassword(deps: ResetDeps, name: string, password: Secret): Promise<Reset> {
  const user = await deps.users.byName(name);
  if (user === undefined) return {kind: 'unknown'};
  if (user.disabled) return {kind: 'disabled'};
  const source = outsideSourceOf(user, deps.settings);
  if (source !== undefined) return {kind: 'outside', source};
  const epoch = await deps.users.setPassword(user.id, await deps.hash(password), true);
  // This comes second, so that the old password never works without the second factor.
  await deps.secondFactors.remove(user.id);
  try {
    await deps.sessions.raiseEpoch(user.id, epoch);
    await deps.attempts.lift(user.name);
    return {kind: 'reset', redis: null};
  } catch (thrown) {
    return {kind: 'reset', redis: toHpchaError(thrown, 'redis')};
  }
}
