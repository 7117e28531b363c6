// What the web test makes on a controller and takes away again: a Unix account, a user, their jobs and files. Nobody else is touched.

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
/** Whatever happens to whoever should remove it: after two midnights nobody can act as it any more. */
const lifeDays = 2;
const endMs = 10_000;
const hint = 'take that away, or name an account that is there: --web-user NAME';

/** Made where it is missing, its end moved on where it is there. Rejects with `refused` where its name or number is somebody else's. */
export async function ensureTestAccount(run: RunCommand, now: number): Promise<string> {
  const expires = new Date(now + lifeDays * dayMs).toISOString().slice(0, 10);
  if (await isTestAccountThere(run)) {
    await mustDo(run, 'usermod', ['--expiredate', expires, name]);
    return `the account ${name} is there`;
  }
  for (const [database, key] of [
    ['passwd', String(uid)],
    ['group', String(uid)],
    ['group', name],
  ] as const) {
    const line = await entry(run, database, key);
    if (line === null) continue;
    throw refused(`${key} of ${database} is taken by ${line.split(':')[0] ?? '?'}`);
  }
  const flags = ['--no-create-home', '--home-dir', '/nonexistent', '--shell', '/bin/sh', '--no-log-init'];
  const numbers = ['--uid', String(uid), '--user-group'];
  await mustDo(run, 'useradd', [...numbers, ...flags, '--expiredate', expires, '--comment', comment, name]);
  if (!(await isTestAccountThere(run)))
    throw refused(`useradd ended well, and there is no account ${name} with uid ${uid}`);
  return `made the account ${name} (uid ${uid}, no password, no home, ends ${expires})`;
}

/** Resolves to whether there was one. Its processes are helpers that wait for the next request: they are asked to end first. */
export async function removeTestAccount(run: RunCommand): Promise<boolean> {
  if (!(await isTestAccountThere(run))) return false;
  await endProcesses();
  await mustDo(run, 'userdel', [name]);
  if ((await entry(run, 'passwd', name)) !== null) throw refused(`userdel ended well, and ${name} is still there`);
  return true;
}

/** Rejects with `refused` for an account of that name that is not the one that tests make. */
export async function isTestAccountThere(run: RunCommand): Promise<boolean> {
  const line = await entry(run, 'passwd', name);
  if (line === null) return false;
  const [, , number, , gecos] = line.split(':');
  if (number === String(uid) && gecos === comment) return true;
  throw refused(`there is an account ${name} (uid ${number ?? '?'}) that no test has made`);
}

async function entry(run: RunCommand, database: 'passwd' | 'group', key: string): Promise<string | null> {
  const {code, stdout, stderr} = await run('getent', [database, key]);
  if (code === 0) return stdout.trim();
  // getent(1): 2 is "not found"; everything else is no answer.
  if (code === 2) return null;
  throw new HpchaError({code: 'command', where: `getent ${database}`, what: stderr.trim() || `exit code ${code}`});
}

async function mustDo(run: RunCommand, command: string, words: readonly string[]): Promise<void> {
  const {code, stderr} = await run(command, words);
  if (code !== 0) throw new HpchaError({code: 'command', where: command, what: stderr.trim() || `exit code ${code}`});
}

function refused(what: string): HpchaError {
  return new HpchaError({code: 'refused', where: 'test account', what, hint});
}

/** userdel(8) leaves an account that is in use. Each is asked, then ended; nobody else's uid is ever looked for. */
async function endProcesses(): Promise<void> {
  const from = performance.now();
  for (;;) {
    const pids = await processesOf(uid);
    if (pids.length === 0 || performance.now() - from > endMs) return;
    for (const pid of pids) signalIfThere(pid, performance.now() - from > endMs / 2 ? 'SIGKILL' : 'SIGTERM');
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
    // It ended between two looks.
    return null;
  }
}

function signalIfThere(pid: number, signal: 'SIGTERM' | 'SIGKILL'): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It ended between two looks.
  }
}

