// The code with which an administrator allows a user to set up a required second factor. Without it, anyone who knows
// the password could enrol their own app first.

import {createHmac} from 'node:crypto';
import {Secret} from '../../../base/core/secret.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import type {User} from '../user.ts';
import {type Keys, keysFor} from './encryption.ts';
import {recoveryHash} from './recovery-codes.ts';

const dayMs = 86_400_000;
const validDays = 7;

/** Nothing is stored. The code depends on the user's epoch, which the setup increments, so it works only once. */
export async function setupCodeOf(keys: Keys, {id, epoch}: User, daysAgo = 0): Promise<Secret> {
  const [key] = await keysFor(keys, 'setup-code');
  const day = Math.floor(keys.now() / dayMs) - daysAgo;
  const digits = createHmac('sha256', key).update(`${id} ${epoch} ${day}`).digest('hex').slice(0, 20);
  return new Secret(digits.replace(/.{5}(?=.)/g, '$&-'));
}

/** A one-time password needs no code, because it comes from an administrator too. */
export async function checkSetupCode(keys: Keys, user: User, given: Secret | undefined): Promise<void> {
  if (user.mustChange) return;
  if (given === undefined) throw new WebRefusal('setup-code-needed');
  for (let daysAgo = 0; daysAgo <= validDays; daysAgo += 1)
    if (recoveryHash(given) === recoveryHash(await setupCodeOf(keys, user, daysAgo))) return;
  throw new WebRefusal('setup-code-wrong');
}
