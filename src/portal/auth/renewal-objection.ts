// Checks at each refresh that the user would still be allowed to sign in.

import type {AuthDeps} from './auth-deps.ts';
import {pamObjection} from './pam/pam-role.ts';
import {requiresSecondFactor} from './second-factor/factor.ts';
import {hasProvider, outsideSourceOf, type User} from './user.ts';

/**
 * Resolves to the reason why the session must not be renewed, or to undefined. An access token lasts ten minutes, so
 * that is the longest time for which a change of the Unix account or of the configuration goes unnoticed.
 */
export async function renewalObjection(deps: AuthDeps, user: User, address: string): Promise<string | undefined> {
  if (user.passwordHash !== null && outsideSourceOf(user, deps.context.settings) !== undefined)
    return 'the session may have begun with a password that no longer counts';
  const objection = await pamObjection(deps, user, address);
  if (objection !== undefined) return objection;
  // The second factor of a single sign-on is the provider's concern.
  if (hasProvider(user) || !requiresSecondFactor(deps.context.settings, user.role)) return undefined;
  return (await deps.secondFactors.read(user.id)) === undefined ? 'the role requires a second factor' : undefined;
}
