// Creates and removes the web test's Unix account. No other account is modified.

import {readdir, readFile} from 'node:fs/promises';
import {HpchaError} from '../../base/core/error.ts';
import {testAccount} from '../../base/core/web/test-account.ts';
import {retry} from '../../base/system/retry.ts';
import type {RunCommand} from './run-command.ts';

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
  const signalAll = async (): Promise<number> => {
    const pids = await processesOf(uid);
    for (const pid of pids) signalIfAlive(pid, performance.now() - from > endMs / 2 ? 'SIGKILL' : 'SIGTERM');
    return pids.length;
  };
  await retry(signalAll, {until: (count) => count === 0, pauseMs: 100, timeoutMs: endMs});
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
