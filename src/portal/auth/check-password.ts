// Verifies the credentials of a sign-in and throttles failed attempts.

import type {Secret} from '../../base/core/secret.ts';
import {sleep} from '../../base/system/sleep.ts';
import type {RefusalCode} from '../../base/text/web/refusals.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {type AttemptCount, attemptCounts} from './attempts.ts';
import type {AuthDeps} from './auth-deps.ts';
import {inRedis} from './browser-session.ts';
import {pamRole} from './pam/pam-role.ts';
import {pamUser} from './pam/pam-user.ts';
import {checkCode} from './second-factor/check-code.ts';
import {outsideSourceOf, type User} from './user.ts';

type Credentials = {
  readonly name: string;
  readonly password: Secret;
  /** A code of the authenticator app, or a recovery code. */
  readonly code?: Secret | undefined;
  readonly address: string;
};

/**
 * Checks the password, and the code if the user has a second factor. The refusal `sign-in-failed` does not reveal
 * whether the name, the password or the account was the problem, and an unknown name takes as long as a known one.
 */
export function checkCredentials(
  deps: AuthDeps,
  given: Credentials,
): Promise<{readonly user: User; readonly hasSecondFactor: boolean}> {
  return throttled(deps, given, async () => {
    const user = await passwordOwner(deps, given);
    return {user, hasSecondFactor: await checkCode(deps, user, given)};
  });
}

/** Checks only the password, for a user who is already signed in. */
export function checkPassword(deps: AuthDeps, given: Credentials): Promise<User> {
  return throttled(deps, given, () => passwordOwner(deps, given));
}

/** For a form that asks for the password again. Its page would take the status 401 for an expired session. */
export async function asConfirmation<T>(check: Promise<T>): Promise<T> {
  try {
    return await check;
  } catch (error) {
    if (error instanceof WebRefusal && error.refusal === 'sign-in-failed') throw new WebRefusal('password-wrong');
    throw error;
  }
}

/** A PAM helper that timed out may already have tested the password. */
const failedGuesses: readonly RefusalCode[] = ['sign-in-failed', 'second-factor-wrong', 'pam-unavailable'];

/** Only a complete success resets a counter. Otherwise the right password would allow unlimited guesses of the code. */
async function throttled<T>(deps: AuthDeps, given: Credentials, check: () => Promise<T>): Promise<T> {
  const {attempts} = deps;
  const counts = attemptCounts(given.name, given.address);
  const {pair, name, address} = counts;
  await chargeAttempt(deps, counts);
  const result = await check().catch(async (error: unknown) => {
    // After any other error, such as a database that is down or a missing code, nothing was guessed wrongly.
    const isFailedGuess = error instanceof WebRefusal && failedGuesses.includes(error.refusal);
    if (!isFailedGuess) await inRedis(() => Promise.all([pair, name, address].map((count) => attempts.refund(count))));
    throw error;
  });
  await inRedis(() => Promise.all([attempts.forget(pair), attempts.refund(name), attempts.refund(address)]));
  return result;
}

/** A name that belongs to any other kind of portal user never reaches PAM, so a Unix account cannot take it over. */
async function passwordOwner(deps: AuthDeps, given: Credentials): Promise<User> {
  const {context} = deps;
  const startedAt = performance.now();
  const known = await deps.users.byName(given.name);
  const isPamEnabled = context.settings.pam !== undefined;
  const source = known === undefined ? undefined : outsideSourceOf(known, context.settings);
  const usesPam = isPamEnabled && (known === undefined || (source === 'pam' && !known.disabled));
  const decision = usesPam ? await pamRole(deps, given) : undefined;
  if (decision !== undefined && 'role' in decision) return pamUser(deps, given.name, decision.role, known);
  const local = source === undefined ? known : undefined;
  if (!usesPam && (await matchesHash(deps, local, given.password)) && local !== undefined) return local;
  // The name field may contain a password typed by mistake, so only names that exist are logged.
  context.log('warning', 'sign-in-failed', {user: known?.name ?? null, from: given.address, pam: decision?.why});
  if (isPamEnabled) await sleep(startedAt + deps.pam.minRefusalMs - performance.now());
  throw new WebRefusal('sign-in-failed');
}

async function matchesHash(deps: AuthDeps, user: User | undefined, password: Secret): Promise<boolean> {
  const {users, passwords} = deps;
  const hash = user?.passwordHash ?? deps.nobody;
  const matches = await passwords.verify(hash, password);
  if (user === undefined || user.passwordHash === null || user.disabled || !matches) return false;
  if (passwords.isOutdated(hash)) await users.rehash(user.id, hash, await passwords.hash(password));
  return true;
}

/**
 * Rejects with `locked-out` while the name or the address must wait. A refused attempt is refunded on every counter.
 * Otherwise one persistent address could fill the counter of a name and lock its owner out everywhere.
 */
async function chargeAttempt(deps: AuthDeps, counts: ReturnType<typeof attemptCounts>): Promise<void> {
  const charged: AttemptCount[] = [];
  for (const count of [counts.pair, counts.address, counts.name]) {
    const wait = await inRedis(() => deps.attempts.charge(count, deps.context.now()));
    if (wait > 0) {
      await inRedis(() => Promise.all(charged.map((one) => deps.attempts.refund(one))));
      const seconds = Math.ceil(wait / 1000);
      throw new WebRefusal('locked-out', {seconds}, {retryAfterSeconds: seconds});
    }
    charged.push(count);
  }
}
