// Goes to a path one folder at a time, holding each open, so that no symbolic link and no race leads out of the user's roots.

import {closeSync, constants, fstatSync, lstatSync, openSync, readlinkSync, type Stats, statSync} from 'node:fs';
import path from 'node:path';
import {isHpchaError} from '../../../../core/error.ts';
import type {RefusalCode} from '../../../../text/web/refusals.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {isBelow, linkTarget, type PathNames, pathOf, rootHolding, spellingsOf} from '../../../files/path-rules.ts';

// The kernel's words for what went wrong with a file, as refusals that a user understands.

/** `ENOENT` and the like; undefined for what is no system error. */
export function errnoOf(thrown: unknown): string | undefined {
  return thrown instanceof Error && 'code' in thrown && typeof thrown.code === 'string' ? thrown.code : undefined;
}

const refusals: Readonly<Record<string, RefusalCode>> = {
  ENOENT: 'path-missing',
  EACCES: 'path-denied',
  EPERM: 'path-denied',
  EROFS: 'path-denied',
  EEXIST: 'path-exists',
  ENOTDIR: 'not-a-folder',
  EISDIR: 'not-a-file',
  // A file that its last component was swapped for a symbolic link: O_NOFOLLOW refuses it.
  ELOOP: 'not-a-file',
  ENXIO: 'not-a-file',
  ENOTEMPTY: 'folder-not-empty',
  EINVAL: 'folder-into-itself',
  ENAMETOOLONG: 'name-too-long',
  ENOSPC: 'storage-full',
  EDQUOT: 'quota-exceeded',
  EFBIG: 'quota-exceeded',
};

/** What was thrown, as a refusal; Gluster's own failures (ENOTCONN, EIO, ESTALE, a lost quorum's EROFS) end in `storage-failed`. */
export function storageFailure(thrown: unknown, account: string): Error {
  if (isHpchaError(thrown)) return thrown;
  const errno = errnoOf(thrown);
  if (errno === undefined) return thrown instanceof Error ? thrown : new Error(String(thrown));
  const code = refusals[errno] ?? 'storage-failed';
  return new WebRefusal(code, {account, why: errno}, {where: 'hpcha-as', cause: thrown});
}

/** O_PATH of Linux (asm-generic/fcntl.h), which Node does not name: holds a folder that may be entered but not read. */
const holdOnly = 0o10000000;
const folderFlags = holdOnly | constants.O_DIRECTORY | constants.O_NOFOLLOW;
/** As the kernel itself (path_resolution(7)). */
const mostLinks = 40;

/** Where a user may go: the mount, the roots below it, and whether the mount must be one (false only in tests). */
export type Location = {
  readonly mount: string;
  readonly roots: readonly PathNames[];
  readonly node: string;
  readonly mustBeMounted: boolean;
};

/**
 * A folder that is held open. `at` names something in it: the kernel looks there from the held folder, wherever its path leads by now.
 *
 * Looks are made at once, not handed to other threads: the process has one user and one question, so nobody else waits for it, and a folder
 * of twenty files costs a third of the processor time and half of the wait (docs/limits.md#speed).
 */
export class HeldFolder {
  readonly names: PathNames;
  readonly #fd: number;
  #isOpen = true;

  constructor(names: PathNames, fd: number) {
    this.names = names;
    this.#fd = fd;
  }

  /** proc(5): the link /proc/self/fd/N is the open folder itself, not its path; this is openat(2), which Node lacks. */
  get here(): string {
    return `/proc/self/fd/${this.#fd}`;
  }

  at(name: string): string {
    return `${this.here}/${name}`;
  }

  /** The same for a name that may be no UTF-8. */
  atBytes(name: Buffer): Buffer {
    return Buffer.concat([Buffer.from(`${this.here}/`), name]);
  }

