// Passwords: what one must be, those for one use, and their argon2id hashes (RFC 9106), never more than a few at once.

import {argon2, randomBytes, randomInt, timingSafeEqual} from 'node:crypto';
import {promisify} from 'node:util';
import {Secret} from '../../core/secret.ts';
import {WebRefusal} from '../app/web-refusal.ts';

const derive = promisify(argon2);

export type HashCost = {
  /** KiB. */
  readonly memory: number;
  readonly passes: number;
  readonly parallelism: number;
};

/** OWASP's smallest is 19 MiB and 2 passes; more memory would be felt when many sign in on a controller that works. */
export const hashCost: HashCost = {memory: 32 * 1024, passes: 3, parallelism: 1};
const saltBytes = 16;
const tagBytes = 32;

const phc = /^\$argon2id\$v=19\$m=(\d{1,7}),t=(\d{1,3}),p=(\d{1,2})\$([A-Za-z0-9+/]{8,86})\$([A-Za-z0-9+/]{16,86})$/;

/** The hash as it is stored: `$argon2id$v=19$m=…,t=…,p=…$salt$tag`. */
export async function hashPassword(password: Secret, cost: HashCost = hashCost): Promise<string> {
  const salt = randomBytes(saltBytes);
  const {memory, passes, parallelism} = cost;
  const tag = await derive('argon2id', {
    message: password.reveal(),
    nonce: salt,
    parallelism,
    tagLength: tagBytes,
    memory,
    passes,
  });
  return `$argon2id$v=19$m=${memory},t=${passes},p=${parallelism}$${bare(salt)}$${bare(tag)}`;
}

/** Whether this is the password of that hash. A hash that cannot be read is no match. */
export async function verifyPassword(hash: string, password: Secret): Promise<boolean> {
  const [, memory, passes, parallelism, salt = '', tag = ''] = phc.exec(hash) ?? [];
  if (tag === '') return false;
  const expected = Buffer.from(tag, 'base64');
  const given = await derive('argon2id', {
    message: password.reveal(),
    nonce: Buffer.from(salt, 'base64'),
    parallelism: Number(parallelism),
    tagLength: expected.length,
    memory: Number(memory),
    passes: Number(passes),
  });
  return timingSafeEqual(expected, given);
}

/** True when the hash was made at another cost than this: it is made again at the next sign-in. */
export function isOutdated(hash: string, cost: HashCost = hashCost): boolean {
  const [, memory, passes, parallelism] = phc.exec(hash) ?? [];
  return Number(memory) !== cost.memory || Number(passes) !== cost.passes || Number(parallelism) !== cost.parallelism;
}

/** Hashing as the routes use it: at one cost, through one queue. */
export type Passwords = {
  readonly hash: (password: Secret) => Promise<string>;
  readonly verify: (hash: string, password: Secret) => Promise<boolean>;
  readonly isOutdated: (hash: string) => boolean;
};

export function makePasswords(cost: HashCost = hashCost): Passwords {
  const queue = makeHashQueue();
  return {
    hash: (password) => queue(() => hashPassword(password, cost)),
    verify: (hash, password) => queue(() => verifyPassword(hash, password)),
    isOutdated: (hash) => isOutdated(hash, cost),
  };
}

const atOnce = 2;
const mostWaiting = 40;

/** Lets two hashes be computed at once and forty wait; whoever comes then is told to come again (`sign-in-busy`). */
export function makeHashQueue(): <T>(work: () => Promise<T>) => Promise<T> {
  let running = 0;
  const waiting: (() => void)[] = [];
  return async (work) => {
    if (running >= atOnce) {
      if (waiting.length >= mostWaiting) throw new WebRefusal('sign-in-busy', {}, {retryAfterSeconds: 5});
      await new Promise<void>((resolve) => waiting.push(resolve));
    } else running += 1;
    try {
      return await work();
    } finally {
      // The place is handed on, not given back: nobody can slip in between.
      const next = waiting.shift();
      if (next === undefined) running -= 1;
      else next();
    }
  };
}

function bare(bytes: Buffer): string {
  return bytes.toString('base64').replace(/=+$/, '');
}

// What a password must be, and passwords that are made for once: length counts, composition does not (NIST SP 800-63B §5.1.1).

export const shortestPassword = 12;
/** argon2 takes any length; a request must not. */
export const longestPassword = 512;

const common = /^(.)\1*$|^(?:0123456789|1234567890|abcdefghij|qwertyuiop)/i;

/** Throws `password-weak` saying what is wrong. `old` is the one that is replaced, where it is known. */
export function checkNewPassword(next: Secret, about: {readonly name: string; readonly old?: Secret}): void {
  const value = next.reveal();
  const refuse = (why: string): never => {
    throw new WebRefusal('password-weak', {why, length: shortestPassword});
  };
  if ([...value].length < shortestPassword) refuse('too short');
  if (value.length > longestPassword) refuse('too long');
  if (value.toLowerCase().includes(about.name.toLowerCase()) && about.name.length >= 3) refuse('contains the name');
  if (common.test(value)) refuse('too easy to guess');
  if (about.old !== undefined && about.old.reveal() === value) refuse('the same as before');
}

/** Without letters and digits that look alike: it is read from one screen and typed into another. */
const alphabet = 'abcdefghjkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789';

/** Twenty characters in groups of five, about 115 bits. */
export function makeOneTimePassword(): Secret {
  const groups = Array.from({length: 4}, () =>
    Array.from({length: 5}, () => alphabet[randomInt(alphabet.length)]).join(''),
  );
  return new Secret(groups.join('-'));
}
