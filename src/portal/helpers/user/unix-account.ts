// Looks up the Unix account that a request acts as, and checks that it may be used.

import {constants} from 'node:fs';
import {chown, mkdir, open, readFile} from 'node:fs/promises';
import {HpchaError} from '../../../base/core/error.ts';
import {inactiveUsersPath} from '../../../base/core/people.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {type PathNames, pathOf} from '../../files/path-rules.ts';
import {getent} from '../../getent.ts';
import {enterFolder, type HeldFolder, type Location, openMount} from './files/walk.ts';

export type UnixAccount = {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
  readonly shell: string;
};

/** Lower uids are system accounts (UID_MIN in login.defs(5); docs/development/web-services.md). */
export const lowestUid = 1000;
/** The uid of `nobody`, which the kernel also shows for IDs that it cannot map. */
const nobody = 65_534;
const noShells = new Set(['nologin', 'false', 'true', 'sync', 'halt', 'shutdown']);

/**
 * Parses a passwd(5) line. Returns null if it is malformed or names another account: getent(1) also accepts uids, so a
 * lookup of the name `1001` would return the account with that uid.
 */
export function parsePasswdLine(line: string, name: string): UnixAccount | null {
  const fields = line.replace(/\n$/, '').split(':');
  const [found, , uid, gid, , home, shell] = fields;
  if (fields.length !== 7 || found !== name || home === undefined || shell === undefined) return null;
  if (!/^\d{1,10}$/.test(uid ?? '') || !/^\d{1,10}$/.test(gid ?? '')) return null;
  // An empty shell means /bin/sh (passwd(5)).
  return {name, uid: Number(uid), gid: Number(gid), home, shell: shell === '' ? '/bin/sh' : shell};
}

/** Parses shells(5): one shell per line, without comments. */
export function parseShells(text: string): ReadonlySet<string> {
  return new Set(
    text
      .split('\n')
      .map((line) => line.replace(/#.*/, '').trim())
      .filter((line) => line.startsWith('/')),
  );
}

export type AccountProblem = 'uid' | 'gid' | 'shell' | 'locked' | 'expired';

/**
 * Why this account cannot be used, or null if it can. `shadow` is its shadow(5) line, or null for an account from a
 * directory service. `today` is in days since 1970, as in shadow(5).
 */
export function problemOf(
  account: UnixAccount,
  facts: {readonly shells: ReadonlySet<string>; readonly shadow: string | null; readonly today: number},
): AccountProblem | null {
  if (account.uid < lowestUid || account.uid === nobody || account.uid >= 2 ** 32 - 1) return 'uid';
  if (account.gid === 0 || account.gid >= 2 ** 32 - 1) return 'gid';
  const program = account.shell.split('/').at(-1) ?? '';
  if (!facts.shells.has(account.shell) || noShells.has(program)) return 'shell';
  const [, password = '', , , , , , expires = ''] = facts.shadow?.replace(/\n$/, '').split(':') ?? [];
  // `passwd -l` and `usermod -L` prefix the hash with !. A bare ! or * marks an account that has no password and uses
  // keys.
  if (/^!+[^!*]/.test(password)) return 'locked';
  if (/^\d+$/.test(expires) && Number(expires) <= facts.today) return 'expired';
  return null;
}

const dayMs = 86_400_000;

/** The reason is a keyword, which is inserted unchanged in both languages. */
export function unfit(account: string, why: AccountProblem | 'unknown'): WebRefusal {
  return new WebRefusal('account-unfit', {account, why}, {where: 'hpcha-as'});
}

/** Throws `account-unfit` if the account does not exist or may not be used. */
export async function lookUpAccount(name: string, now: number): Promise<UnixAccount> {
  const account = parsePasswdLine(await getent('passwd', [name]), name);
  if (account === null) throw unfit(name, 'unknown');
  const [shadow, shells] = await Promise.all([getent('shadow', [name]), readFile('/etc/shells', 'utf8')]);
  const flaw = problemOf(account, {
    shells: parseShells(shells),
    shadow: shadow || null,
    today: Math.floor(now / dayMs),
  });
  if (flaw !== null) throw unfit(name, flaw);
  // An account of a directory has no shadow entry that could be expired.
  if ((await inactiveUsers()).includes(name)) throw unfit(name, 'locked');
  return account;
}

async function inactiveUsers(): Promise<readonly string[]> {
  try {
    return (await readFile(inactiveUsersPath, 'utf8')).split('\n');
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return [];
    throw thrown;
  }
}

/** A working directory that every account can enter, so that the process keeps no reference to root's. */
export const safeFolder = '/';

/**
 * Every parent directory must be owned by root and writable by no one else, so that no user can plant a symbolic link
 * there. An existing root directory is left unchanged, whoever owns it. Throws `storage-missing` if the volume is not
 * mounted.
 */
export async function ensureFirstRoot(location: Location, account: UnixAccount): Promise<void> {
  const [root] = location.roots;
  if (root === undefined) return;
  let folder = await openMount(location);
  // The unit's umask of 0077 would make the new parent directories accessible only to root.
  const umask = process.umask(0o022);
  try {
    const below = root.slice(folder.names.length);
    for (const [at, name] of below.entries()) {
      const next = await makeOne(folder, root, name, at === below.length - 1 ? account : null);
      await folder.close();
      folder = next;
    }
  } finally {
    process.umask(umask);
    await folder.close();
  }
}

/** Enters a directory, and creates it if it is missing: owned by the account if one is given, otherwise by root. */
async function makeOne(
  folder: HeldFolder,
  root: PathNames,
  name: string,
  account: UnixAccount | null,
): Promise<HeldFolder> {
  try {
    return await enterFolder(folder, Buffer.from(name));
  } catch (thrown) {
    if (systemCode(thrown) !== 'ENOENT') throw thrown;
  }
  await checkRootsOwn(folder, root);
  try {
    await mkdir(folder.at(name), account === null ? 0o755 : 0o700);
    if (account !== null) await chown(folder.at(name), account.uid, account.gid);
  } catch (thrown) {
    // Another controller created it concurrently.
    if (systemCode(thrown) !== 'EEXIST') throw thrown;
  }
  return enterFolder(folder, Buffer.from(name));
}

async function checkRootsOwn(folder: HeldFolder, root: PathNames): Promise<void> {
  const handle = await open(`${folder.here}/.`, constants.O_RDONLY | constants.O_DIRECTORY);
  try {
    const {uid, mode} = await handle.stat();
    if (uid === 0 && (mode & 0o022) === 0) return;
  } finally {
    await handle.close();
  }
  throw new HpchaError({
    code: 'config',
    where: 'hpcha-as',
    what: `cannot create ${pathOf(root)}: ${pathOf(folder.names)} is not owned by root, or is writable by other users`,
    hint: `create ${pathOf(root)} manually, or run chown root: and chmod go-w ${pathOf(folder.names)}`,
  });
}