  /** Closing it twice is nothing: the number may belong to another file by then. */
  async close(): Promise<void> {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    closeSync(this.#fd);
  }
}

/** Opens the mount. Throws `storage-missing` where nothing is mounted there: what would be written would lie on this controller alone. */
export async function openMount(location: Location): Promise<HeldFolder> {
  const missing = (cause?: unknown): WebRefusal =>
    new WebRefusal('storage-missing', {node: location.node, mount: location.mount}, cause === undefined ? {} : {cause});
  let fd: number;
  try {
    fd = openSync(location.mount, holdOnly | constants.O_DIRECTORY);
  } catch (cause) {
    throw missing(cause);
  }
  const names = location.mount.split('/').filter((name) => name !== '');
  const folder = new HeldFolder(names, fd);
  try {
    if (location.mustBeMounted && fstatSync(fd).dev === statSync(path.dirname(location.mount)).dev) throw missing();
    return folder;
  } catch (thrown) {
    await folder.close();
    throw thrown;
  }
}

/** Whether names on the way are taken exactly, or also under another spelling where there is none of the exact one. */
export type Spelling = 'exact' | 'alike';

/** The folder below `folder`; null where `name` is a symbolic link. Other failures as the kernel says them. */
async function enter(folder: HeldFolder, name: string): Promise<HeldFolder | null> {
  try {
    return new HeldFolder([...folder.names, name], openSync(folder.at(name), folderFlags));
  } catch (thrown) {
    if (errnoOf(thrown) !== 'ENOTDIR' && errnoOf(thrown) !== 'ELOOP') throw thrown;
    if (lstatSync(folder.at(name)).isSymbolicLink()) return null;
    throw new WebRefusal('not-a-folder', {}, {cause: thrown});
  }
}

/**
 * What lies in the folder under this name, or under one that looks the same (see `spellingsOf`); null where nothing does. Only for where
 * something new goes: what is read, moved or deleted is named exactly, so that a repeated request never takes the other one.
 */
export function findSpelled(folder: HeldFolder, name: string): {readonly name: string; readonly facts: Stats} | null {
  for (const spelled of spellingsOf(name)) {
    const facts = lstatSync(folder.at(spelled), {throwIfNoEntry: false});
    if (facts !== undefined) return {name: spelled, facts};
  }
  return null;
}

/** A folder in a held one, by its exact bytes and never through a link (`ENOTDIR`). */
export async function enterFolder(folder: HeldFolder, name: Buffer): Promise<HeldFolder> {
  return new HeldFolder([...folder.names, name.toString('utf8')], openSync(folder.atBytes(name), folderFlags));
}

export function outside(location: Location): WebRefusal {
  return new WebRefusal('path-outside', {roots: location.roots.map(pathOf).join(', ')});
}

/**
 * Opens the folder of these names. A symbolic link on the way is followed only by beginning again at the root with where it leads: what
 * is opened in the end was reached from a root through real folders alone. Throws `path-outside`, `not-a-folder`, `too-many-links`.
 */
export async function openFolder(
  location: Location,
  wanted: PathNames,
  spelling: Spelling = 'exact',
): Promise<HeldFolder> {
  let names = wanted;
  for (let links = 0; links <= mostLinks; links += 1) {
    const reached = await walk(location, names, spelling);
    if (reached instanceof HeldFolder) {
      await checkStillThere(location, reached);
      return reached;
    }
    names = reached;
  }
  throw new WebRefusal('too-many-links');
}

/** One way from the root: the folder, or the names to try instead because there was a link. */
async function walk(location: Location, names: PathNames, spelling: Spelling): Promise<HeldFolder | PathNames> {
  const root = rootHolding(names, location.roots);
  if (root === undefined) throw outside(location);
  let folder = await openMount(location);
  try {
    for (const [at, asked] of names.entries()) {
      if (at < folder.names.length) continue;
      // Below the root alone: the administrator's folders have one name.
      const isAlike = spelling === 'alike' && at >= root.length && spellingsOf(asked).length > 1;
      const name = isAlike ? (findSpelled(folder, asked)?.name ?? asked) : asked;
      const next = await enter(folder, name);
      if (next === null) {
        // The administrator's own folders down to the root are no links.
        if (at < root.length) throw outside(location);
        const target = readlinkSync(folder.at(name));
        const rest = names.slice(at + 1);
        const elsewhere = [...linkTarget(folder.names, target), ...rest];
        await folder.close();
        return elsewhere;
      }
      await folder.close();
      folder = next;
    }
    return folder;
  } catch (thrown) {
    await folder.close();
    throw thrown;
  }
}

/** A folder that was moved away while the walk went on lies elsewhere now: the kernel knows where (proc(5)). */
export async function checkStillThere(location: Location, folder: HeldFolder): Promise<void> {
  const now = readlinkSync(folder.here);
  const names = now.split('/').filter((name) => name !== '');
  if (now === pathOf(folder.names) && location.roots.some((root) => isBelow(names, root))) return;
  await folder.close();
  throw new WebRefusal('path-moved');
}

/** The folder that holds the last name, and that name. A root itself has no such folder: `root-protected`. */
export async function openParent(
  location: Location,
  names: PathNames,
  spelling: Spelling = 'exact',
): Promise<{folder: HeldFolder; name: string}> {
  const name = names.at(-1);
  if (rootHolding(names, location.roots) === undefined) throw outside(location);
  if (name === undefined || location.roots.some((root) => isBelow(root, names))) throw new WebRefusal('root-protected');
  return {folder: await openFolder(location, names.slice(0, -1), spelling), name};
}
