// Password rules, one-time passwords, and argon2id hashing (RFC 9106) with limited concurrency.

import {argon2, randomBytes, randomInt, timingSafeEqual} from 'node:crypto';
import {promisify} from 'node:util';
import {Secret} from '../../base/core/secret.ts';
import {WebRefusal} from '../app/web-refusal.ts';

const derive = promisify(argon2);

export type HashCost = {
  /** KiB. */
  readonly memory: number;
  readonly passes: number;
  readonly parallelism: number;
};

/**
 * OWASP's minimum is 19 MiB and 2 passes. More memory would be noticeable when many users sign in to a busy controller.
 */
export const hashCost: HashCost = {memory: 32 * 1024, passes: 3, parallelism: 1};
const saltBytes = 16;
const tagBytes = 32;

const phc = /^\$argon2id\$v=19\$m=(\d{1,7}),t=(\d{1,3}),p=(\d{1,2})\$([A-Za-z0-9+/]{8,86})\$([A-Za-z0-9+/]{16,86})$/;

/** The hash in its stored form: `$argon2id$v=19$m=…,t=…,p=…$salt$tag`. */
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

/** Whether the password matches the hash. A malformed hash matches nothing. */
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

/** True if the hash has different cost parameters. It is then recomputed at the next sign-in. */
export function isOutdated(hash: string, cost: HashCost = hashCost): boolean {
  const [, memory, passes, parallelism] = phc.exec(hash) ?? [];
  return Number(memory) !== cost.memory || Number(passes) !== cost.passes || Number(parallelism) !== cost.parallelism;
}

/** The hashing functions for routes, with one cost and one shared queue. */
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

const maxConcurrent = 2;
const maxWaiting = 40;

/** Runs two hashes concurrently and queues forty more. Further requests are refused with `sign-in-busy`. */
export function makeHashQueue(): <T>(work: () => Promise<T>) => Promise<T> {
  let running = 0;
  const waiting: (() => void)[] = [];
  return async (work) => {
    if (running >= maxConcurrent) {
      if (waiting.length >= maxWaiting) throw new WebRefusal('sign-in-busy', {}, {retryAfterSeconds: 5});
      await new Promise<void>((resolve) => waiting.push(resolve));
    } else running += 1;
    try {
      return await work();
    } finally {
      // The slot passes directly to the next waiter, so that a new request cannot jump the queue.
      const next = waiting.shift();
      if (next === undefined) running -= 1;
      else next();
    }
  };
}

function bare(bytes: Buffer): string {
  return bytes.toString('base64').replace(/=+$/, '');
}

/** Length matters, and composition rules do not (NIST SP 800-63B §5.1.1). */
export const minPasswordLength = 12;
/** argon2 accepts any length, but a request must be bounded. */
export const maxPasswordLength = 512;

const common = /^(.)\1*$|^(?:0123456789|1234567890|abcdefghij|qwertyuiop)/i;

/** Throws `password-weak` with the reason. `old` is the password being replaced, if it is known. */
export function checkNewPassword(next: Secret, about: {readonly name: string; readonly old?: Secret}): void {
  const value = next.reveal();
  const refuse = (why: string): never => {
    throw new WebRefusal('password-weak', {why, length: minPasswordLength});
  };
  if ([...value].length < minPasswordLength) refuse('too short');
  if (value.length > maxPasswordLength) refuse('too long');
  if (value.toLowerCase().includes(about.name.toLowerCase()) && about.name.length >= 3) refuse('contains the name');
  if (common.test(value)) refuse('too easy to guess');
  if (about.old !== undefined && about.old.reveal() === value) refuse('the same as before');
}

/** Omits characters that look alike, because the password is read from one screen and typed into another. */
const alphabet = 'abcdefghjkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789';

/** Twenty characters in groups of five, about 115 bits. */
export function makeOneTimePassword(): Secret {
  const groups = Array.from({length: 4}, () =>
    Array.from({length: 5}, () => alphabet[randomInt(alphabet.length)]).join(''),
  );
  return new Secret(groups.join('-'));
}
