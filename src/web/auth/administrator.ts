// What root does to accounts on a controller: the first administrator, and a new password.

import type {ResultSetHeader, RowDataPacket} from 'mysql2/promise';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import {Secret} from '../../core/secret.ts';
import {makeWebLog} from '../app/web-log.ts';
import {serviceRedis, untilRedisAnswers} from '../redis.ts';
import {loadWebSettings, readCredentialsFrom, type WebSettings} from '../settings.ts';
import {type AttemptStore, redisAttempts} from './attempts.ts';
import {databaseAddress, ensureSchema, type GaleraPool, openGalera} from './database.ts';
import {checkNewPassword, hashPassword} from './passwords.ts';
import {redisSessionStore, type SessionStore} from './session-store.ts';
import {sqlUserStore} from './sql-user-store.ts';
import {type UserStore, userNameSchema} from './user.ts';

// The first administrator: made once, where there is none yet, with a password for one use.

/** Whether auth_db has an administrator who may sign in: one row, `0` or `1`. */
export const anyAdminQuery = "SELECT EXISTS (SELECT 1 FROM users WHERE role = 'admin' AND disabled = 0) AS there";

/** What makes the administrator, with the hash and the name as its parameters in this order; it does nothing where one is there. */
export const firstAdminStatement =
  "INSERT INTO users (name, display_name, role, password_hash, must_change) SELECT ?, 'Administrator', 'admin', ?, 1 " +
  "FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM users WHERE role = 'admin' AND disabled = 0)";

/** The rows of the first administrator: statement and values. The password is known to the caller alone and must be changed at once. */
export async function firstAdminRows(
  name: string,
  password: Secret,
): Promise<{readonly statement: string; readonly values: readonly [string, string]}> {
  return {statement: firstAdminStatement, values: [name, await hashPassword(password)]};
}

/** Resolves to whether the administrator was made. */
export async function makeFirstAdmin(galera: GaleraPool, name: string, password: Secret): Promise<boolean> {
  const {statement, values} = await firstAdminRows(name, password);
  return galera.transaction(async (sql) => {
    // Two operators at once on two nodes: certification lets only one of them write the guard's row.
    await sql.execute('UPDATE admin_guard SET changes = changes + 1 WHERE id = 1');
    const [done] = await sql.execute<ResultSetHeader>(statement, [...values]);
    return done.affectedRows === 1;
  });
}

/** Root's own files: this is no unit, nobody hands credentials to it. */
export const secretsFolder = '/etc/hpcha/web/secrets';
export const firstAdministratorName = 'admin';
const shortestPassword = 12;

export type AdministratorIo = {readonly stdout: (text: string) => void; readonly stderr: (text: string) => void};

/** `exists`: resolves to 0 where an administrator can sign in, 1 where there is none (or no table yet). */
export async function administratorExists(settingsFile: string, io: AdministratorIo): Promise<number> {
  return withDatabase(settingsFile, io, async (galera) => {
    const there = await galera.transaction(async (sql) => {
      const [tables] = await sql.query<RowDataPacket[]>("SHOW TABLES LIKE 'users'");
      if (tables.length === 0) return false;
      const [rows] = await sql.query<RowDataPacket[]>(anyAdminQuery);
      return Number(rows[0]?.['there'] ?? 0) === 1;
    });
    io.stdout(there ? 'there is an administrator\n' : 'there is no administrator\n');
    return there ? 0 : 1;
  });
}

/** `first`: makes the tables, and with the password on stdin the first administrator where there is none. Says nothing of it. */
export async function makeAdministrator(settingsFile: string, io: AdministratorIo): Promise<number> {
  const password = await passwordFromStdin();
  return withDatabase(settingsFile, io, async (galera) => {
    await ensureSchema(galera);
    const made = await makeFirstAdmin(galera, firstAdministratorName, password);
    io.stdout(made ? `made the administrator ${firstAdministratorName}\n` : 'there is an administrator already\n');
    return 0;
  });
}

