// The commands with which root on a controller creates the first administrator or resets a password.

import type {RowDataPacket} from 'mysql2/promise';
import {HpchaError} from '../../base/core/error.ts';
import {Secret} from '../../base/core/secret.ts';
import {makeWebLog} from '../app/web-log.ts';
import {serviceRedis, waitForRedis} from '../redis.ts';
import {loadWebSettings, readCredentialsFrom, type WebSettings} from '../settings.ts';
import {type AdministratorIo, passwordFromStdin, secretsFolder, withDatabase} from './admin-context.ts';
import {redisAttempts} from './attempts.ts';
import {databaseAddress, ensureSchema, type GaleraPool, openGalera} from './database.ts';
import {anyAdmin, anyAdminQuery, firstAdministratorName, makeFirstAdmin} from './first-administrator.ts';
import {checkNewPassword, hashPassword} from './passwords.ts';
import {type Reset, resetPassword} from './reset-password.ts';
import {sqlSecondFactors} from './second-factor/sql-store.ts';
import {redisSessionStore} from './session-store.ts';
import {sqlUserStore} from './sql-user-store.ts';
import {userNameSchema} from './user.ts';

/** `exists`: resolves to 0 if an administrator can sign in, and to 1 if there is none or the table is missing. */
export async function administratorExists(settingsFile: string, io: AdministratorIo): Promise<number> {
  return withDatabase(settingsFile, io, async (galera) => {
    const there = await galera.transaction(async (sql) => {
      const [tables] = await sql.query<RowDataPacket[]>("SHOW TABLES LIKE 'users'");
      if (tables.length === 0) return false;
      const [rows] = await sql.query<RowDataPacket[]>(anyAdminQuery('any'));
      return Number(rows[0]?.['there'] ?? 0) === 1;
    });
    io.stdout(there ? 'an administrator exists\n' : 'no administrator exists\n');
    return there ? 0 : 1;
  });
}

/**
 * `first`: creates the tables and, if there is none, the first administrator. The password comes from stdin and is
 * never printed.
 */
export async function makeAdministrator(settingsFile: string, io: AdministratorIo): Promise<number> {
  const password = await passwordFromStdin();
  return withDatabase(settingsFile, io, async (galera) => {
    await ensureSchema(galera);
    const made = await makeFirstAdmin(galera, firstAdministratorName, password, 'any');
    io.stdout(made ? `created the administrator ${firstAdministratorName}\n` : 'an administrator already exists\n');
    return 0;
  });
}

export type AuthTask =
  | {readonly kind: 'migrate'}
  | {readonly kind: 'any-admin'}
  /** The password is the first line of stdin. It is never in argv, which every user on the controller can read. */
  | {readonly kind: 'first-admin'; readonly name: string};

export type TaskIo = {
  readonly stdout: (text: string) => void;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly readStdin: () => Promise<string>;
};

/** Prints `changed`, `unchanged`, `yes` or `no`, and resolves to 0. Rejects if the database is unreachable. */
export async function runAuthTask(service: string, task: AuthTask, settingsFile: string, io: TaskIo): Promise<number> {
  if (service !== 'auth') {
    throw new HpchaError({
      code: 'usage',
      where: `serve ${service}`,
      what: 'this option applies only to the auth service',
    });
  }
  const settings = await loadWebSettings(settingsFile);
  const credential = readCredentialsFrom(io.env['CREDENTIALS_DIRECTORY']);
  const now = (): number => Date.now();
  const unresponsive = makeWebLog(() => undefined, {service, node: settings.node, now});
  const galera = openGalera(await databaseAddress(settings, credential, unresponsive), unresponsive, now);
  try {
    io.stdout(`${await performTask(galera, task, io)}\n`);
    return 0;
  } finally {
    await galera.end();
  }
}

async function performTask(galera: GaleraPool, task: AuthTask, io: TaskIo): Promise<string> {
  switch (task.kind) {
    case 'migrate':
      return (await ensureSchema(galera)) ? 'changed' : 'unchanged';
    case 'any-admin':
      await ensureSchema(galera);
      return (await anyAdmin(galera, 'any')) ? 'yes' : 'no';
    case 'first-admin': {
      await ensureSchema(galera);
      if (await anyAdmin(galera, 'local')) return 'unchanged';
      const name = userNameSchema.parse(task.name);
      const password = new Secret((await io.readStdin()).split(/\r?\n/)[0] ?? '');
      checkNewPassword(password, {name});
      return (await makeFirstAdmin(galera, name, password, 'local')) ? 'changed' : 'unchanged';
    }
  }
}

/**
 * Run by `reset-web-password`. Resolves to 0 when the password is set, and to 1 if the user is unknown, disabled or
 * not a local one. The password is never printed.
 */
export async function resetFromStdin(settingsFile: string, name: string, io: AdministratorIo): Promise<number> {
  const password = await passwordFromStdin();
  const settings = await loadWebSettings(settingsFile);
  const log = makeWebLog(io.stderr, {service: 'administrator', node: settings.node, now: () => Date.now()});
  const redis = await serviceRedis(settings.redis, readCredentialsFrom(secretsFolder), log);
  try {
    await waitForRedis(redis.open);
    return await withDatabase(settingsFile, io, async (galera) => {
      const sessions = redisSessionStore(redis.open);
      const stores = {users: sqlUserStore(galera), secondFactors: sqlSecondFactors(galera)};
      const deps = {...stores, settings, sessions, attempts: redisAttempts(redis.open), hash: hashPassword};
      return printReset(await resetPassword(deps, name, password), name, settings, io);
    });
  } finally {
    redis.end();
  }
}

/** `pending`: resolves to 0 while the user has an unused one-time password, otherwise to 1. */
export async function passwordPending(settingsFile: string, name: string, io: AdministratorIo): Promise<number> {
  return withDatabase(settingsFile, io, async (galera) => {
    const user = await sqlUserStore(galera).byName(name);
    const pending = user?.mustChange === true && user.passwordHash !== null;
    io.stdout(pending ? `${name} has to change the password\n` : `${name} has no one-time password\n`);
    return pending ? 0 : 1;
  });
}

function printReset(reset: Reset, name: string, {cluster}: WebSettings, io: AdministratorIo): number {
  switch (reset.kind) {
    case 'unknown':
      io.stdout(`user ${name} does not exist in the web portal of ${cluster}\n`);
      return 1;
    case 'disabled':
      io.stdout(`${name} is disabled: an administrator must enable this user first\n`);
      return 1;
    case 'outside':
      io.stdout(
        `${name} signs in through ${reset.source === 'pam' ? 'PAM' : 'single sign-on'}, so reset the password there. ` +
          `If no administrator can sign in, create a local one with serve auth --first-admin (docs/operate/secrets.md)\n`,
      );
      return 1;
    case 'reset':
      io.stdout(`${name} now has a one-time password\n`);
      if (reset.redis !== null) {
        io.stdout(`Redis did not respond, so open sessions stay valid for up to ten minutes (${reset.redis.what})\n`);
      }
      return 0;
  }
}
