// A new one-time password for a user, given from outside of the web services: what an administrator's lost one needs.

import {type HpchaError, toHpchaError} from '../../core/error.ts';
import type {Secret} from '../../core/secret.ts';
import {makeWebLog} from '../app/web-log.ts';
import {serviceRedis, untilRedisAnswers} from '../redis.ts';
import {loadWebSettings, readCredentialsFrom, type WebSettings} from '../settings.ts';
import {type AdministratorIo, passwordFromStdin, secretsFolder, withDatabase} from './administrator.ts';
import {type AttemptStore, redisAttempts} from './attempts.ts';
import {hashPassword} from './passwords.ts';
import {redisSessionStore, type SessionStore} from './session-store.ts';
import {sqlUserStore} from './sql-user-store.ts';
import type {UserStore} from './user.ts';

export type ResetParts = {
  readonly users: Pick<UserStore, 'byName' | 'setPassword'>;
  readonly sessions: Pick<SessionStore, 'raiseEpoch'>;
  readonly attempts: Pick<AttemptStore, 'lift'>;
  readonly hash: (password: Secret) => Promise<string>;
};

export type Reset =
  | {readonly kind: 'unknown'}
  /** Somebody took this access away on purpose: a password does not give it back. */
  | {readonly kind: 'disabled'}
  /** `redis`: why open sessions and a lock after wrong passwords were not ended at once; null: they were. */
  | {readonly kind: 'reset'; readonly redis: HpchaError | null};

/** The database decides; where Redis is away the password is new all the same, and open tokens end with their time. Rejects without a database. */
export async function resetPassword(parts: ResetParts, name: string, password: Secret): Promise<Reset> {
  const user = await parts.users.byName(name);
  if (user === undefined) return {kind: 'unknown'};
  if (user.disabled) return {kind: 'disabled'};
  const epoch = await parts.users.setPassword(user.id, await parts.hash(password), true);
  try {
    await parts.sessions.raiseEpoch(user.id, epoch);
    await parts.attempts.lift(user.name);
    return {kind: 'reset', redis: null};
  } catch (thrown) {
    return {kind: 'reset', redis: toHpchaError(thrown, 'redis')};
  }
}

// What `reset-web-password` runs on one controller, as root: a user's new one-time password from stdin, and whether it still waits for its use.

/** Resolves to 0 once the password is the new one; 1 where there is no such user, or a disabled one. Says nothing of the password. */
export async function resetFromStdin(settingsFile: string, name: string, io: AdministratorIo): Promise<number> {
  const password = await passwordFromStdin();
  const settings = await loadWebSettings(settingsFile);
  const log = makeWebLog(io.stderr, {service: 'administrator', node: settings.node, now: () => Date.now()});
  const redis = await serviceRedis(settings.redis, readCredentialsFrom(secretsFolder), log);
  try {
    await untilRedisAnswers(redis.open);
    return await withDatabase(settingsFile, io, async (galera) => {
      const sessions = redisSessionStore(redis.open);
      const parts = {users: sqlUserStore(galera), sessions, attempts: redisAttempts(redis.open), hash: hashPassword};
      return told(await resetPassword(parts, name, password), name, settings, io);
    });
  } finally {
    redis.end();
  }
}

/** `pending`: resolves to 0 while that user has a one-time password that was not used yet, else 1. */
export async function passwordPending(settingsFile: string, name: string, io: AdministratorIo): Promise<number> {
  return withDatabase(settingsFile, io, async (galera) => {
    const user = await sqlUserStore(galera).byName(name);
    const pending = user?.mustChange === true && user.passwordHash !== null;
    io.stdout(pending ? `${name} has to change the password\n` : `${name} has no one-time password\n`);
    return pending ? 0 : 1;
  });
}

function told(reset: Reset, name: string, {cluster}: WebSettings, io: AdministratorIo): number {
  switch (reset.kind) {
    case 'unknown':
      io.stdout(`there is no user ${name} in the web services of ${cluster}\n`);
      return 1;
    case 'disabled':
      io.stdout(`${name} is disabled: an administrator has to enable this user first\n`);
      return 1;
    case 'reset':
      io.stdout(`${name} has a password for one use\n`);
      if (reset.redis !== null) {
        io.stdout(`Redis did not answer: open sessions end within ten minutes instead of now (${reset.redis.what})\n`);
      }
      return 0;
  }
}
