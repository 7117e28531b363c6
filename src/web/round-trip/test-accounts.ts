// Creates and removes the web test's Unix account. No other account is modified.

import {spawn} from 'node:child_process';
import {randomBytes} from 'node:crypto';
import {readdir, readFile, rmdir} from 'node:fs/promises';
import path from 'node:path';
import {setTimeout as sleep} from 'node:timers/promises';
import type {RowDataPacket} from 'mysql2/promise';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import {Secret} from '../../core/secret.ts';
import {testAccount, testJobName, testWorkPrefix} from '../../core/web/accounts.ts';
import {BoundedBytes} from '../../transport/output.ts';
import type {GaleraPool} from '../auth/database.ts';
import {hashPassword} from '../auth/passwords.ts';
import type {SessionStore} from '../auth/session-store.ts';
import {sqlUserStore} from '../auth/sql-user-store.ts';
import {pathOf, rootsOf} from '../files/path-rules.ts';
import {openMount} from '../helpers/as/files/walk.ts';
import type {UnixAccount} from '../helpers/as/unix-account.ts';
import type {WebSettings} from '../settings.ts';

const {name, uid, comment} = testAccount;
const dayMs = 86_400_000;
/** The account expires after two days, even if the cleanup never runs. */
const lifeDays = 2;
const endMs = 10_000;
const hint = 'remove it, or specify an existing account with --web-user NAME';

/** Creates the account or extends its expiry date. Rejects with `refused` if its name or UID is already taken. */
export async function ensureTestAccount(run: RunCommand, now: number): Promise<string> {
  const expires = new Date(now + lifeDays * dayMs).toISOString().slice(0, 10);
  if (await testAccountExists(run)) {
    await runOrThrow(run, 'usermod', ['--expiredate', expires, name]);
    return `account ${name} exists`;
  }
  for (const [database, key] of [
    ['passwd', String(uid)],
    ['group', String(uid)],
    ['group', name],
  ] as const) {
    const line = await entry(run, database, key);
    if (line === null) continue;
    throw refused(`${key} in ${database} is already used by ${line.split(':')[0] ?? '?'}`);
  }
  const flags = ['--no-create-home', '--home-dir', '/nonexistent', '--shell', '/bin/sh', '--no-log-init'];
  const numbers = ['--uid', String(uid), '--user-group'];
  await runOrThrow(run, 'useradd', [...numbers, ...flags, '--expiredate', expires, '--comment', comment, name]);
  if (!(await testAccountExists(run)))
    throw refused(`useradd succeeded, but account ${name} with UID ${uid} does not exist`);
  return `created account ${name} (UID ${uid}, no password, no home directory, expires ${expires})`;
}

/** Resolves to whether the account existed. Its idle helper processes are terminated first. */
export async function removeTestAccount(run: RunCommand): Promise<boolean> {
  if (!(await testAccountExists(run))) return false;
  await endProcesses();
  await runOrThrow(run, 'userdel', [name]);
  if ((await entry(run, 'passwd', name)) !== null) throw refused(`userdel succeeded, but ${name} still exists`);
  return true;
}

/** Rejects with `refused` if an account of this name exists but was not created by a test. */
export async function testAccountExists(run: RunCommand): Promise<boolean> {
  const line = await entry(run, 'passwd', name);
  if (line === null) return false;
  const [, , number, , gecos] = line.split(':');
  if (number === String(uid) && gecos === comment) return true;
  throw refused(`account ${name} (UID ${number ?? '?'}) exists and was not created by a test`);
}

async function entry(run: RunCommand, database: 'passwd' | 'group', key: string): Promise<string | null> {
  const {code, stdout, stderr} = await run('getent', [database, key]);
  if (code === 0) return stdout.trim();
  // getent(1) exits with 2 for "not found". Any other code is an error.
  if (code === 2) return null;
  throw new HpchaError({code: 'command', where: `getent ${database}`, what: stderr.trim() || `exit code ${code}`});
}

async function runOrThrow(run: RunCommand, command: string, words: readonly string[]): Promise<void> {
  const {code, stderr} = await run(command, words);
  if (code !== 0) throw new HpchaError({code: 'command', where: command, what: stderr.trim() || `exit code ${code}`});
}

function refused(what: string): HpchaError {
  return new HpchaError({code: 'refused', where: 'test account', what, hint});
}

/** userdel(8) refuses an account in use, so its processes get SIGTERM and then SIGKILL. No other UID is affected. */
async function endProcesses(): Promise<void> {
  const from = performance.now();
  for (;;) {
    const pids = await processesOf(uid);
    if (pids.length === 0 || performance.now() - from > endMs) return;
    for (const pid of pids) signalIfAlive(pid, performance.now() - from > endMs / 2 ? 'SIGKILL' : 'SIGTERM');
    await sleep(100);
  }
}

async function processesOf(wanted: number): Promise<readonly number[]> {
  const pids = (await readdir('/proc')).filter((entry) => /^\d+$/.test(entry)).map(Number);
  const owned = await Promise.all(pids.map(async (pid) => ((await uidOf(pid)) === wanted ? [pid] : [])));
  return owned.flat();
}

