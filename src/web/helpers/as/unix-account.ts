// The Unix account that a request acts as: looked up, judged fit or not, given its first root, and become for good.

import {execFile} from 'node:child_process';
import {constants, readdirSync, readFileSync} from 'node:fs';
import {chown, mkdir, open, readFile} from 'node:fs/promises';
import {promisify} from 'node:util';
import {HpchaError} from '../../../core/error.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {type PathNames, pathOf} from '../../files/path-rules.ts';
import {enterFolder, errnoOf, type HeldFolder, type Location, openMount} from './files/walk.ts';

export type UnixAccount = {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
  readonly shell: string;
};

/** Below are the system's own accounts (login.defs(5), UID_MIN; docs/architecture.md#web-services). */
export const lowestUid = 1000;
/** `nobody`, and what the kernel shows for ids that it cannot map. */
const nobody = 65_534;
const noShells = new Set(['nologin', 'false', 'true', 'sync', 'halt', 'shutdown']);

/**
 * The account in one line of passwd(5); null where the line is none or names another account. getent(1) also takes numbers for names,
 * so that an account named `1001` would answer with whoever has that uid.
 */
export function parsePasswdLine(line: string, name: string): UnixAccount | null {
  const fields = line.replace(/\n$/, '').split(':');
  const [found, , uid, gid, , home, shell] = fields;
  if (fields.length !== 7 || found !== name || home === undefined || shell === undefined) return null;
  if (!/^\d{1,10}$/.test(uid ?? '') || !/^\d{1,10}$/.test(gid ?? '')) return null;
  // An empty shell means /bin/sh (passwd(5)).
  return {name, uid: Number(uid), gid: Number(gid), home, shell: shell === '' ? '/bin/sh' : shell};
}

