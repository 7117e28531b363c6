// A user's second factor, the interface of its store, and the decision whether a code is accepted.

import type {Secret} from '../../../base/core/secret.ts';
import type {Role} from '../../../base/core/web/accounts.ts';
import type {WebSettings} from '../../settings.ts';
import {recoveryHash} from './recovery-codes.ts';
import {isTotpCode, totpStep} from './totp.ts';

export type SecondFactor = {
  /** The TOTP key, encrypted (encryption.ts). */
  readonly encryptedKey: string;
  /** The time step of the last accepted code. Only later steps are accepted (RFC 6238 §5.2). */
  readonly lastStep: number;
  /** The hashes of the unused recovery codes. */
  readonly recoveryHashes: readonly string[];
  /** Incorrect codes since the last accepted one. */
  readonly failures: number;
};

/** Every method rejects with `user-store-down` if no database node responds. */
export type SecondFactorStore = {
  readonly read: (userId: string) => Promise<SecondFactor | undefined>;
  /** The count of incorrect codes, for each of these users who has a second factor. */
  readonly failuresOf: (userIds: readonly string[]) => Promise<ReadonlyMap<string, number>>;
  /**
   * Stores `next` of the decision atomically across all controllers. After a conflict, `decide` is called again with
   * the winner's result. Resolves to undefined if the user has no second factor.
   */
  readonly update: <T extends {readonly next: SecondFactor}>(
    userId: string,
    decide: (factor: SecondFactor) => Promise<T>,
  ) => Promise<T | undefined>;
  /** Sets or replaces the factor and increments the user's epoch. Does nothing if the epoch is no longer `epoch`. */
  readonly enrol: (userId: string, epoch: number, factor: SecondFactor) => Promise<boolean>;
  readonly remove: (userId: string) => Promise<void>;
};

/** The delays in Redis expire, so alone they would let someone who knows the password guess codes for months. */
export const maxFailures = 20;

export type CodeDecision = {
  readonly outcome: 'totp' | 'recovery-code' | 'wrong' | 'locked' | 'unreadable';
  readonly next: SecondFactor;
};

/** `key` is undefined if it cannot be decrypted. Recovery codes work even then, and while the factor is locked. */
export function decideCode(factor: SecondFactor, key: Secret | undefined, code: Secret, now: number): CodeDecision {
  if (!isTotpCode(code)) {
    const hash = recoveryHash(code);
    if (!factor.recoveryHashes.includes(hash)) return {outcome: 'wrong', next: factor};
    const recoveryHashes = factor.recoveryHashes.filter((each) => each !== hash);
    return {outcome: 'recovery-code', next: {...factor, recoveryHashes, failures: 0}};
  }
  if (factor.failures >= maxFailures) return {outcome: 'locked', next: factor};
  if (key === undefined) return {outcome: 'unreadable', next: factor};
  const step = totpStep(key, code, now);
  return step !== undefined && step > factor.lastStep
    ? {outcome: 'totp', next: {...factor, lastStep: step, failures: 0}}
    : {outcome: 'wrong', next: {...factor, failures: factor.failures + 1}};
}

export function requiresSecondFactor({secondFactor}: WebSettings, role: Role): boolean {
  return secondFactor?.required_roles.includes(role) === true;
}
