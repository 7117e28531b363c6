// Generates and hashes recovery codes, which replace the authenticator app for one sign-in each.

import {createHash, randomInt} from 'node:crypto';
import {Secret} from '../../../base/core/secret.ts';

/** Omits characters that look alike, because the codes are often printed. */
const alphabet = 'abcdefghjkmnpqrstuvwxyz23456789';

/** Twenty characters in groups of five, about 99 bits. */
export function newRecoveryCode(): Secret {
  const group = (): string => Array.from({length: 5}, () => alphabet[randomInt(alphabet.length)]).join('');
  return new Secret(Array.from({length: 4}, group).join('-'));
}

/** A code is random and too long to guess, so it needs neither a salt nor a slow hash. */
export function recoveryHash(code: Secret): string {
  return createHash('sha256').update(code.reveal().toLowerCase().replace(/[\s-]/g, '')).digest('base64url');
}
