// Creates and removes the temporary portal users of the web test.

import {randomBytes} from 'node:crypto';
import type {RowDataPacket} from 'mysql2/promise';
import {Secret} from '../../base/core/secret.ts';
import {testAccount} from '../../base/core/web/test-account.ts';
import type {GaleraPool} from '../auth/database.ts';
import {hashPassword} from '../auth/passwords.ts';
import {requiresSecondFactor} from '../auth/second-factor/factor.ts';
import {newRecoveryCode, recoveryHash} from '../auth/second-factor/recovery-codes.ts';
import {sqlSecondFactors} from '../auth/second-factor/sql-store.ts';
import type {SessionStore} from '../auth/session-store.ts';
import {sqlUserStore} from '../auth/sql-user-store.ts';
import type {WebSettings} from '../settings.ts';

/** A portal user for one test. Its password never leaves this process. */
export type ThrowawayUser = {
  readonly id: string;
  readonly name: string;
  readonly password: Secret;
  /** A recovery code, if the role `user` requires a second factor. */
  readonly code?: Secret;
};

export type ThrowawayUsers = {
  /** Creates a user with the role `user`. It is refused if another user is already linked to the Unix account. */
  readonly make: (unix: string | null) => Promise<ThrowawayUser>;
  /** Removes the user and revokes its sessions. */
  readonly remove: (id: string, sid: string | null) => Promise<void>;
  /** Removes the users left by this controller's tests, and resolves to how many remain. */
  readonly sweep: () => Promise<number>;
};

type Sessions = Pick<SessionStore, 'end' | 'raiseEpoch'>;

const maxNodeLength = 40;

/** The name prefix of test users. It is easy to distinguish from a real user's name. */
export function throwawayPrefix(node: string): string {
  return `${testAccount.name}-${node.toLowerCase().slice(0, maxNodeLength)}-`;
}

const own = "role = 'user' AND display_name = ?";

export function throwawayUsers(galera: GaleraPool, sessions: Sessions, settings: WebSettings): ThrowawayUsers {
  const users = sqlUserStore(galera);
  const secondFactors = sqlSecondFactors(galera);
  const prefix = throwawayPrefix(settings.node);
  const ids = async (where: string, values: readonly (string | number)[]): Promise<readonly string[]> =>
    galera.transaction(async (sql) => {
      const text = `SELECT id FROM users WHERE ${own} AND ${where} LIMIT 100`;
      const [rows] = await sql.execute<RowDataPacket[]>(text, [testAccount.comment, ...values]);
      return rows.map((row) => String(row['id']));
    });
  const remove = async (id: string, sid: string | null): Promise<void> => {
    const user = await users.remove(id);
    // The row is deleted first, so that no token can be issued even if Redis is down.
    if (sid !== null) await sessions.end(sid);
    if (user !== undefined) await sessions.raiseEpoch(id, user.epoch + 1);
    await secondFactors.remove(id);
  };
  const left = (): Promise<readonly string[]> => ids('LEFT(name, ?) = ?', [prefix.length, prefix]);
  return {
    make: async (unix) => {
      // A Unix account maps to one user, so a leftover from another controller's test is removed. Tests hold the
      // cluster lock, so none is running.
      for (const id of unix === null ? [] : await ids('unix = ?', [unix])) await remove(id, null);
      const name = `${prefix}${randomBytes(5).toString('hex')}`;
      const password = new Secret(randomBytes(24).toString('base64url'));
      const user = {name, displayName: testAccount.comment, role: 'user', unix} as const;
      const id = await users.add(user, await hashPassword(password), false);
      if (!requiresSecondFactor(settings, user.role)) return {id, name, password};
      const code = newRecoveryCode();
      await secondFactors.enrol(id, 0, {
        encryptedKey: '',
        lastStep: 0,
        recoveryHashes: [recoveryHash(code)],
        failures: 0,
      });
      return {id, name, password, code};
    },
    remove,
    sweep: async () => {
      for (const id of await left()) await remove(id, null);
      return (await left()).length;
    },
  };
}