/** The shells of shells(5): one a line, comments left out. */
export function parseShells(text: string): ReadonlySet<string> {
  return new Set(
    text
      .split('\n')
      .map((line) => line.replace(/#.*/, '').trim())
      .filter((line) => line.startsWith('/')),
  );
}

export type AccountFlaw = 'uid' | 'gid' | 'shell' | 'locked' | 'expired';

/**
 * What speaks against acting as this account; null where nothing does. `shadow` is its line of shadow(5), null where it has none (a
 * directory's account). `today` counts days since 1970, as shadow does.
 */
export function flawOf(
  account: UnixAccount,
  facts: {readonly shells: ReadonlySet<string>; readonly shadow: string | null; readonly today: number},
): AccountFlaw | null {
  if (account.uid < lowestUid || account.uid === nobody || account.uid >= 2 ** 32 - 1) return 'uid';
  if (account.gid === 0 || account.gid >= 2 ** 32 - 1) return 'gid';
  const program = account.shell.split('/').at(-1) ?? '';
  if (!facts.shells.has(account.shell) || noShells.has(program)) return 'shell';
  const [, password = '', , , , , , expires = ''] = facts.shadow?.replace(/\n$/, '').split(':') ?? [];
  // `passwd -l` and `usermod -L` put a ! before the hash. A bare ! or * is an account that never had a password and enters by key.
  if (/^!+[^!*]/.test(password)) return 'locked';
  if (/^\d+$/.test(expires) && Number(expires) <= facts.today) return 'expired';
  return null;
}

// Asks the controller's name services who a Unix account is, and refuses one that nobody may act as.

const run = promisify(execFile);
const dayMs = 86_400_000;
/** A directory that hangs must not hang the helper. */
const lookUpMs = 5000;

/** Says why in a word that stands in every language's sentence. */
export function unfit(account: string, why: AccountFlaw | 'unknown'): WebRefusal {
  return new WebRefusal('account-unfit', {account, why}, {where: 'hpcha-as'});
}

/** The account of that name. Throws `account-unfit` where there is none, or where something speaks against it. */
export async function lookUpAccount(name: string, now: number): Promise<UnixAccount> {
  const passwd = await getent('passwd', name);
  const account = passwd === null ? null : parsePasswdLine(passwd, name);
  if (account === null) throw unfit(name, 'unknown');
  const [shadow, shells] = await Promise.all([getent('shadow', name), readFile('/etc/shells', 'utf8')]);
  const flaw = flawOf(account, {shells: parseShells(shells), shadow, today: Math.floor(now / dayMs)});
  if (flaw !== null) throw unfit(name, flaw);
  return account;
}

/** One entry of a database; null where getent(1) says that there is none (exit code 2). */
async function getent(database: 'passwd' | 'shadow', name: string): Promise<string | null> {
  try {
    const {stdout} = await run('/usr/bin/getent', ['--', database, name], {
      timeout: lookUpMs,
      maxBuffer: 64 * 1024,
      env: {PATH: '/usr/bin:/bin', LC_ALL: 'C'},
    });
    return stdout;
  } catch (cause) {
    if (cause instanceof Error && 'code' in cause && cause.code === 2) return null;
    throw new HpchaError({code: 'unreachable', where: 'hpcha-as', what: `getent ${database} failed`, cause});
  }
}

// Becomes a Unix account for good: groups, then gid, then uid, and a look at the kernel's own word before anything else happens.

/** Works here first: a folder that every account may enter, so that nothing refers to where root stood. */
const safeFolder = '/';
/** As useradd(8) and login(1) leave it: the group may read. */
const accountUmask = 0o022;

/**
 * Gives up root for this process and all of its threads. The order matters: without root neither groups nor gid can be changed, so uid
 * is last (setuid(2)). Throws HpchaError `bug` where the kernel does not show exactly the account afterwards; the caller then ends.
 */
export function dropRights(account: UnixAccount): void {
  // Its types lack initgroups, which process(3) of Node documents.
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

/** Every thread must be the account in all four ids and hold no capability: libuv's threads do the file work. */
function checkDropped(account: UnixAccount): void {
  for (const thread of readdirSync('/proc/self/task')) {
    const status = readFileSync(`/proc/self/task/${thread}/status`, 'utf8');
    const ids = (field: string): readonly string[] =>
      new RegExp(`^${field}:\\s+(.*)$`, 'm').exec(status)?.[1]?.split(/\s+/) ?? [];
    const all = (field: string, value: number): boolean =>
      ids(field).length === 4 && ids(field).every((id) => id === String(value));
    if (!all('Uid', account.uid) || !all('Gid', account.gid)) throw failed('a thread kept rights of root');
    // Newer systemd leaves some inheritable. They count only at an execve that gains rights, and with no_new_privs none does.
    const inheritable = ids('NoNewPrivs')[0] === '1' ? [] : ['CapInh'];
    for (const field of ['CapPrm', 'CapEff', 'CapAmb', ...inheritable]) {
      if (!/^0+$/.test(ids(field)[0] ?? '')) throw failed(`a thread kept capabilities (${field})`);
    }
    if (ids('Groups').includes('0')) throw failed('a thread kept the group of root');
  }
  if (canBecomeRoot()) throw failed('root could be had back');
}

function canBecomeRoot(): boolean {
  try {
    process.setuid?.(0);
    return true;
  } catch {
    return false;
  }
}

// Makes the first root of a user who has none: the one thing that the helper does as root, and only below folders of root alone.

/**
 * Every folder on the way must be root's own and writable by nobody else: then nobody can put a link where the new folder goes. An
 * existing root is left exactly as it is, whoever owns it. Throws `storage-missing` where the mount is not there.
 */
export async function ensureFirstRoot(location: Location, account: UnixAccount): Promise<void> {
  const [root] = location.roots;
  if (root === undefined) return;
  let folder = await openMount(location);
  // The helper's unit says 0077: made with that, the folders on the way would be closed to everybody but root.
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

/** The folder of that name, made where it is missing: for the account where one is given, else for root as a way through. */
async function makeOne(
  folder: HeldFolder,
  root: PathNames,
  name: string,
  account: UnixAccount | null,
): Promise<HeldFolder> {
  try {
    return await enterFolder(folder, Buffer.from(name));
  } catch (thrown) {
    if (errnoOf(thrown) !== 'ENOENT') throw thrown;
  }
  await checkRootsOwn(folder, root);
  try {
    await mkdir(folder.at(name), account === null ? 0o755 : 0o700);
    if (account !== null) await chown(folder.at(name), account.uid, account.gid);
  } catch (thrown) {
    // Another controller made it in the same moment.
    if (errnoOf(thrown) !== 'EEXIST') throw thrown;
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
    what: `${pathOf(root)} is not made: ${pathOf(folder.names)} belongs to others than root, or others may write there`,
    hint: `make ${pathOf(root)} by hand, or chown root: and chmod go-w ${pathOf(folder.names)}`,
  });
}
