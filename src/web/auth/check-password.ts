// Verifies a password and throttles failed attempts.

import type {Secret} from '../../core/secret.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {type AttemptCount, attemptCounts} from './attempts.ts';
import {type AuthDeps, inRedis} from './browser-session.ts';
import type {User} from './user.ts';

/**
 * Resolves to the user, or rejects with `locked-out` or `sign-in-failed`. The refusal does not reveal whether the name,
 * the password or the account was the problem, and an unknown name takes as long as a known one.
 */
export async function checkPassword(
  parts: AuthDeps,
  given: {readonly name: string; readonly password: Secret; readonly address: string},
): Promise<User> {
  const {users, attempts, passwords, context} = parts;
  const counts = attemptCounts(given.name, given.address);
  await chargeAttempt(parts, counts);
  const {user, hash, matches} = await compare(parts, given.name, given.password).catch(async (error: unknown) => {
    // The database was down or the service was busy. No password was tested, so the attempt is refunded.
    await Promise.all([counts.address, counts.name, counts.pair].map((count) => attempts.refund(count)));
    throw error;
  });
  if (user === undefined || user.passwordHash === null || user.disabled || !matches) {
    // The name field may contain a password typed by mistake, so only names that exist are logged.
    context.log('warning', 'sign-in-failed', {user: user?.name ?? null, from: given.address});
    throw new WebRefusal('sign-in-failed');
  }
  const {pair, name, address} = counts;
  await inRedis(() => Promise.all([attempts.forget(pair), attempts.refund(name), attempts.refund(address)]));
  if (passwords.isOutdated(hash)) await users.rehash(user.id, hash, await passwords.hash(given.password));
  return user;
}

async function compare(parts: AuthDeps, name: string, password: Secret) {
  const user = await parts.users.byName(name);
  const hash = user?.passwordHash ?? parts.nobody;
  return {user, hash, matches: await parts.passwords.verify(hash, password)};
}

/**
 * Rejects with `locked-out` while the name or the address must wait. A refused attempt is refunded on every counter.
 * Otherwise one persistent address could fill the counter of a name and lock its owner out everywhere.
 */
async function chargeAttempt(parts: AuthDeps, counts: ReturnType<typeof attemptCounts>): Promise<void> {
  const charged: AttemptCount[] = [];
  for (const count of [counts.pair, counts.address, counts.name]) {
    const wait = await inRedis(() => parts.attempts.charge(count, parts.context.now()));
    if (wait > 0) {
      await inRedis(() => Promise.all(charged.map((one) => parts.attempts.refund(one))));
      const seconds = Math.ceil(wait / 1000);
      throw new WebRefusal('locked-out', {seconds}, {retryAfterSeconds: seconds});
    }
    charged.push(count);
  }
}
