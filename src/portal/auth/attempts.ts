// Login rate limiting. Failed sign-ins are counted in Redis per address, per name, and per pair of both, and each one
// lengthens the wait.

import {createHash} from 'node:crypto';
import {isIPv6} from 'node:net';
import {programText} from '../../assets.ts';
import type {WebRedis} from '../redis.ts';

export type AttemptCount = {
  /** The key of a Redis hash of counters. Names and addresses appear only as digests. */
  readonly key: string;
  /** The counter within that hash. */
  readonly field: string;
  /** The number of attempts before the first wait. */
  readonly free: number;
};

/** Every method rejects if Redis is down, so that no password can be tried without being counted. */
export type AttemptStore = {
  /**
   * Counts an attempt atomically before its password is checked, so that concurrent attempts are all counted. Resolves
   * to 0 if it may proceed. Otherwise it is not counted, and the result is the remaining wait in milliseconds.
   */
  readonly charge: (count: AttemptCount, now: number) => Promise<number>;
  /** Resets the counter after a successful sign-in. */
  readonly forget: (count: AttemptCount) => Promise<void>;
  /** Reverts one charge. A counter that reaches zero is deleted. */
  readonly refund: (count: AttemptCount) => Promise<void>;
  /** Whether the name must wait, at any address. */
  readonly isLocked: (name: string, now: number) => Promise<boolean>;
  /** Unlocks a name for all addresses. */
  readonly lift: (name: string) => Promise<void>;
};

/** The wait after the last free attempt. It doubles with each further attempt, up to 15 minutes. */
export const firstWaitMs = 1000;
export const maxWaitMs = 15 * 60 * 1000;
/** Counters expire after an hour without attempts. */
export const forgetMs = 60 * 60 * 1000;

/**
 * The counters that a sign-in is charged to. They do not depend on whether the name exists.
 *
 * The limit per name is generous. To lock out an administrator, an attacker needs many addresses, or hours from one
 * address that is admitted less and less often. This limit also bounds the number of addresses in a name's hash.
 */
export function attemptCounts(
  name: string,
  address: string,
): {readonly address: AttemptCount; readonly name: AttemptCount; readonly pair: AttemptCount} {
  const from = digest(network(address));
  return {
    address: {key: `hpcha:web:attempts:address:${from}`, field: 'all', free: 50},
    name: {key: nameKey(name), field: 'all', free: 30},
    pair: {key: nameKey(name), field: from, free: 5},
  };
}

export function nameKey(name: string): string {
  return `hpcha:web:attempts:name:${digest(name)}`;
}

/** The wait before the next attempt, after `count` attempts. */
export function waitAfter(count: number, free: number): number {
  return count < free ? 0 : Math.min(firstWaitMs * 2 ** Math.min(count - free, 20), maxWaitMs);
}

/** One site usually has a whole IPv6 /64, so its addresses count as one (RFC 6177). */
function network(address: string): string {
  if (!isIPv6(address) || address.startsWith('::ffff:')) return address;
  const [head = '', tail] = address.split('::');
  const left = head === '' ? [] : head.split(':');
  const right = tail === undefined || tail === '' ? [] : tail.split(':');
  const middle = tail === undefined ? [] : Array.from({length: 8 - left.length - right.length}, () => '0');
  return [...left, ...middle, ...right].slice(0, 4).join(':');
}

function digest(value: string): string {
  return createHash('sha256').update(value).digest('base64url');
}

const chargeScript = programText('web/charge-attempt.lua');

const refundScript = programText('web/refund-attempt.lua');

export function redisAttempts(redis: () => WebRedis): AttemptStore {
  return {
    charge: async ({key, field, free}, now) =>
      Number(await redis().eval(chargeScript, 1, key, field, now, free, firstWaitMs, maxWaitMs, forgetMs)),
    forget: async ({key, field}) => void (await redis().hdel(key, `${field}:count`, `${field}:until`)),
    refund: async ({key, field}) => void (await redis().eval(refundScript, 1, key, field)),
    isLocked: async (name, now) =>
      Object.entries(await redis().hgetall(nameKey(name))).some(
        ([field, until]) => field.endsWith(':until') && Number(until) > now,
      ),
    lift: async (name) => void (await redis().del(nameKey(name))),
  };
}