/** One question to auth_db as its own account, from a controller and as root; the connection ends with it. */
export async function withDatabase(
  settingsFile: string,
  io: AdministratorIo,
  work: (galera: GaleraPool) => Promise<number>,
): Promise<number> {
  const settings = await loadWebSettings(settingsFile);
  const password = await readCredentialsFrom(secretsFolder)('db_auth');
  const now = (): number => Date.now();
  const log = makeWebLog(io.stderr, {service: 'administrator', node: settings.node, now});
  const galera = openGalera(databaseAddress(settings, password), log, now);
  try {
    return await work(galera);
  } finally {
    await galera.end();
  }
}

/** Rejects with `usage` where stdin brings less than a password. */
export async function passwordFromStdin(): Promise<Secret> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin) chunks.push(Buffer.from(chunk));
  const given = Buffer.concat(chunks).toString('utf8').trim();
  if (given.length >= shortestPassword) return new Secret(given);
  throw new HpchaError({
    code: 'usage',
    where: 'administrator',
    what: `a password of at least ${shortestPassword} characters is wanted on stdin`,
  });
}

// What phase 6 asks of Auth once and not of its routes: the tables, and the first administrator. Every errand may be run again.

export type AuthTask =
  | {readonly kind: 'migrate'}
  | {readonly kind: 'any-admin'}
  /** The password is the first line of stdin: never in argv, which every user of the controller can read. */
  | {readonly kind: 'first-admin'; readonly name: string};

export type TaskIo = {
  readonly stdout: (text: string) => void;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly readStdin: () => Promise<string>;
};

/** Resolves to 0, printing `changed` or `unchanged`, or `yes` or `no`. Rejects where the database cannot be asked. */
export async function runAuthTask(service: string, task: AuthTask, settingsFile: string, io: TaskIo): Promise<number> {
  if (service !== 'auth') {
    throw new HpchaError({code: 'usage', where: `serve ${service}`, what: 'only auth has tables and administrators'});
  }
  const settings = await loadWebSettings(settingsFile);
  const password = await readCredentialsFrom(io.env['CREDENTIALS_DIRECTORY'])('db_auth');
  const now = (): number => Date.now();
  const unresponsive = makeWebLog(() => undefined, {service, node: settings.node, now});
  const galera = openGalera(databaseAddress(settings, password), unresponsive, now);
  try {
    io.stdout(`${await answer(galera, task, io)}\n`);
    return 0;
  } finally {
    await galera.end();
  }
}

async function answer(galera: GaleraPool, task: AuthTask, io: TaskIo): Promise<string> {
  switch (task.kind) {
    case 'migrate':
      return (await ensureSchema(galera)) ? 'changed' : 'unchanged';
    case 'any-admin':
      await ensureSchema(galera);
      return (await anyAdmin(galera)) ? 'yes' : 'no';
    case 'first-admin': {
      await ensureSchema(galera);
      if (await anyAdmin(galera)) return 'unchanged';
      const name = userNameSchema.parse(task.name);
      const password = new Secret((await io.readStdin()).split(/\r?\n/)[0] ?? '');
      checkNewPassword(password, {name});
      return (await makeFirstAdmin(galera, name, password)) ? 'changed' : 'unchanged';
    }
  }
}

function anyAdmin(galera: GaleraPool): Promise<boolean> {
  return galera.transaction(async (sql) => {
    const [rows] = await sql.query<RowDataPacket[]>(anyAdminQuery);
    return Number(rows[0]?.['there'] ?? 0) === 1;
  });
}

// A new one-time password for a user, given from outside of the web services: what an administrator's lost one needs.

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
      return reported(await resetPassword(parts, name, password), name, settings, io);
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

function reported(reset: Reset, name: string, {cluster}: WebSettings, io: AdministratorIo): number {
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