async function uidOf(pid: number): Promise<number | null> {
  try {
    return Number(/^Uid:\s+(\d+)/m.exec(await readFile(`/proc/${pid}/status`, 'utf8'))?.[1] ?? Number.NaN);
  } catch {
    // The process has exited in the meantime.
    return null;
  }
}

function signalIfAlive(pid: number, signal: 'SIGTERM' | 'SIGKILL'): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has exited in the meantime.
  }
}

/** A portal user for one test. Its password never leaves this process. */
export type ThrowawayUser = {readonly id: string; readonly name: string; readonly password: Secret};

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

export function throwawayUsers(galera: GaleraPool, sessions: Sessions, node: string): ThrowawayUsers {
  const users = sqlUserStore(galera);
  const prefix = throwawayPrefix(node);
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
      return {id: await users.add(user, await hashPassword(password), false), name, password};
    },
    remove,
    sweep: async () => {
      for (const id of await left()) await remove(id, null);
      return (await left()).length;
    },
  };
}

export type Sweep = {
  readonly run: RunCommand;
  readonly settings: WebSettings;
  readonly account: Pick<UnixAccount, 'name' | 'uid' | 'gid'>;
  /** This is false only in tests. */
  readonly mustBeMounted: boolean;
};

const settleMs = 20_000;

/** Cancels this controller's test jobs. Rejects if any remain or the queue cannot be read. */
export async function sweepJobs({run, settings, account}: Sweep): Promise<void> {
  const slurm = (name: string): string => path.join(settings.slurm.bin, name);
  const whose = [`--user=${account.name}`, `--name=${testJobName(settings.node)}`];
  // The exit code is ignored, because there may be no jobs or they may just have finished. The queue is checked
  // instead.
  await run(slurm('scancel'), whose);
  const ends = performance.now() + settleMs;
  for (;;) {
    const queue = await run(slurm('squeue'), ['--noheader', '--format=%i %T', ...whose]);
    if (queue.code !== 0) throw failed('squeue', queue);
    const left = queue.stdout.trim();
    if (left === '') return;
    if (performance.now() > ends)
      throw new HpchaError({code: 'command', where: 'squeue', what: `jobs remain: ${left}`});
    await sleep(500);
  }
}

/**
 * Removes test directories from the account's first root, or the whole root for the test account. The commands run as
 * the account, so that a symlink cannot mislead root.
 */
export async function sweepFiles({run, settings, account, mustBeMounted}: Sweep): Promise<void> {
  const {mount, roots} = settings.files;
  const folders = rootsOf(mount, roots, account.name);
  const root = pathOf(folders[0] ?? []);
  await (await openMount({mount, roots: folders, node: settings.node, mustBeMounted})).close();
  const isThere = await run('test', ['-d', root], account);
  if (isThere.code !== 0) return;
  const isOwn = account.name === testAccount.name;
  const which = isOwn ? [] : ['-maxdepth', '1', '-name', `${testWorkPrefix}*`];
  const how = isOwn ? ['-delete'] : ['-exec', 'rm', '-rf', '--', '{}', '+'];
  const removed = await run('find', [root, '-xdev', '-mindepth', '1', ...which, ...how], account);
  if (removed.code !== 0) throw failed('find', removed);
  if (!isOwn) return;
  // The parent belongs to root, and rmdir(2) removes only an empty directory.
  await rmdir(root).catch((thrown: unknown) => {
    throw toHpchaError(thrown, root);
  });
}

function failed(where: string, {code, stderr}: CommandOutput): HpchaError {
  return new HpchaError({code: 'command', where, what: stderr.trim().slice(0, 500) || `exit code ${code}`});
}

export type CommandOutput = {readonly code: number; readonly stdout: string; readonly stderr: string};

/**
 * Runs a local command with a timeout and limited output, and resolves with any exit code. With `as` it runs under that
 * UID and GID, without supplementary groups. Rejects if it cannot be run or times out.
 */
export type RunCommand = (
  command: string,
  words: readonly string[],
  as?: {readonly uid: number; readonly gid: number},
) => Promise<CommandOutput>;

const deadlineMs = 30_000;
const outputLimit = 64 * 1024;

export const runCommand: RunCommand = async (command, words, as) => {
  const child = spawn(command, words, {
    cwd: '/',
    env: {PATH: '/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin', LC_ALL: 'C'},
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: deadlineMs,
    killSignal: 'SIGKILL',
    // When started by root, libuv also drops the supplementary groups (uv_spawn).
    ...(as ?? {}),
  });
  const [out, errors] = [new BoundedBytes(outputLimit), new BoundedBytes(outputLimit)];
  child.stdout.on('data', (chunk: Buffer) => out.add(chunk));
  child.stderr.on('data', (chunk: Buffer) => errors.add(chunk));
  const code = await new Promise<number>((resolve, reject) => {
    const failed = (what: string, cause?: unknown): void =>
      reject(new HpchaError({code: 'command', where: command, what, cause}));
    child.once('error', (cause) => failed(cause.message, cause));
    child.once('close', (status, signal) => {
      if (status === null) failed(`timed out (${signal ?? '?'})`);
      else resolve(status);
    });
  });
  return {code, stdout: out.bytes().toString('utf8'), stderr: errors.bytes().toString('utf8')};
};