// A user of the web services for one test: made with a password that never leaves this process, and taken away with its sessions.

export type ThrowawayUser = {readonly id: string; readonly name: string; readonly password: Secret};

export type ThrowawayUsers = {
  /** Role `user`; without a Unix account it can neither submit a job nor touch a file. Refused where somebody else has the account. */
  readonly make: (unix: string | null) => Promise<ThrowawayUser>;
  /** Ends that session, and everything that the user holds. */
  readonly remove: (id: string, sid: string | null) => Promise<void>;
  /** Takes away those that this controller's tests left, and resolves to how many are still there. */
  readonly sweep: () => Promise<number>;
};

type Sessions = Pick<SessionStore, 'end' | 'raiseEpoch'>;

const longestNode = 40;

/** Names begin with this; nobody else's do, because a name with this beginning is told from a person's at a glance. */
export function throwawayPrefix(node: string): string {
  return `${testAccount.name}-${node.toLowerCase().slice(0, longestNode)}-`;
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
    // The row first: without it no token can be had any more, whatever becomes of Redis.
    if (sid !== null) await sessions.end(sid);
    if (user !== undefined) await sessions.raiseEpoch(id, user.epoch + 1);
  };
  const left = (): Promise<readonly string[]> => ids('LEFT(name, ?) = ?', [prefix.length, prefix]);
  return {
    make: async (unix) => {
      // An account belongs to one user: what another controller's test left would stand in the way. Tests hold the cluster's lock.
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

// What tests left of their jobs and files, taken away: jobs by their name, files as the account itself, so that no link leads root astray.

export type Sweep = {
  readonly run: RunCommand;
  readonly settings: WebSettings;
  readonly account: Pick<UnixAccount, 'name' | 'uid' | 'gid'>;
  /** Only in tests false: what would be looked for on a mount that is away, lies elsewhere. */
  readonly mustBeMounted: boolean;
};

const settleMs = 20_000;

/** Rejects where jobs of this controller's tests are still in the queue, or the queue cannot be seen. */
export async function sweepJobs({run, settings, account}: Sweep): Promise<void> {
  const slurm = (name: string): string => path.join(settings.slurm.bin, name);
  const whose = [`--user=${account.name}`, `--name=${testJobName(settings.node)}`];
  // Its exit code says nothing: there may be none, or they end by themselves meanwhile. The queue does.
  await run(slurm('scancel'), whose);
  const ends = performance.now() + settleMs;
  for (;;) {
    const queue = await run(slurm('squeue'), ['--noheader', '--format=%i %T', ...whose]);
    if (queue.code !== 0) throw failed('squeue', queue);
    const left = queue.stdout.trim();
    if (left === '') return;
    if (performance.now() > ends)
      throw new HpchaError({code: 'command', where: 'squeue', what: `still there: ${left}`});
    await sleep(500);
  }
}

/** Folders of tests in the account's first root; of the account that tests make, all that it has. */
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
  // Its parent is root's, and rmdir(2) takes no folder with anything in it.
  await rmdir(root).catch((thrown: unknown) => {
    throw toHpchaError(thrown, root);
  });
}

function failed(where: string, {code, stderr}: CommandOutput): HpchaError {
  return new HpchaError({code: 'command', where, what: stderr.trim().slice(0, 500) || `exit code ${code}`});
}

// Runs one command on this controller, by argv, with a deadline and little output; its exit code is an answer.

export type CommandOutput = {readonly code: number; readonly stdout: string; readonly stderr: string};

/** `as`: the ids it runs with, without any other group; root's where left out. Rejects where it could not be run, or did not end in time. */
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
    // As root, libuv gives up all other groups together with these (uv_spawn).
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
      if (status === null) failed(`it did not end in time (${signal ?? '?'})`);
      else resolve(status);
    });
  });
  return {code, stdout: out.bytes().toString('utf8'), stderr: errors.bytes().toString('utf8')};
};
