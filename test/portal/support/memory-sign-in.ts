// The store of second factors in memory, a PAM helper for sites without one, and an authenticator app.

import {createHmac} from 'node:crypto';
import type {Pam} from '../../../src/portal/auth/pam/helper-client.ts';
import type {SecondFactor, SecondFactorStore} from '../../../src/portal/auth/second-factor/factor.ts';
import type {UserStore} from '../../../src/portal/auth/user.ts';

export const noPam: Pam = {minRefusalMs: 0, check: () => Promise.reject(new Error('connect ENOENT'))};

export function memorySecondFactors(users: UserStore): SecondFactorStore & {readonly all: Map<string, SecondFactor>} {
  const all = new Map<string, SecondFactor>();
  const update: SecondFactorStore['update'] = async (userId, decide) => {
    const factor = all.get(userId);
    if (factor === undefined) return undefined;
    const decision = await decide(factor);
    if (all.get(userId) !== factor) return update(userId, decide);
    all.set(userId, decision.next);
    return decision;
  };
  return {
    all,
    update,
    failuresOf: async () => new Map([...all].map(([id, {failures}]) => [id, failures])),
    read: async (userId) => all.get(userId),
    enrol: async (userId, epoch, factor) => {
      if ((await users.byId(userId))?.epoch !== epoch) return false;
      await users.signOut(userId);
      all.set(userId, factor);
      return true;
    },
    remove: async (userId) => void all.delete(userId),
  };
}

/** The code that an app shows for a base32 key. It follows RFC 6238 without the library that the service uses. */
export function appCode(key: string, at: number): string {
  const bits = [...key.replaceAll(' ', '')]
    .map((letter) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0'))
    .join('');
  const bytes = Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)));
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(at / 30_000)));
  const mac = createHmac('sha1', bytes).update(step).digest();
  return String((mac.readUInt32BE(mac.readUInt8(19) & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
}
