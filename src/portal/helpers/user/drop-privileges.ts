// Switches the helper process from root to a user's account, and verifies that it cannot switch back.

import {readdirSync, readFileSync} from 'node:fs';
import {HpchaError} from '../../../base/core/error.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {safeFolder, type UnixAccount} from './unix-account.ts';

/** The default of useradd(8) and login(1), which lets the group read. */
const accountUmask = 0o022;

/**
 * Drops root for this process and all its threads. The uid is changed last, because changing the groups and the gid
 * needs root (setuid(2)). Throws HpchaError `bug` unless the kernel then shows exactly this account, and the caller
 * exits.
 */
export function dropPrivileges(account: UnixAccount): void {
  // Node documents initgroups, but its type definitions lack it.
  const posix: NodeJS.Process & {readonly initgroups?: (user: string, group: number) => void} = process;
  if (!posix.initgroups || !posix.setgid || !posix.setuid) throw failed('this system has no accounts');
  process.chdir(safeFolder);
  process.umask(accountUmask);
  posix.initgroups(account.name, account.gid);
  posix.setgid(account.gid);
  posix.setuid(account.uid);
  checkDropped(account);
}

function failed(what: string): HpchaError {
  return new HpchaError({code: 'bug', where: 'hpcha-as', what});
}

/**
 * Every thread must have the account's uid and gid in all four fields and no capability, because libuv's threads do the
 * file I/O.
 */
function checkDropped(account: UnixAccount): void {
  for (const thread of readdirSync('/proc/self/task')) {
    const status = statusOf(thread);
    if (status === null) continue;
    const ids = (field: string): readonly string[] =>
      new RegExp(`^${field}:\\s+(.*)$`, 'm').exec(status)?.[1]?.split(/\s+/) ?? [];
    const all = (field: string, value: number): boolean =>
      ids(field).length === 4 && ids(field).every((id) => id === String(value));
    if (!all('Uid', account.uid) || !all('Gid', account.gid)) throw failed('a thread kept root privileges');
    // Newer systemd versions leave inheritable capabilities. They matter only for an execve that gains privileges,
    // which no_new_privs prevents.
    const inheritable = ids('NoNewPrivs')[0] === '1' ? [] : ['CapInh'];
    for (const field of ['CapPrm', 'CapEff', 'CapAmb', ...inheritable]) {
      if (!/^0+$/.test(ids(field)[0] ?? '')) throw failed(`a thread kept capabilities (${field})`);
    }
    if (ids('Groups').includes('0')) throw failed('a thread kept the group of root');
  }
  if (canBecomeRoot()) throw failed('root privileges could be regained');
}

/** Returns null if the thread has ended since it was listed. */
function statusOf(thread: string): string | null {
  try {
    return readFileSync(`/proc/self/task/${thread}/status`, 'utf8');
  } catch (thrown) {
    if (['ENOENT', 'ESRCH'].includes(systemCode(thrown) ?? '')) return null;
    throw thrown;
  }
}

function canBecomeRoot(): boolean {
  try {
    process.setuid?.(0);
    return true;
  } catch {
    return false;
  }
}
